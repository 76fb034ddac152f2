// Pictures as they go into an export: upright, without metadata, and of a type that every format can hold.

import { MAX_PIXELS, type Matrix, type Redraw } from '../../domain/files/redraw.ts';
import { stripMetadata } from '../../domain/files/strip-metadata.ts';
import { dataAddress, readPicture } from '../images.ts';

/** Pixels: 17 cm at 240 dots per inch. */
const WIDEST = 1600;
/** Bytes up to which a picture is not scaled down. */
const SMALL = 500_000;

/** By EXIF orientation, for a square of side 1. */
const UPRIGHT: readonly Matrix[] = [
  [1, 0, 0, 1, 0, 0],
  [-1, 0, 0, 1, 1, 0],
  [-1, 0, 0, -1, 1, 1],
  [1, 0, 0, -1, 0, 1],
  [0, 1, 1, 0, 0, 0],
  [0, 1, -1, 0, 1, 0],
  [0, -1, -1, 0, 1, 1],
  [0, -1, 1, 0, 0, 1],
];

/** A `data:` address; `null` for what cannot be drawn. With `shrink`, a large file is scaled down even where it is upright. */
export async function fitPicture(file: Uint8Array, redraw: Redraw, shrink: boolean): Promise<string | null> {
  // Stripped first, because decoders differ in whether they apply the orientation.
  const { bytes, orientation } = stripMetadata(file) ?? { bytes: file, orientation: 1 };
  const picture = readPicture(bytes);
  const isLarge = bytes.length > SMALL;
  if (picture && picture.type !== 'webp' && orientation === 1 && !(shrink && isLarge))
    return dataAddress(`image/${picture.type}`, bytes);
  if (picture && picture.width * picture.height > MAX_PIXELS) return null;
  const [a, b, c, d, e, f] = UPRIGHT[orientation - 1] as Matrix;
  return redraw(bytes, (stored) => {
    const upright = a === 0 ? { width: stored.height, height: stored.width } : stored;
    const scale = Math.min(1, WIDEST / upright.width);
    const [width, height] = [Math.ceil(upright.width * scale), Math.ceil(upright.height * scale)];
    const [x, y] = [width / upright.width, height / upright.height];
    return {
      width,
      height,
      transform: [a * x, b * y, c * x, d * y, e * width, f * height],
      type: picture?.type === 'png' && !isLarge ? 'image/png' : 'image/jpeg',
    };
  }).catch(() => null);
}
