import { Button } from '@mantine/core';
import { useState } from 'react';
import { Dialog } from '../../components/dialog.tsx';
import { Form } from '../../components/form.tsx';
import { useForm } from '../../use-form.ts';

type Props = { label: string; why: string; onConfirm: () => Promise<unknown> };

/** For an action that cannot be undone. */
export function ConfirmButton({ label, why, onConfirm }: Props) {
  const [isAsking, setIsAsking] = useState(false);
  const form = useForm({ draft: null, initial: {} });
  const close = () => setIsAsking(false);
  return (
    <>
      <Button variant="default" onClick={() => setIsAsking(true)}>
        {label}
      </Button>
      <Dialog opened={isAsking} onClose={close} title={label}>
        <Form form={form} save={onConfirm} onSaved={close} onCancel={close} submitLabel={label}>
          <p>{why}</p>
        </Form>
      </Dialog>
    </>
  );
}
