// Random meetings that grow by one printed line at a time, which moves a part that must not break badly across a page's end.

import type { MeetingRecord, RecordItem } from '../../shared/domain/meeting.ts';
import type { PublishOptions } from '../../shared/publish/publish-options.ts';
import type { RichBlock } from '../../shared/text/rich-text.ts';
import {
  action,
  bullets,
  day,
  doc,
  emptyRecord,
  ids,
  item,
  para,
  person,
  point,
  sampleRecord,
  table,
  text,
} from '../shared/publish/sample-record.ts';

export interface Growing {
  readonly name: string;
  /** The last line that matches is moved across the end of its page. */
  readonly mark: RegExp;
  /** The meeting grows this many lines further, where what matters stands above the marked line. */
  readonly past?: number;
  readonly options?: Partial<PublishOptions>;
  /** `extra` is the number of lines to add. `sizes` are random numbers from 0 to 9. */
  meeting(extra: number, sizes: readonly number[]): MeetingRecord;
}

/** The height of an added line, in points. */
export const GROWTH_POINTS = 13.4;

const times = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));
const words = (count: number): string =>
  times(count, (at) => ['we', 'spoke', 'about', 'harbours'][at % 4]).join(' ');
const points = (count: number): RichBlock => bullets(...times(count, (at) => point(`Point ${at} is short`)));
const noted = (id: string, ...blocks: RichBlock[]): RecordItem =>
  item(id, { title: 'Noted item', minutes: doc(...blocks) });
const bare = (prefix: string, count: number, length = 1): RecordItem[] =>
  times(count, (at) => item(`${prefix}${at}`, { title: `Bare ${words(at % 5 === 2 ? length : 1)}` }));
const task = (id: string, length: number): RichBlock =>
  action(id, words(length), { assignees: ids('ann'), helpers: ids('bo'), due: '2026-04-01' as never });

/** Each apology is a line of the title block. */
function meeting(
  extra: number,
  days: readonly RecordItem[][],
  fields: Partial<MeetingRecord> = {},
): MeetingRecord {
  return emptyRecord({
    people: [
      person('ann', 'Ann Lee', { role: 'Chair' }),
      person('bo', 'Bo Ek', { role: 'Chair' }),
      person('cy', 'Cy Orr', { role: 'Note-taker' }),
      person('di', 'Di Fox', { role: 'Note-taker' }),
      ...times(extra + 1, (at) => person(`p${at}`, `Guest ${at}`, { kind: 'named', apology: 'away' })),
    ],
    days: days.map((items, at) => day(`d${at}`, `2026-03-1${at}`, items)),
    ...fields,
  });
}

const ENDINGS: Readonly<Record<string, (size: number) => RecordItem[]>> = {
  'a list': (size) => [noted('a', points(14 + size))],
  'a nested list': (size) => [noted('a', bullets(point('Parent', points(14 + size))))],
  'a long paragraph': (size) => [noted('a', para(words(200 + 9 * size)))],
  'a table': (size) => [noted('a', table(['Berth', 'Owner'], ...times(9 + size, (at) => [`B${at}`, 'Ann'])))],
  'an action item': (size) => [noted('a', points(6 + size), task('t', 4))],
  'items without notes': (size) => bare('a', 6 + size),
};

export const GROWING: readonly Growing[] = [
  {
    name: 'short contents',
    mark: /^Day 1, Tuesday 10 March$/,
    past: 5,
    meeting: (extra, [a = 0, b = 0]) =>
      meeting(extra, [bare('a', 3 + (a % 3), 9), bare('b', 3 + (b % 3)), bare('c', 3)]),
  },
  {
    name: 'a day in long contents',
    mark: /^Day 2\b.* \d+(?: \d\.\d.*)?$/,
    meeting: (extra, [a = 0]) => meeting(extra, [bare('a', 18 + a), bare('b', 20, 9), bare('c', 20)]),
  },
  {
    name: "a moderator's row in an agenda",
    mark: /^Moderator: Bo/,
    options: { what: 'agenda' },
    meeting: (extra, [a = 0, b = 0]) => {
      const section = (who: string, items: RecordItem[]) => ({
        id: who as never,
        title: '',
        moderators: ids(who),
        items,
      });
      const blocks = [
        section('ann', bare('a', 12 + a)),
        section('bo', [item('b', { title: words(2 + 2 * b) }), ...bare('c', 3)]),
      ];
      return meeting(extra, [], { days: [day('d', '2026-03-10', [], { blocks })] });
    },
  },
  {
    name: 'the close of an agenda',
    mark: /Close$/,
    past: 1,
    options: { what: 'agenda' },
    meeting: (extra, [a = 0]) =>
      meeting(extra, [[...bare('a', 12 + a), item('z', { kind: 'close', title: 'Close', duration: '' })]]),
  },
  {
    name: 'the start of a day',
    mark: /^Day 2, Wednesday 11 March$/,
    meeting: (extra, [a = 0, b = 0]) =>
      meeting(extra, [
        [noted('a', points(28 + a), ...times(4, (at) => task(`t${at}`, 6 + b + 2 * at)))],
        [noted('b', points(3))],
        [noted('c', points(2))],
      ]),
  },
  {
    name: 'items without notes',
    mark: /Bare/,
    meeting: (extra, [a = 0]) => meeting(extra, [bare('a', 15 + (a % 5))]),
  },
  {
    name: 'a bold label before a list',
    mark: /^Label/,
    meeting: (extra, [a = 0]) =>
      meeting(extra, [[noted('a', points(20 + a), para(text('Label', { type: 'bold' })), points(5))]]),
  },
  {
    name: 'a proposal with notes',
    mark: /^Proposal 2/,
    meeting: (extra, [a = 0, b = 0]) =>
      meeting(extra, [[noted('a', points(10 + a))]], {
        proposals: sampleRecord()
          .proposals.slice(0, 2)
          .map((proposal, at) => ({
            ...{ ...proposal, title: `Proposal ${at + 1}`, item: null, state: 'open', reason: '' },
            ...{
              requestedBy: ids('ann'),
              presenters: [],
              requestNote: '',
              notes: doc(points(at * (13 + b) + 1)),
            },
          })),
      }),
  },
  ...Object.entries(ENDINGS).map(
    ([ending, items]): Growing => ({
      name: `signatures after ${ending}`,
      mark: /Signature$/,
      past: 1,
      options: { approval: true },
      meeting: (extra, [a = 0]) => meeting(extra, [items(a % 4)]),
    }),
  ),
];
