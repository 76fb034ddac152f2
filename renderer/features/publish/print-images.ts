// Draws pictures for an export with the browser's canvas.

import { fitPicture, type Redraw } from '../../../shared/publish/pictures/fit-picture.ts';

const redraw: Redraw = async (bytes, plan) => {
  const image = await createImageBitmap(new Blob([bytes as BlobPart]));
  try {
    const { width, height, transform, type } = plan(image);
    const canvas = Object.assign(document.createElement('canvas'), { width, height });
    const context = canvas.getContext('2d');
    if (!context) throw new Error('The browser has no canvas of this size.');
    context.fillStyle = 'white';
    if (type === 'image/jpeg') context.fillRect(0, 0, width, height);
    context.setTransform(...transform);
    context.drawImage(image, 0, 0);
    return canvas.toDataURL(type, 0.85);
  } finally {
    image.close();
  }
};

/** A `data:` address; `null` for what the browser cannot draw. */
export async function fitForPrint(image: Blob): Promise<string | null> {
  const drawn = await createImageBitmap(image).catch(() => null);
  if (drawn === null) return null;
  drawn.close();
  return fitPicture(new Uint8Array(await image.arrayBuffer()), redraw, true);
}
