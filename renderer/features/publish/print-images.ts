// Draws pictures for an export with the browser's canvas.

import { MAX_LOGO_ADDRESS } from '../../../shared/doc/series/layout.ts';
import type { Redraw } from '../../../shared/domain/files/redraw.ts';
import { bytesOfAddress, LOGO_ROOM } from '../../../shared/publish/images.ts';
import { fitPicture } from '../../../shared/publish/pictures/fit-picture.ts';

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

/** Scales a logo down until the shared layout can hold it, starting at 576 dots per inch. */
export async function shrinkLogo(logo: string, pixelsPerPoint = 8): Promise<string> {
  if (logo.length <= MAX_LOGO_ADDRESS && !logo.startsWith('data:image/webp')) return logo;
  const drawn = await redraw(bytesOfAddress(logo), ({ width, height }) => {
    const scale = Math.min(1, pixelsPerPoint * Math.min(LOGO_ROOM.width / width, LOGO_ROOM.height / height));
    const size = { width: Math.ceil(width * scale), height: Math.ceil(height * scale) };
    return {
      ...size,
      transform: [scale, 0, 0, scale, 0, 0],
      type: pixelsPerPoint > 4 ? 'image/png' : 'image/jpeg',
    };
  });
  return drawn.length <= MAX_LOGO_ADDRESS ? drawn : shrinkLogo(logo, pixelsPerPoint * 0.75);
}
