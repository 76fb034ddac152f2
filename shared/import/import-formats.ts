// The one table of what can be imported. File dialogs, drag and drop, paste and the command line all derive from it.

export const IMPORT_FORMATS = {
  word: { label: 'Word', extensions: ['docx'] },
  excel: { label: 'Excel', extensions: ['xlsx'] },
  csv: { label: 'CSV', extensions: ['csv', 'tsv'] },
  calendar: { label: 'calendar invitations', extensions: ['ics'] },
  markdown: { label: 'Markdown', extensions: ['md', 'markdown'] },
  text: { label: 'plain text', extensions: ['txt'] },
  html: { label: 'web pages', extensions: ['html', 'htm', 'xhtml', 'xml'] },
  mhtml: { label: 'Confluence exports', extensions: ['doc', 'mht', 'mhtml'] },
  zip: { label: 'zip archives', extensions: ['zip'] },
  quorum: { label: 'files saved by Quorum', extensions: ['quorum', 'json', 'pdf'] },
} as const satisfies Record<string, { label: string; extensions: readonly string[] }>;

export type ImportFormat = keyof typeof IMPORT_FORMATS;

const BY_EXTENSION = new Map<string, ImportFormat>(
  (Object.keys(IMPORT_FORMATS) as ImportFormat[]).flatMap((format) =>
    IMPORT_FORMATS[format].extensions.map((extension) => [extension, format] as const),
  ),
);

/** Without the dot. */
export const IMPORT_EXTENSIONS: readonly string[] = [...BY_EXTENSION.keys()];

const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/\.(?:odt|rtf|pages)$/i, 'This kind of document cannot be read. Save it as .docx and import that.'],
  [
    /\.(?:xls|ods|numbers)$/i,
    'This kind of spreadsheet cannot be read. Save it as .xlsx or .csv and import that.',
  ],
  [/\.(?:vtt|srt)$/i, 'This is a transcript. Open its meeting and add it to the files there.'],
];

export function importFormatOf(name: string): ImportFormat | null {
  return BY_EXTENSION.get(/\.(\w+)$/.exec(name)?.[1]?.toLowerCase() ?? '') ?? null;
}

/** What to do with a well-known kind of file that cannot be imported; `null` for any other. */
export function importAdvice(name: string): string | null {
  return ADVICE.find(([pattern]) => pattern.test(name))?.[1] ?? null;
}
