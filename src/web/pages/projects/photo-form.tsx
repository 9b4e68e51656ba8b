import { Button } from '@mantine/core';
import { useState } from 'react';
import { contract, PHOTO_MAX_BYTES, type Project } from '../../../features/projects/contract.ts';
import { addressOf } from '../../client.ts';
import { TextField } from '../../components/fields.tsx';
import { FileDrop } from '../../components/file-drop.tsx';
import { Form } from '../../components/form.tsx';
import { useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { REFRESHES } from './use-part-update.ts';
import { words } from './words.ts';

const MAX_SIDE = 1280;
/** Of the chosen file; what is sent is much smaller. */
const MAX_CHOSEN_BYTES = 4 * PHOTO_MAX_BYTES;

/** A camera's photo is too heavy for a page of eleven. What the browser cannot open is left to the server to refuse. */
const shrink = async (file: File): Promise<File> => {
  const image = await createImageBitmap(file).catch(() => null);
  const scale = image ? MAX_SIDE / Math.max(image.width, image.height) : 1;
  if (!image || (scale >= 1 && file.size <= PHOTO_MAX_BYTES)) return file;
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(image.width * scale);
  canvas.height = Math.round(image.height * scale);
  const context = canvas.getContext('2d');
  if (!context) return file;
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/jpeg', 0.85));
  return blob ? new File([blob], file.name.replace(/(\.\w+)?$/, '.jpg'), { type: blob.type }) : file;
};

export function PhotoForm({ project: { id, photo }, onDone }: { project: Project; onDone: () => void }) {
  const t = useWords(words);
  const form = useForm({ draft: `project.${id}.photo`, initial: { alt: photo?.alt ?? '' } });
  const [chosen, setChosen] = useState<File | null>(null);
  const upload = useWrite(contract.uploadProjectPhoto, { refreshes: REFRESHES });
  const remove = useWrite(contract.removeProjectPhoto, { refreshes: REFRESHES });
  /** When only the description changes, the stored photo is sent again. */
  const readStored = async () => {
    const response = await fetch(addressOf(contract.downloadProjectPhoto, { id, photoId: photo?.id ?? '' }));
    return new File([await response.blob()], 'anh');
  };
  const save = async () =>
    upload.mutateAsync({ id, alt: form.fields.alt, file: await (chosen ? shrink(chosen) : readStored()) });
  const removal = photo && (
    <Button variant="default" onClick={() => form.run(() => remove.mutateAsync({ id }), onDone)}>
      {t('removePhoto')}
    </Button>
  );
  return (
    <Form
      form={form}
      save={save}
      onSaved={onDone}
      onCancel={onDone}
      isDisabled={!chosen && !photo}
      actions={removal}
    >
      <FileDrop
        accept=".jpg,.jpeg,.png,.webp"
        kinds=".jpg, .png, .webp"
        maxBytes={MAX_CHOSEN_BYTES}
        onFile={setChosen}
      />
      <TextField
        label={t('photoAlt')}
        description={t('photoAltWhy')}
        required
        maxLength={300}
        {...form.field('alt')}
      />
    </Form>
  );
}
