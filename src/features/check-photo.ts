// The type of a photo is detected from its content, never from the file name.
import { imageSize } from 'image-size';
import { Problem, type Words } from '../kernel/problem.ts';

const TYPES: Record<string, string> = { jpg: 'image/jpeg', png: 'image/png', webp: 'image/webp' };
const SMALLEST_SIDE = 200;
const LARGEST_SIDE = 12_000;

const refuse = (code: string, message: Words): Problem =>
  new Problem('unreadable_file', code, message, [{ field: 'file', code, message }]);

/** Throws where the bytes are no JPEG, PNG or WebP of a sensible size. */
export const checkPhoto = (bytes: Uint8Array): { contentType: string; width: number; height: number } => {
  let size: ReturnType<typeof imageSize>;
  try {
    size = imageSize(bytes);
  } catch {
    throw refuse('no_photo', {
      vi: 'Tệp này không phải là ảnh đọc được',
      en: 'This file is no readable photo',
    });
  }
  const contentType = TYPES[size.type ?? ''];
  if (!contentType)
    throw refuse('photo_kind', {
      vi: 'Chỉ nhận ảnh JPEG, PNG hoặc WebP',
      en: 'Only JPEG, PNG and WebP photos are taken',
    });
  // Cameras store a quarter turn as metadata; browsers apply it, so width and height are swapped.
  const turned = (size.orientation ?? 1) >= 5;
  const width = turned ? size.height : size.width;
  const height = turned ? size.width : size.height;
  if (Math.min(width, height) < SMALLEST_SIDE || Math.max(width, height) > LARGEST_SIDE)
    throw refuse('photo_size', {
      vi: `Ảnh phải từ ${SMALLEST_SIDE} đến ${LARGEST_SIDE} điểm ảnh mỗi chiều`,
      en: `A photo must have between ${SMALLEST_SIDE} and ${LARGEST_SIDE} pixels a side`,
    });
  return { contentType, width, height };
};
