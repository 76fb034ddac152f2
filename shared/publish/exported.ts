// What an export gives back.

export interface ExportWarning {
  readonly code: 'missing-glyph' | 'picture-left-out' | 'file-missing' | 'paper-unreadable';
  /** The character, or the name of the picture or file. */
  readonly subject: string;
}

export interface Exported {
  readonly bytes: Uint8Array;
  readonly warnings: readonly ExportWarning[];
}

/** An export that cannot be made, with a message for the user. */
export class ExportError extends Error {}

const MESSAGES: Readonly<Record<ExportWarning['code'], string>> = {
  'missing-glyph': 'No bundled font has these characters, so they are printed as □',
  'picture-left-out': 'Pictures left out because they are missing, damaged or of an unsupported type',
  'file-missing': 'Files left out because they are not on this computer',
  'paper-unreadable': 'Not in the pack because they are damaged or password-protected',
};
const MAX_NAMED = 12;

/** One sentence for each kind of warning. The app and the command line say the same. */
export function describeWarnings(warnings: readonly ExportWarning[]): readonly string[] {
  return Object.entries(MESSAGES).flatMap(([code, message]) => {
    const subjects = [
      ...new Set(warnings.filter((each) => each.code === code).map(({ subject }) => subject)),
    ];
    const more = subjects.length > MAX_NAMED ? ` and ${subjects.length - MAX_NAMED} more` : '';
    return subjects.length === 0 ? [] : [`${message}: ${subjects.slice(0, MAX_NAMED).join(', ')}${more}.`];
  });
}
