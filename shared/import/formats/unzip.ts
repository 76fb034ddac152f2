// Unpacks a zip archive without believing the sizes that it declares.

import { Unzip, UnzipInflate, unzipSync } from 'fflate';
import { TooComplex } from '../tree/html-tree.ts';

const MOST_ENTRIES = 10_000;
/** Deflate expands by at most about 1000, so one step overshoots a false size by at most 16 MB. */
const STEP = 16 * 1024;

/** The declared size of each entry. Throws on a damaged archive. */
export function zipDirectory(bytes: Uint8Array): ReadonlyMap<string, number> {
  const sizes = new Map<string, number>();
  let count = 0;
  unzipSync(bytes, {
    filter: ({ name, originalSize }) => {
      count += 1;
      if (count > MOST_ENTRIES) throw new TooComplex('too many entries');
      sizes.set(name, originalSize);
      return false;
    },
  });
  return sizes;
}

/** Unpacks the entries that `sizes` names. Throws as soon as one turns out to have another size. */
export function unzipExactly(bytes: Uint8Array, sizes: ReadonlyMap<string, number>): Map<string, Uint8Array> {
  const files = new Map<string, Uint8Array>();
  const unzip = new Unzip((file) => {
    const size = sizes.get(file.name);
    if (size === undefined || files.has(file.name)) return;
    const content = new Uint8Array(size);
    let filled = 0;
    file.ondata = (error, chunk, isLast) => {
      if (error) throw error;
      if (filled + chunk.length > size || (isLast && filled + chunk.length < size))
        throw new Error('An entry has a false size');
      content.set(chunk, filled);
      filled += chunk.length;
      if (isLast) files.set(file.name, content);
    };
    file.start();
  });
  unzip.register(UnzipInflate);
  for (let at = 0; at < bytes.length; at += STEP)
    unzip.push(bytes.subarray(at, at + STEP), at + STEP >= bytes.length);
  if (files.size < sizes.size) throw new Error('An entry is missing');
  return files;
}
