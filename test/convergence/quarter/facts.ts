// What a reader finds in a meeting, as named facts. Typed words are unique ("w12"), so that each can be followed.

import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';

/** A name starts with its kind. An item or a person that is missing has no facts. */
export type Facts = ReadonlyMap<string, string>;

export const MINUTES = defaultPublishOptions('minutes', Date.UTC(2030, 0) as Instant);
/** The line of preparation that every meeting gets from the series starts with this. */
export const STANDING_LINE = 'Read';

export const linesOf = (content: readonly RichBlock[]): readonly string[] =>
  content.map((block) => plainText({ type: 'doc', content: [block] }).trim()).filter(Boolean);

export const orderOf = (first: string, second: string): readonly [string, string] => [
  `order ${[first, second].sort().join(' ')}`,
  `${first} first`,
];

export function factsOf({ meta, people, days, publications }: MeetingRecord): Facts {
  const items = days.flatMap(({ blocks }) => blocks.flatMap((block) => block.items));
  const facts = new Map([
    ['title', meta.title],
    ['versions', String(publications.length)],
  ]);
  for (const { id, name, kind } of people)
    if (kind !== 'named') facts.set(`person ${id}`, kind).set(`name ${id}`, name);
  for (const [at, { id, title, duration, prep, minutes }] of items.entries()) {
    facts.set(`item ${id}`, 'listed').set(`heading ${id}`, title).set(`duration ${id}`, duration);
    for (const later of items.slice(at + 1)) facts.set(...orderOf(id, later.id));
    const lines = linesOf([...prep.content, ...minutes.content]);
    const isStanding = (line: string) => line.startsWith(STANDING_LINE);
    facts.set(`wording ${id}`, lines.filter(isStanding).join(' | '));
    for (const line of lines) if (!isStanding(line)) facts.set(`line ${id} ${line}`, 'written');
    for (const block of minutes.content)
      if (block.type === 'actionItem') {
        const { status, due, assignees } = block.attrs;
        facts.set(`task ${id} ${block.attrs.id}`, `${status} ${due} ${assignees}`);
      }
  }
  return facts;
}

/** The items that a fact is about. */
export function itemsOf(fact: string): readonly string[] {
  const [kind = '', ...rest] = fact.split(' ');
  if (kind === 'order') return rest;
  return ['heading', 'duration', 'wording', 'line', 'task'].includes(kind) ? rest.slice(0, 1) : [];
}

/** The last texts, since most steps change no minutes and all devices print the same. */
const printed = new Map<string, string>();

/** Without the date of the next meeting, which follows the schedule. */
export function print({ schedule: _, followUp: __, ...record }: MeetingRecord): string {
  const key = JSON.stringify(record);
  const text = printed.get(key) ?? renderMarkdown(record, MINUTES);
  if (printed.size > 200) printed.clear();
  printed.set(key, text);
  return text;
}

export function difference(was: string, is: string): string {
  const only = (one: string, other: string, sign: string) =>
    one.split('\n').flatMap((line) => (other.split('\n').includes(line) ? [] : `\n    ${sign} ${line}`));
  return [...only(was, is, '-'), ...only(is, was, '+')].join('') || ' in another order';
}
