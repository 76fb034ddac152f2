import { describe, expect, test } from 'vitest';
import { findMissing, unendedItem } from '../../../../renderer/features/publish/find-missing.ts';
import { fileName } from '../../../../shared/domain/files/file-name.ts';
import type { RecordItem } from '../../../../shared/domain/meeting.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { NO_RESULT } from '../../../../shared/domain/voting/result.ts';
import { A, at, plain, start } from '../../../shared/domain/presses.ts';
import {
  action,
  day,
  decision,
  doc,
  emptyRecord,
  ids,
  item,
  motion,
  para,
  person,
} from '../../../shared/publish/sample-record.ts';

const meeting = (...items: RecordItem[]) => emptyRecord({ days: [day('d1', '2026-03-11', items)] });
const said = doc(para('Agreed.'));
const words = (record: ReturnType<typeof meeting>, what: 'minutes' | 'agenda') =>
  findMissing(record, what).map(({ text }) => text);

describe('what the minutes lack', () => {
  test('are items without a word, each with its place', () => {
    const record = meeting(item('Opening', { minutes: said }), item('Budget'), item('Any other business'));
    expect(findMissing(record, 'minutes')).toEqual([
      {
        text: '2 items have no minutes',
        places: [
          { item: 'Budget', label: '2 Budget' },
          { item: 'Any other business', label: '3 Any other business' },
        ],
      },
    ]);
  });

  test('are not breaks, cancelled items, or rounds whose slots are minuted', () => {
    const slots = [item('Berlin', { minutes: said })];
    const record = meeting(
      item('Coffee', { kind: 'break' }),
      item('Night lights', { cancelled: '' }),
      item('Around the houses', { kind: 'round', slots }),
    );
    expect(words(record, 'minutes')).not.toContain('2 items have no minutes');
    expect(words(record, 'minutes')).not.toContain('3 items have no minutes');
  });

  test('is their end, while the timer runs or is paused', () => {
    const record = meeting(item('a', { title: 'Budget', minutes: said }));
    const pressed = (type: 'pause' | 'end') => ({
      ...record,
      run: [start('1', at(0), A), plain('2', at(1), type)],
    });
    expect(unendedItem(pressed('pause'), 'minutes')).toBe('a');
    expect(unendedItem(pressed('pause'), 'agenda')).toBeNull();
    expect(unendedItem(pressed('end'), 'minutes')).toBeNull();
  });

  test('are open actions without somebody or a date', () => {
    const due = '2026-03-16' as CalendarDate;
    const minutes = doc(
      action('a1', 'one', { due }),
      action('a2', 'two', { assignees: ids('p1') }),
      action('a3', 'three', { status: 'done' }),
    );
    expect(words(meeting(item('Budget', { minutes })), 'minutes')).toEqual([
      '1 action item has no assignee',
      '1 action item has no due date',
    ]);
  });
});

describe('what an agenda lacks', () => {
  test('are lengths and presenters, not minutes', () => {
    const record = meeting(item('Budget', { duration: '', presenters: ids('p1') }), item('Rooms'));
    expect(words(record, 'agenda')).toEqual(['1 item has no duration', '1 item has no presenter']);
  });
});

describe('a file name', () => {
  test('keeps the title and leaves out what file systems refuse', () => {
    expect(fileName('Leads: spring/summer "review"?')).toBe('Leads spring summer review');
    expect(fileName('../../etc/passwd')).toBe('etc passwd');
    expect(fileName('  ')).toBe('Untitled meeting');
    expect(fileName('a'.repeat(400))).toHaveLength(150);
  });
});

describe('the checklist names', () => {
  const people = [
    person('ann', 'Ann'),
    person('bo', 'Bo'),
    person('cy', 'Cy'),
    person('di', 'Di', { kind: 'absent' }),
  ];
  const carried = { ...NO_RESULT, declared: 'carried' } as const;
  const moved = (attrs: object): Partial<RecordItem> => ({
    minutes: doc(motion('m', 'Buy a van', { result: carried, ...attrs })),
  });
  const ticks = ids('ann', 'bo').map((person) => ({ id: person, person, from: at(0), to: null, note: '' }));
  const roll = { attendance: ticks, run: [start('1', at(0), A), plain('2', at(30), 'end')] };
  const late = {
    attendance: [...ticks, { ...ticks[0], id: 'cy', person: 'cy', from: at(20) }],
    run: [...roll.run, { id: '3', at: at(10), type: 'next', from: A, to: 'b' }],
  };
  const ballot = { ...NO_RESULT, count: 'roll-call', ballots: [{ id: 'di', name: 'Di', answer: 'yes' }] };
  const voted = (result: string) => ({ minutes: doc(decision('d', 'Buy a van'), para(result)) });
  const counted = (yes: number) => moved({ result: { ...NO_RESULT, count: { yes, no: 0, abstain: 0 } } });

  test.each<[string, Partial<RecordItem>, object?]>([
    ['M1 Buy a van', moved({ result: null })],
    ['1 a · Di was absent, but moved M1', moved({ mover: 'di' })],
    ['1 a · Cy was absent, but seconded M1', moved({ seconder: 'cy' }), roll],
    ['1 a · Cy was absent, but moved M1', moved({ mover: 'cy' }), late],
    ['1 a · Di was absent, but voted on M1', moved({ result: ballot })],
    ['1 a · Di was absent, but is a presenter', { minutes: said, presenters: ids('di') }],
    [
      'Di was absent, but is the chair',
      {},
      { run: [{ id: 'h', at: at(0), type: 'hand-over', role: 'chair', person: 'di' }] },
    ],
    ['1 a · M1 · More votes (4) than people present (3)', counted(4)],
    ['1 a · M1 · More votes (3) than people present (2)', counted(3), roll],
    ['1 a · M1 · Ann both moved and seconded it', moved({ mover: 'ann', seconder: 'ann' })],
    ['1 a · Cancelled, but has a decision', { ...moved({}), cancelled: '' }],
    ['1 a · A decision is followed by a vote that failed', voted('Vote: 1 in favour, 2 against')],
    ['1 a · A decision is followed by a vote that failed', voted('Withdrawn.')],
    ['', voted('Carried 2-1')],
    ['', voted('The last attempt failed.')],
    ['', counted(3)],
    ['', moved({ mover: 'cy' })],
    ['', moved({ result: { ...ballot, rules: { ...ballot.rules, proxies: true } } })],
  ])('"%s" (%#)', (label, fields, rest) => {
    const found = findMissing({ ...meeting(item('a', fields), item('b')), people, ...rest }, 'minutes');
    expect(
      found.flatMap(({ isUrgent, places }) => (isUrgent ? places.map((each) => each.label) : [])).join(),
    ).toBe(label);
  });
});
