// A zip archive of documents: a folder of minutes, or Google Docs' "Download as web page".

import { fail, ok, type Result } from '../../base/result.ts';
import { message } from '../../i18n/message.ts';
import { importAdvice, importFormatOf } from '../import-formats.ts';
import { type ImportProblem, importProblem, refuse } from '../import-problem.ts';
import { limitPassed } from '../tree/html-tree.ts';
import { totalSize, type ZipEntry, zipDirectory } from './unzip.ts';

const MAX_UNPACKED_MB = 100;
/** Folders, and what operating systems and word processors keep hidden in them. */
const NO_FILE = /\/$|(?:^|\/)(?:\.[^/.]|~\$|Thumbs\.db$|desktop\.ini$)/i;

export interface PackedDocument {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface Unpacked {
  readonly documents: readonly PackedDocument[];
  /** The other files, by their path. */
  readonly skipped: readonly { readonly name: string; readonly problem: ImportProblem }[];
}

/** The documents in a .zip file; any other file is its own only document. Archives inside it are not opened. */
export function unpackDocuments(file: PackedDocument): Result<Unpacked, ImportProblem> {
  const itself = ok({ documents: [file], skipped: [] });
  if (importFormatOf(file.name) !== 'zip') return itself;
  try {
    const entries = zipDirectory(file.bytes);
    if (['meeting.json', '[Content_Types].xml', 'META-INF/manifest.xml'].some((name) => entries.has(name)))
      return itself;
    return unpack([...entries].filter(([path]) => !NO_FILE.test(path)));
  } catch (error) {
    const limit = limitPassed(error);
    return limit ? fail(limit) : refuse('damaged', 'import.error.archiveDamaged');
  }
}

function unpack(files: readonly [string, ZipEntry][]): Result<Unpacked, ImportProblem> {
  if (files.length === 0) return refuse('no-meeting', 'import.error.archiveEmpty');
  if (totalSize(files.filter((file) => whySkipped(...file) === null)) > MAX_UNPACKED_MB * 1024 * 1024)
    return refuse('too-large', 'import.error.archiveTooLarge', { limit: MAX_UNPACKED_MB });
  const documents: PackedDocument[] = [];
  const skipped = files.flatMap(([name, entry]) => {
    const problem = whySkipped(name, entry);
    if (problem) return { name, problem };
    try {
      documents.push({ name: name.slice(name.lastIndexOf('/') + 1), bytes: entry.read() });
      return [];
    } catch {
      return { name, problem: importProblem('damaged', message('import.error.entryDamaged')) };
    }
  });
  return ok({ documents, skipped });
}

function whySkipped(path: string, { isLocked }: ZipEntry): ImportProblem | null {
  const format = importFormatOf(path);
  if (format === null)
    return importProblem('unsupported', importAdvice(path) ?? message('import.error.unknownFormat'));
  if (format === 'zip') return importProblem('unsupported', message('import.error.innerArchive'));
  return isLocked ? importProblem('encrypted', message('import.error.password')) : null;
}
