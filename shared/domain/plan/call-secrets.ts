// Finds the links and codes of a meeting's calls, so that exports can remove them wherever they are repeated.

import type { MeetingRecord } from '../meeting.ts';
import { plainText, type RichNode } from '../registers/registers.ts';
import type { CallSecrets } from '../series/from-series.ts';
import { findCalls, mayHaveCall } from './call-block.ts';
import { isCallWay, joinLinkIn, unwrapLink } from './call-links.ts';
import { codedNumbers, codedNumbersIn, labelledNumbers } from './dial-in.ts';
import { agendaItems } from './find-item.ts';

export type { CallSecrets };

/** The parts of a meeting that may hold an invitation. */
export type CallSource = Partial<
  Pick<MeetingRecord, 'logistics' | 'overview' | 'days' | 'proposals' | 'next' | 'review' | 'seriesCalls'>
>;

const ADDRESS = /[\w-]\.[a-z]{2,}[/?#]|:\/\//iu;

export function callSecrets(source: CallSource): CallSecrets {
  const { logistics = [], overview, days = [], proposals, next, review } = source;
  const details = logistics.map(({ value, details }) => `${value}\n${details}`).join('\n');
  const titles = agendaItems(days)
    .map(({ title }) => title)
    .join('\n');
  const notes = review?.tasks.map(({ notes = [] }) => notes.map(({ text }) => text).join('\n'));
  return {
    links: logistics
      .filter(({ kind }) => kind === 'link')
      .flatMap(({ label, value }) =>
        addressesIn(value)
          .map(unwrapLink)
          .filter((link) => isCallWay(label, link)),
      ),
    lines: invitationLines([details, titles, notes, overview, days, proposals, next]),
  };
}

export function mergeCallSecrets(all: readonly (CallSecrets | undefined)[]): CallSecrets {
  return {
    links: [...new Set(all.flatMap((each) => each?.links ?? []))],
    lines: [...new Map(all.flatMap((each) => each?.lines ?? []))],
  };
}

/** Searches every string and rich text in `words`. */
export function invitationLines(words: unknown): CallSecrets['lines'] {
  const texts = textsIn(words, []);
  const invitations = texts.filter(mayHaveCall).flatMap((text) => {
    const lines = text.split('\n');
    return findCalls(lines, () => false).flatMap(({ codes }) =>
      [...codes].map(([at, found]) => [lines[at]?.replace(TARGET, '') ?? '', found] as const),
    );
  });
  const byLine = new Map<string, readonly string[]>();
  const plain = texts.map((text) => text.replace(TARGET, ''));
  // A bare "code" is known only by the number before it, so it is noted before that number is removed.
  const found = [...invitations, ...plain.flatMap(labelledNumbers), ...plain.flatMap(codedNumbers)];
  for (const [line, numbers] of found)
    byLine.set(line, [...new Set([...(byLine.get(line) ?? []), ...numbers, ...codedNumbersIn(line)])]);
  return [...byLine];
}

/** A link's target, which `textsIn` puts after its words between invisible separators. */
const TARGET = /\u2063.*?\u2063/g;

function textsIn(value: unknown, texts: string[]): string[] {
  if (typeof value === 'string') texts.push(value);
  if (typeof value !== 'object' || value === null) return texts;
  if ('type' in value && value.type === 'doc') {
    texts.push(
      plainText(value as RichNode, ({ text, marks }) => {
        const link = marks?.find((mark) => mark.type === 'link');
        return link && joinLinkIn(link.attrs.href) ? `${text}\u2063${link.attrs.href}\u2063` : text;
      }),
    );
  } else for (const part of Object.values(value)) textsIn(part, texts);
  return texts;
}

export function addressesIn(text: string): readonly string[] {
  return text.split(/\s+/u).filter((word) => ADDRESS.test(word));
}

/** Without credentials, query and fragment: each service has its own name for the passcode. */
export function bareAddress(address: string): string {
  return address.replace(/[?#].*/u, '').replace(/\/\/[^/]*@/u, '//');
}
