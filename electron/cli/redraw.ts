// Draws pictures with Skia, which is loaded only when one has to be turned, converted or cropped.

import type { Redraw } from '../../shared/domain/files/redraw.ts';
import { dataAddress } from '../../shared/publish/images.ts';

export const redraw: Redraw = async (bytes, plan) => {
  const { createCanvas, loadImage } = await import('@napi-rs/canvas');
  const image = await loadImage(Buffer.from(bytes));
  const { width, height, transform, type } = plan(image);
  const canvas = createCanvas(width, height);
  const context = canvas.getContext('2d');
  context.fillStyle = 'white';
  if (type === 'image/jpeg') context.fillRect(0, 0, width, height);
  context.setTransform(...transform);
  context.drawImage(image, 0, 0);
  return dataAddress(type, await (type === 'image/png' ? canvas.encode('png') : canvas.encode('jpeg', 85)));
};
