// Withholds confidential talk from a copy that is made where no warning can be shown.

import type { DisclosureTest } from '../domain/files/confidential-quotes.ts';
import type { Translations } from '../domain/language.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { plainText, type RichNode } from '../domain/registers/registers.ts';
import { mapItems } from '../domain/versions/said.ts';
import { mapBlocks } from '../text/map-blocks.ts';
import type { RichDoc } from '../text/rich-text.ts';
import type { Copy } from './redact.ts';

const WITHHELD: Translations = [
  '[Left out: a quotation that may be confidential]',
  '[Ausgelassen: ein möglicherweise vertrauliches Zitat]',
  '[Omis\u00a0: une citation peut-être confidentielle]',
  '[Omitido: una cita que puede ser confidencial]',
];

export function withoutQuotes(copy: Copy, discloses: DisclosureTest | null): Copy {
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

export function recordWithoutQuotes(
  record: MeetingRecord,
  discloses: DisclosureTest | null,
  t: Copy['t'],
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
    ...(reviewNotes && { reviewNotes }),
  };
}

function isSecret(lines: string, isQuoted: boolean, discloses: DisclosureTest): boolean {
  return lines.split('\n').some((line) => line !== '' && discloses(line, isQuoted));
}

function quotedIn(node: RichNode, isQuoted: boolean): readonly RichNode[] {
  const inner: readonly RichNode[] = ('content' in node && node.content) || [];
  return [
    ...(isQuoted ? [node] : []),
    ...inner.flatMap((child) => quotedIn(child, isQuoted || node.type === 'blockquote')),
  ];
}
