// A word processor crops a picture only for display. This cuts the rest off.

import { base64 } from '@scure/base';
import { imageMeta } from 'image-meta';
import { MAX_PIXELS, type Redraw } from '../../domain/files/redraw.ts';
import { stripMetadata } from '../../domain/files/strip-metadata.ts';

/** The share of the picture that is cut off at each side. */
export type Crop = readonly [left: number, top: number, right: number, bottom: number];

/** Is told the picture's own size in inches. `null` if it cannot say what is cut off. */
export type CropOf = (width: number, height: number) => Crop | null;

const SCREEN_DPI = 96;

/** LibreOffice crops some pictures before it mirrors them, and others after. Then only a crop that is alike on both sides is certain. */
export function unlessMirrored(crop: Crop, isAcross: boolean, isDown: boolean): Crop | null {
  const [left, top, right, bottom] = crop;
  const differ = (one: number, other: number): boolean => Math.abs(one - other) > 0.002;
  return (isAcross && differ(left, right)) || (isDown && differ(top, bottom)) ? null : crop;
}

/** `null` where it is not certain which part shows. Rejects if the picture is damaged. */
export async function cropPicture(
  file: Uint8Array,
  cropOf: CropOf,
  redraw: Redraw | undefined,
): Promise<{ content: Uint8Array; ending: string } | null> {
  const stripped = stripMetadata(file);
  // Programs differ in whether they turn a photo before they crop it.
  if (!redraw || stripped?.orientation !== 1) return null;
  const { width, height = 0, type } = imageMeta(stripped.bytes);
  const [across = SCREEN_DPI, down = SCREEN_DPI] = resolutionOf(stripped.bytes);
  const crop = cropOf(width / across, height / down);
  if (!crop || width * height > MAX_PIXELS) return null;
  // A negative share adds a margin.
  const [left = 0, top = 0, right = 0, bottom = 0] = crop.map((share, side) =>
    Math.round(Math.max(share, 0) * (side % 2 === 0 ? width : height)),
  );
  const size = { width: width - left - right, height: height - top - bottom };
  if (!(size.width > 0 && size.height > 0)) return null;
  const address = await redraw(stripped.bytes, () => ({
    ...size,
    transform: [1, 0, 0, 1, -left, -top],
    type: type === 'jpg' ? 'image/jpeg' : 'image/png',
  }));
  const content = base64.decode(address.slice(address.indexOf(',') + 1));
  return { content, ending: type === 'jpg' ? '.jpg' : '.png' };
}

/** Dots per inch across and down, where a PNG or JPEG states them. */
function resolutionOf(bytes: Uint8Array): number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (view.getUint32(6) === 0x4a464946) {
    const perInch = [0, 1, 2.54][view.getUint8(13)];
    return perInch ? [view.getUint16(14) * perInch, view.getUint16(16) * perInch] : [];
  }
  for (let at = 8; bytes[0] === 0x89 && at + 17 <= bytes.length; at += 12 + view.getUint32(at))
    if (view.getUint32(at + 4) === 0x70485973 && bytes[at + 16] === 1)
      return [view.getUint32(at + 8) * 0.0254, view.getUint32(at + 12) * 0.0254];
  return [];
}
