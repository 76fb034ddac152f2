// Exporting in the app: files from the library, PDF and Word in a worker.

import { mediaType, previewOf } from '../../../shared/domain/files/file-kinds.ts';
import type { ExportHost } from '../../../shared/publish/export-copy.ts';
import type { MeetingFiles } from '../../session/library/files/files.ts';
import { fitForPrint } from './print-images.ts';
import { type Progress, runInWorker } from './worker/run-in-worker.ts';

export type FileSource = Pick<MeetingFiles, 'read'>;

/** By hash, for as long as the meeting is open: the preview asks again after every change. */
const scaled = new WeakMap<FileSource, Map<string, Promise<string | null>>>();

export function createExportHost(files: FileSource, progress: Progress): ExportHost {
  const pictures = scaled.get(files) ?? new Map<string, Promise<string | null>>();
  scaled.set(files, pictures);
  return {
    readAttachment: async (hash) => {
      const blob = await files.read(hash, progress.signal);
      return blob ? new Uint8Array(await blob.arrayBuffer()) : null;
    },
    readPicture: async ({ name, sha256 }) => {
      if (sha256 === null || previewOf(name) !== 'image') return null;
      const blob = pictures.has(sha256) ? null : await files.read(sha256, progress.signal);
      if (blob && !pictures.has(sha256))
        pictures.set(sha256, fitForPrint(new Blob([blob], { type: mediaType(name) })));
      return pictures.get(sha256) ?? null;
    },
    fitLogo: (bytes) => fitForPrint(new Blob([bytes as BlobPart])),
    writePdf: (job) =>
      runInWorker(
        { kind: 'pdf', job, fonts: new URL(import.meta.env.QUORUM_PDF_FONTS, document.baseURI).href },
        progress,
      ),
    writeDocx: (printable) => runInWorker({ kind: 'docx', document: printable }, progress),
  };
}
