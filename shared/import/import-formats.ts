// The one table of what can be imported. File dialogs, drag and drop, paste and the command line all derive from it.

import type { Message, MessageKey } from '../i18n/message.ts';

export const IMPORT_FORMATS = {
  word: { extensions: ['docx'] },
  odt: { extensions: ['odt'] },
  pdf: { extensions: ['pdf'] },
  excel: { extensions: ['xlsx'] },
  csv: { extensions: ['csv', 'tsv'] },
  calendar: { extensions: ['ics'] },
  markdown: { extensions: ['md', 'markdown'] },
  text: { extensions: ['txt'] },
  html: { extensions: ['html', 'htm', 'xhtml', 'xml'] },
  mhtml: { extensions: ['doc', 'mht', 'mhtml'] },
  zip: { extensions: ['zip'] },
  quorum: { extensions: ['quorum', 'json'] },
} as const satisfies Record<string, { extensions: readonly string[] }>;

export type ImportFormat = keyof typeof IMPORT_FORMATS;

const BY_EXTENSION = new Map<string, ImportFormat>(
  (Object.keys(IMPORT_FORMATS) as ImportFormat[]).flatMap((format) =>
    IMPORT_FORMATS[format].extensions.map((extension) => [extension, format] as const),
  ),
);

/** Without the dot. */
export const IMPORT_EXTENSIONS: readonly string[] = [...BY_EXTENSION.keys()];

const ADVICE: readonly (readonly [RegExp, MessageKey])[] = [
  [/\.(?:rtf|pages)$/i, 'import.error.documentFormat'],
  [/\.(?:xls|ods|numbers)$/i, 'import.error.sheetFormat'],
  [/\.(?:vtt|srt)$/i, 'import.error.transcript'],
  [/\.quorumbackup$/i, 'desktop.restore.advice'],
];

export function importFormatOf(name: string): ImportFormat | null {
  return BY_EXTENSION.get(/\.(\w+)$/.exec(name)?.[1]?.toLowerCase() ?? '') ?? null;
}

/** False for "Minutes" and "Minutes 25.02.2020". Such a file is read only if it is chosen by itself, and then by its content. */
export function hasExtension(name: string): boolean {
  return /\.\d*[a-z]\w*$/i.test(name);
}

/** What to do with a well-known kind of file that cannot be imported; `null` for any other. */
export function importAdvice(name: string): Message | null {
  const key = ADVICE.find(([pattern]) => pattern.test(name))?.[1];
  return key ? { key } : null;
}
