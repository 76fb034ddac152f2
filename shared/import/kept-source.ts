// The copy of an imported document that can be attached to its meeting, where everybody who is invited can open it.

import { zipSync } from 'fflate';
import { equalBytes } from '../base/equal-bytes.ts';
import { orNull } from '../base/result.ts';
import { withoutCameraData } from '../domain/files/camera-data.ts';
import { fileKind } from '../domain/files/file-kinds.ts';
import { MAX_FILE_SIZE } from '../domain/files/file-pieces.ts';
import { canKeepSource } from '../domain/files/import-source.ts';
import { totalSize, zipDirectory } from './formats/unzip.ts';
import type { OpenedFile } from './open-file.ts';
import { isUnseen } from './report/fidelity-report.ts';

type Opened = Pick<OpenedFile, 'kind' | 'report' | 'cleaned'>;

/** A scan is all that its meeting has, so it is the only document that is attached unasked. */
export function isScan({ report }: Pick<Opened, 'report'>): boolean {
  return report.findings.some(({ reason }) => reason.key === 'import.finding.scan');
}

/**
 * Why a document cannot be attached; `null` if it can. Only a PDF's comments can be taken out: other formats may repeat what
 * is unseen anywhere, for example in a formula's cached result.
 */
export function whyNoSource({ report, cleaned }: Opened, bytes: Uint8Array): 'too-large' | 'unseen' | null {
  if (!canKeepSource(cleaned ?? bytes)) return 'too-large';
  const isUnclean = cleaned === undefined ? report.findings.some(isUnseen) : cleaned === null;
  return isUnclean ? 'unseen' : null;
}

/** `null` if none can be kept. A file in Quorum's own format is in the meeting completely. */
export function keptSource(opened: Opened, bytes: Uint8Array): Uint8Array | null {
  if (opened.kind !== 'page' || whyNoSource(opened, bytes)) return null;
  return opened.cleaned ?? withCleanPhotos(bytes);
}

const MOST_UNPACKED = 4 * MAX_FILE_SIZE;
/** A fixed time, so that the same document gives the same file. */
const PACKED_AT = new Date(2000, 0);

/** An office file is packed again if a photo in it has camera data. `null` if it cannot be unpacked for that. */
function withCleanPhotos(bytes: Uint8Array): Uint8Array | null {
  if (bytes[0] !== 0x50 || bytes[1] !== 0x4b || bytes[2] !== 3) return bytes;
  return orNull(() => {
    const entries = [...zipDirectory(bytes)];
    if (totalSize(entries) > MOST_UNPACKED) return null;
    const cleaned = new Map<string, Uint8Array>();
    for (const [name, entry] of entries.filter(([name]) => fileKind(name) === 'image')) {
      const file = entry.read();
      const photo = withoutCameraData(file);
      if (photo && !equalBytes(photo, file)) cleaned.set(name, photo);
    }
    if (cleaned.size === 0) return bytes;
    // OpenDocument wants its first entry uncompressed.
    const level = (name: string): 0 | 6 => (name === 'mimetype' || fileKind(name) === 'image' ? 0 : 6);
    const parts = entries.map(([name, entry]) => [
      name,
      [cleaned.get(name) ?? entry.read(), { level: level(name) }],
    ]);
    const packed = zipSync(Object.fromEntries(parts), { mtime: PACKED_AT });
    return canKeepSource(packed) ? packed : null;
  });
}
