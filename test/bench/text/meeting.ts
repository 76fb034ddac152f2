// The benchmark's meeting: the release's frozen JSON file with a large agenda in place of its own.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../../build/scripts/project.ts';

/** Ids, and titles, of the items that are typed in. */
export const ITEMS = { usual: 'usual-item', long: 'long-item', empty: 'empty-item' } as const;

const WORDS =
  'the catalogue answers in time and nobody asks twice where a box has gone since last spring'.split(' ');

/** About 100 characters. */
export function sentence(line: number): string {
  return `${Array.from({ length: 18 }, (_, i) => WORDS[(line + i * ((line % 16) + 1)) % WORDS.length]).join(' ')} ${line}`;
}

/** `items` items of `lines` lines, one ten times as long, and an empty one. */
export function meetingJson(items: number, lines: number): string {
  const frozen = JSON.parse(readFileSync(join(ROOT, 'test/fixtures/released-4f8ff74/meeting.json'), 'utf8'));
  const [day] = frozen.days;
  const [block] = day.blocks;
  const item = (id: string, length: number): object => ({
    ...block.items[0],
    ...{ id, title: id, start: null, duration: '10', prep: minutes(id, 0), minutes: minutes(id, length) },
  });
  const agenda = [
    ...[item(ITEMS.usual, lines), item(ITEMS.long, 10 * lines), item(ITEMS.empty, 0)],
    ...Array.from({ length: items - 1 }, (_, i) => item(`item-${i}`, lines)),
  ];
  return JSON.stringify({
    ...frozen,
    ...{ proposals: [], comments: [], run: [], attendance: [], attachments: [], publications: [] },
    people: frozen.people.map((person: object) => ({ ...person, guestOf: [] })),
    days: [{ ...day, blocks: [{ ...block, items: agenda }] }],
  });
}

/** In fives: a paragraph, three bullets, and a decision or an action item. */
function minutes(item: string, lines: number): object {
  const paragraph = (line: number): object => ({
    type: 'paragraph',
    content: [{ type: 'text', text: sentence(line) }],
  });
  const action = {
    assignees: [],
    helpers: [],
    due: null,
    status: 'open',
    deferredTo: null,
    carriedFrom: null,
  };
  const content: object[] = [];
  for (let line = 0; line < lines; line += 5) {
    const id = `${item}-${line}`;
    content.push(
      paragraph(line),
      {
        type: 'bulletList',
        content: [1, 2, 3].map((i) => ({ type: 'listItem', content: [paragraph(line + i)] })),
      },
      line % 10 === 0
        ? { type: 'actionItem', attrs: { id, ...action }, content: [paragraph(line + 4)] }
        : { ...paragraph(line + 4), type: 'decision', attrs: { id, replaces: null } },
    );
  }
  return { type: 'doc', content: lines > 0 ? content : [{ type: 'paragraph' }] };
}
