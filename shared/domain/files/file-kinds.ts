// What a file is, by the ending of its name: the one thing of it that every system goes by. Says its media type and
// whether it may be handed to another program. What is in the file nobody here believes.

export type FileKind =
  | 'image'
  | 'pdf'
  | 'text'
  | 'document'
  | 'sheet'
  | 'slides'
  | 'sound'
  | 'film'
  | 'archive'
  | 'other';

const OFFICE = 'application/vnd.openxmlformats-officedocument';
const OPEN_DOCUMENT = 'application/vnd.oasis.opendocument';

/**
 * Files that only show something. Whatever can run or load something when it is opened (programs, scripts, web pages,
 * SVG, documents with macros, shortcuts, disk images) is not here and must not come here.
 */
const KINDS: Readonly<Record<string, readonly [FileKind, string]>> = {
  png: ['image', 'image/png'],
  jpg: ['image', 'image/jpeg'],
  jpeg: ['image', 'image/jpeg'],
  gif: ['image', 'image/gif'],
  webp: ['image', 'image/webp'],
  avif: ['image', 'image/avif'],
  bmp: ['image', 'image/bmp'],
  pdf: ['pdf', 'application/pdf'],
  txt: ['text', 'text/plain'],
  md: ['text', 'text/markdown'],
  log: ['text', 'text/plain'],
  rtf: ['document', 'application/rtf'],
  docx: ['document', `${OFFICE}.wordprocessingml.document`],
  odt: ['document', `${OPEN_DOCUMENT}.text`],
  csv: ['sheet', 'text/csv'],
  xlsx: ['sheet', `${OFFICE}.spreadsheetml.sheet`],
  ods: ['sheet', `${OPEN_DOCUMENT}.spreadsheet`],
  pptx: ['slides', `${OFFICE}.presentationml.presentation`],
  odp: ['slides', `${OPEN_DOCUMENT}.presentation`],
  key: ['slides', 'application/vnd.apple.keynote'],
  mp3: ['sound', 'audio/mpeg'],
  m4a: ['sound', 'audio/mp4'],
  wav: ['sound', 'audio/wav'],
  ogg: ['sound', 'audio/ogg'],
  mp4: ['film', 'video/mp4'],
  mov: ['film', 'video/quicktime'],
  webm: ['film', 'video/webm'],
  zip: ['archive', 'application/zip'],
};

/** Of kinds that are shown but never handed to another program. */
const OTHERS: Readonly<Record<string, FileKind>> = {
  doc: 'document',
  docm: 'document',
  xls: 'sheet',
  xlsm: 'sheet',
  ppt: 'slides',
  pptm: 'slides',
  gz: 'archive',
  tar: 'archive',
  '7z': 'archive',
  heic: 'image',
  svg: 'image',
  tif: 'image',
  tiff: 'image',
};

/** Of a `.quorum` file. The installers register the same (build/). */
export const BUNDLE_TYPE = 'application/vnd.quorum+zip';
const UNKNOWN_TYPE = 'application/octet-stream';

/** "PDF" of "Slides.pdf": lowercase and without its dot; '' for none. */
export function endingOf(name: string): string {
  return /\.([A-Za-z0-9]{1,10})$/.exec(name)?.[1]?.toLowerCase() ?? '';
}

function known(name: string): readonly [FileKind, string] | undefined {
  const ending = endingOf(name);
  return Object.hasOwn(KINDS, ending) ? KINDS[ending] : undefined;
}

export function fileKind(name: string): FileKind {
  const ending = endingOf(name);
  return known(name)?.[0] ?? (Object.hasOwn(OTHERS, ending) ? OTHERS[ending] : undefined) ?? 'other';
}

/** Never that of something which a browser would run. */
export function mediaType(name: string): string {
  return known(name)?.[1] ?? (endingOf(name) === 'quorum' ? BUNDLE_TYPE : UNKNOWN_TYPE);
}

/** Whether the system may be asked to open it. Anything else is only saved where the user says. */
export function opensSafely(name: string): boolean {
  return known(name) !== undefined;
}

/** What the app itself can show: pictures that every browser draws, and PDF. */
export function previewOf(name: string): 'image' | 'pdf' | null {
  const kind = known(name)?.[0];
  return kind === 'image' || kind === 'pdf' ? kind : null;
}

/** "240 kB", "3.1 MB". */
export function formatSize(bytes: number): string {
  if (bytes < 1000) return `${bytes} B`;
  if (bytes < 999_500) return `${Math.round(bytes / 1000)} kB`;
  return `${(bytes / 1_000_000).toFixed(1)} MB`;
}
