// Pictures as they go into an export: PNG or JPEG, and no larger than paper needs.

import { dataAddress, readPicture } from '../../../shared/publish/images.ts';

/** Pixels: 17 cm at 240 dots per inch. */
const WIDEST = 1600;
/** Bytes up to which a file goes in as it is. */
const SMALL = 500_000;

/** A `data:` address; `null` for what the browser cannot draw. */
export async function fitForPrint(image: Blob): Promise<string | null> {
  const drawn = await createImageBitmap(image).catch(() => null);
  if (drawn === null) return null;
  try {
    const small = image.size <= SMALL ? readPicture(new Uint8Array(await image.arrayBuffer())) : null;
    if (small && small.type !== 'webp') return dataAddress(`image/${small.type}`, small.bytes);
    const scale = Math.min(1, WIDEST / drawn.width);
    const canvas = document.createElement('canvas');
    canvas.width = Math.ceil(drawn.width * scale);
    canvas.height = Math.ceil(drawn.height * scale);
    const context = canvas.getContext('2d');
    if (!context) return null;
    // JPEG has no transparency; paper is white.
    context.fillStyle = 'white';
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(drawn, 0, 0, canvas.width, canvas.height);
    return canvas.toDataURL('image/jpeg', 0.85);
  } finally {
    drawn.close();
  }
}
