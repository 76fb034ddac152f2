import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { BLANK_RECORD_ITEM } from '../../../../shared/domain/fields/tables.ts';
import type {
  ActionId,
  BlockId,
  DayId,
  DecisionId,
  ItemId,
  RemarkId,
} from '../../../../shared/domain/ids.ts';
import type { MeetingRecord, Publication, RecordItem } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import {
  collectRegisters,
  itemNumbers,
  plainText,
  progressNotes,
} from '../../../../shared/domain/registers/registers.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import type {
  ActionItemNode,
  DecisionNode,
  RemarkNode,
  RichBlock,
  RichDoc,
  RichInline,
} from '../../../../shared/text/rich-text.ts';

const words = (text: string): RichInline[] => [{ type: 'text', text }];
const doc = (...content: RichBlock[]): RichDoc => ({ type: 'doc', content });
const paragraph = (text: string): RichBlock => ({ type: 'paragraph', content: words(text) });

function action(id: string, text: string, note?: string): ActionItemNode {
  return {
    type: 'actionItem',
    attrs: {
      id: id as ActionId,
      assignees: [],
      helpers: [],
      due: null,
      status: 'open',
      deferredTo: null,
      carriedFrom: null,
    },
    content: [
      { type: 'paragraph', content: words(text) },
      ...(note === undefined
        ? []
        : [{ type: 'progressNote', attrs: { date: null, by: null }, content: words(note) } as const]),
    ],
  };
}

function decision(id: string, text: string): DecisionNode {
  return { type: 'decision', attrs: { id: id as DecisionId, replaces: null }, content: words(text) };
}

function remark(id: string, kind: RemarkNode['attrs']['kind'], settled = false): RemarkNode {
  return { type: 'remark', attrs: { id: id as RemarkId, kind, settled }, content: words(id) };
}

function item(id: string, texts: Partial<Pick<RecordItem, 'prep' | 'minutes' | 'slots'>> = {}): RecordItem {
  return {
    id: id as ItemId,
    ...BLANK_RECORD_ITEM,
    kind: texts.slots ? 'round' : 'topic',
    title: id,
    ...texts,
  };
}

function meeting(...days: RecordItem[][]): MeetingRecord {
  return {
    meta: { title: '', series: '', timeZone: null, template: false, createdAt: 0 as Instant },
    logistics: [],
    people: [],
    days: days.map((items, index) => ({
      id: `day${index}` as DayId,
      date: `2026-03-1${index}` as CalendarDate,
      title: '',
      blocks: [{ id: `block${index}` as BlockId, title: '', moderators: [], items }],
    })),
    proposals: [],
    comments: [],
    run: [],
    attendance: [],
    attachments: [],
    next: [],
    publications: [],
  };
}

describe('collectRegisters', () => {
  test('counts questions, parked topics and information each for itself, settled ones too', () => {
    const record = meeting([
      item('one', { minutes: doc(remark('q1', 'question', true), remark('t1', 'topic')) }),
      item('two', { minutes: doc(remark('q2', 'question'), remark('i1', 'information')) }),
    ]);
    const found = collectRegisters(record).remarks.map(({ text, item, number }) => [text, item, number]);
    expect(found).toEqual([
      ['q1', 'one', 1],
      ['t1', 'one', 1],
      ['q2', 'two', 2],
      ['i1', 'two', 1],
    ]);
  });

  test('numbers actions and decisions in agenda order, across days, preparation before minutes', () => {
    const { actions, decisions } = collectRegisters(
      meeting(
        [
          item('one', {
            minutes: doc(action('b', 'second'), decision('x', 'first rule')),
            prep: doc(action('a', 'first')),
          }),
        ],
        [item('two', { minutes: doc(decision('y', 'second rule'), action('c', 'third')) })],
      ),
    );
    expect(actions.map((a) => [a.number, a.action.attrs.id, a.item, a.text])).toEqual([
      [1, 'a', 'one', 'first'],
      [2, 'b', 'one', 'second'],
      [3, 'c', 'two', 'third'],
    ]);
    expect(decisions.map((d) => [d.number, d.item, d.text])).toEqual([
      [1, 'one', 'first rule'],
      [2, 'two', 'second rule'],
    ]);
  });

  test('finds what is nested in lists and quotes, and in the sub-slots of a round', () => {
    const nested: RichBlock = {
      type: 'bulletList',
      content: [
        {
          type: 'listItem',
          content: [
            { type: 'paragraph', content: words('point') },
            { type: 'blockquote', content: [action('deep', 'do it')] },
          ],
        },
      ],
    };
    const round = item('round', {
      minutes: doc(nested),
      slots: [item('slot', { minutes: doc(decision('d', 'agreed')) })],
    });
    const { actions, decisions } = collectRegisters(meeting([round]));
    expect(actions.map((a) => a.item)).toEqual(['round']);
    expect(decisions.map((d) => d.item)).toEqual(['slot']);
    expect(agendaItems(meeting([round]).days).map((i) => i.id)).toEqual(['round', 'slot']);
  });

  test('an action says what is to be done in one line; its progress is kept apart', () => {
    const node = action('a', '  write \n the page ', 'half done');
    const [entry] = collectRegisters(meeting([item('one', { minutes: doc(node) })])).actions;
    expect(entry?.text).toBe('write the page');
    expect(progressNotes(node).map((note) => plainText(note))).toEqual(['half done']);
  });

  test('published lines keep their numbers; what is added gets the next, and that of a line that went is not given again', () => {
    const minutes = (...content: RichBlock[]) => meeting([item('one', { minutes: doc(...content) })]);
    const numbersOf = (record: MeetingRecord) =>
      collectRegisters(record).actions.map((a) => `A${a.number} ${a.text}`);
    const [a, b, c] = [action('a', 'first'), action('b', 'second'), action('c', 'third')];
    const first = { lines: ['D-x', 'A-a', 'A-b', 'A-c'] } as unknown as Publication;
    const amended = minutes(a, action('d', 'forgotten'), c);
    expect(numbersOf(minutes(a, b, c))).toEqual(['A1 first', 'A2 second', 'A3 third']);
    expect(numbersOf({ ...amended, publications: [first] })).toEqual([
      'A1 first',
      'A4 forgotten',
      'A3 third',
    ]);
    // Published by two people who could not know of each other.
    const others = [
      first,
      { ...first, lines: [...first.lines, 'A-d'] },
      { ...first, lines: [...first.lines, 'A-e', 'A-d'] },
    ];
    const merged = minutes(a, action('e', 'last'), action('d', 'forgotten'));
    expect(numbersOf({ ...merged, publications: others })).toEqual(['A1 first', 'A5 last', 'A4 forgotten']);
    // The first version is taken back: what the next one said still holds.
    expect(numbersOf({ ...merged, publications: others.slice(1) })).toEqual([
      'A1 first',
      'A5 last',
      'A4 forgotten',
    ]);
  });

  test('two nodes with one id, as after a copy, are both listed', () => {
    const both = doc(action('same', 'one'), action('same', 'two'));
    expect(collectRegisters(meeting([item('one', { minutes: both })])).actions.map((a) => a.text)).toEqual([
      'one',
      'two',
    ]);
  });
});

describe('itemNumbers', () => {
  test('counts through the blocks of a day, passes over breaks and the close, and goes into rounds', () => {
    const record = meeting(
      [item('a'), { ...item('pause'), kind: 'break' }, item('b', { slots: [item('b1'), item('b2')] })],
      [item('c'), { ...item('end'), kind: 'close' }],
    );
    expect([...itemNumbers(record)]).toEqual([
      ['a', '1.1'],
      ['b', '1.2'],
      ['b1', '1.2.1'],
      ['b2', '1.2.2'],
      ['c', '2.1'],
    ]);
  });
});

describe('plainText', () => {
  test('keeps marked words together and parts blocks and hard breaks by a line end', () => {
    const line: RichBlock = {
      type: 'paragraph',
      content: [
        { type: 'text', text: 'see ' },
        { type: 'text', text: 'this', marks: [{ type: 'bold' }] },
        { type: 'hardBreak' },
        { type: 'text', text: 'page' },
      ],
    };
    expect(plainText(doc(line, { type: 'horizontalRule' }, { type: 'paragraph' }, paragraph('end')))).toBe(
      'see this\npage\nend',
    );
    expect(plainText([])).toBe('');
  });

  test('the text of a list of paragraphs is their texts joined by line ends', () => {
    const texts = fc.array(fc.string({ minLength: 1 }));
    fc.assert(
      fc.property(texts, (list) => {
        expect(plainText(list.map(paragraph))).toBe(list.join('\n'));
      }),
    );
  });
});
