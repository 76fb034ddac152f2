// A zip archive of documents: a folder of minutes, or Google Docs' "Download as web page".

import { fail, ok, type Result } from '../../base/result.ts';
import { message } from '../../i18n/message.ts';
import { importFormatOf } from '../import-formats.ts';
import { type ImportProblem, importProblem, TOO_COMPLEX } from '../import-problem.ts';
import { isTooComplex } from '../tree/html-tree.ts';
import { unzipExactly, zipDirectory } from './unzip.ts';

const MAX_UNPACKED_MB = 100;

export interface PackedDocument {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** The documents in a .zip file; any other file is its own only document. Archives inside it are not opened. */
export function unpackDocuments(file: PackedDocument): Result<readonly PackedDocument[], ImportProblem> {
  if (importFormatOf(file.name) !== 'zip') return ok([file]);
  try {
    const entries = zipDirectory(file.bytes);
    if (entries.has('meeting.json') || entries.has('[Content_Types].xml')) return ok([file]);
    const documents = [...entries].filter(
      ([path]) => (importFormatOf(path) ?? 'zip') !== 'zip' && !/(?:^|\/)\.[^/]/.test(path),
    );
    if (documents.length === 0)
      return fail(importProblem('no-meeting', message('import.error.archiveEmpty')));
    if (documents.reduce((sum, [, size]) => sum + size, 0) > MAX_UNPACKED_MB * 1024 * 1024) {
      return fail(
        importProblem('too-large', message('import.error.archiveTooLarge', { limit: MAX_UNPACKED_MB })),
      );
    }
    return ok(
      [...unzipExactly(file.bytes, new Map(documents))].map(([path, bytes]) => ({
        name: path.split(/[/\\]/).at(-1) ?? path,
        bytes,
      })),
    );
  } catch (error) {
    return fail(
      isTooComplex(error) ? TOO_COMPLEX : importProblem('damaged', message('import.error.archiveDamaged')),
    );
  }
}
