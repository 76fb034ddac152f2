// What an export gives back.

import { inEnglish, type Message, type MessageKey, message, UserError } from '../i18n/message.ts';

export interface ExportWarning {
  readonly code:
    | 'missing-glyph'
    | 'glyph-not-loaded'
    | 'font-not-loaded'
    | 'picture-left-out'
    | 'file-missing'
    | 'not-in-pack'
    | 'named-only'
    | 'recipient-left-out'
    | 'paper-unreadable'
    | 'version-incomplete'
    | 'no-history';
  /** The character, or the name of the font, picture, file or person. */
  readonly subject: string;
}

export interface Exported {
  readonly bytes: Uint8Array;
  readonly warnings: readonly ExportWarning[];
}

/** An export that cannot be made, with a message for the user. */
export class ExportError extends UserError {}

const MESSAGES: Readonly<Record<ExportWarning['code'], MessageKey>> = {
  'missing-glyph': 'publish.warning.glyphs',
  'glyph-not-loaded': 'publish.warning.glyphsNotLoaded',
  'font-not-loaded': 'publish.warning.fontsNotLoaded',
  'picture-left-out': 'publish.warning.images',
  'file-missing': 'publish.warning.files',
  'not-in-pack': 'publish.warning.notInPack',
  'named-only': 'publish.warning.namedOnly',
  'recipient-left-out': 'publish.warning.recipients',
  'paper-unreadable': 'publish.warning.pdfs',
  'version-incomplete': 'publish.warning.versionIncomplete',
  'no-history': 'publish.warning.noHistory',
};
const MAX_NAMED = 12;

/** For a format that names these files and does not hold them. */
export function namedOnly(files: readonly { readonly name: string }[]): readonly ExportWarning[] {
  return files.map(({ name }) => ({ code: 'named-only', subject: name }));
}

/** One sentence for each kind of warning. The app and the command line say the same. */
export function describeWarnings(
  warnings: readonly ExportWarning[],
  format: (text: Message) => string = inEnglish,
): readonly string[] {
  return Object.entries(MESSAGES).flatMap(([code, key]) => {
    const subjects = [
      ...new Set(warnings.filter((each) => each.code === code).map(({ subject }) => subject)),
    ];
    const listed = subjects.slice(0, MAX_NAMED).join(', ');
    const count = subjects.length - MAX_NAMED;
    const names = count > 0 ? format(message('publish.warning.more', { names: listed, count })) : listed;
    return subjects.length === 0 ? [] : [format(message(key, { names }))];
  });
}
