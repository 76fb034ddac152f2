// Withholds the lines of a copy that repeat a transcript's confidential talk.

import { type DisclosureTest, isSecret } from '../domain/files/confidential-quotes.ts';
import type { Translations } from '../domain/language.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { plainText, type RichNode } from '../domain/registers/registers.ts';
import { mapItems } from '../domain/versions/said.ts';
import { mapBlocks } from '../text/map-blocks.ts';
import type { RichDoc } from '../text/rich-text.ts';
import type { Translate } from './labels/labels.ts';
import type { PublishOptions } from './publish-options.ts';

/** The parts of a copy that may hold a quotation. */
interface Quoting {
  readonly record: MeetingRecord;
  readonly amendments: readonly Readonly<Record<'place' | 'before' | 'after', string>>[];
  readonly t: Translate;
}

const WITHHELD: Translations = [
  '[Left out: a quotation that may be confidential]',
  '[Ausgelassen: ein möglicherweise vertrauliches Zitat]',
  '[Omis\u00a0: une citation peut-être confidentielle]',
  '[Omitido: una cita que puede ser confidencial]',
];

export function withoutQuotes<C extends Quoting>(copy: C, discloses: DisclosureTest | null): C {
  if (!discloses) return copy;
  const shown = (line: string): string => (isSecret(line, true, discloses) ? copy.t(WITHHELD) : line);
  return {
    ...copy,
    record: recordWithoutQuotes(copy.record, discloses, copy.t),
    amendments: copy.amendments.map(({ place, before, after }) => ({
      place: isSecret(place, false, discloses) ? '' : place,
      before: shown(before),
      after: shown(after),
    })),
  };
}

const LEFT_OUT: Translations = [
  'quotations that may be confidential',
  'möglicherweise vertrauliche Zitate',
  'citations peut-être confidentielles',
  'citas que pueden ser confidenciales',
];

/** The copy also says that lines are left out, because a list of action items or decisions has no place where a withheld line stood. */
export function cutQuotes(
  record: MeetingRecord,
  { discloses, confidential }: PublishOptions,
  t: Translate,
): { readonly record: MeetingRecord; readonly leftOut: readonly string[] } {
  if (!discloses || confidential) return { record, leftOut: [] };
  let isCut = false;
  const noting: DisclosureTest = (line, isQuoted) => {
    const isFound = discloses(line, isQuoted);
    isCut ||= isFound;
    return isFound;
  };
  return { record: recordWithoutQuotes(record, noting, t), leftOut: isCut ? [t(LEFT_OUT)] : [] };
}

export function recordWithoutQuotes(
  record: MeetingRecord,
  discloses: DisclosureTest | null,
  t: Translate,
): MeetingRecord {
  if (!discloses) return record;
  const cut = (doc: RichDoc): RichDoc => {
    const quoted = new Set(quotedIn(doc, false));
    return mapBlocks(doc, (block) =>
      isSecret(plainText(block), quoted.has(block), discloses)
        ? { type: 'paragraph', content: [{ type: 'text', text: t(WITHHELD) }] }
        : block,
    );
  };
  const reviewNotes = record.reviewNotes?.map((note) => ({ ...note, text: cut(note.text) }));
  return {
    ...mapItems(record, (item) => ({ ...item, prep: cut(item.prep), minutes: cut(item.minutes) })),
    ...(record.overview && { overview: cut(record.overview) }),
    ...(reviewNotes && { reviewNotes }),
  };
}

function quotedIn(node: RichNode, isQuoted: boolean): readonly RichNode[] {
  const inner: readonly RichNode[] = ('content' in node && node.content) || [];
  return [
    ...(isQuoted ? [node] : []),
    ...inner.flatMap((child) => quotedIn(child, isQuoted || node.type === 'blockquote')),
  ];
}
