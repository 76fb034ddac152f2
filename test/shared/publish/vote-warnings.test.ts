// What is doubtful about a vote is said wherever the vote is.

import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { DecisionVote } from '../../../renderer/features/series/decisions.tsx';
import { arrive, isSlip, leave } from '../../../shared/domain/attendance/attendance-ticks.ts';
import type { AttendanceId, EventId, ItemId, PersonId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { motionWords } from '../../../shared/domain/voting/motion-words.ts';
import {
  changeResult,
  parseCount,
  withAnswer,
  withCount,
} from '../../../shared/domain/voting/record-vote.ts';
import { type MotionResult, NO_RESULT } from '../../../shared/domain/voting/result.ts';
import { PLAIN_COUNTING, USUAL_RULES } from '../../../shared/domain/voting/rules.ts';
import { outcomeOf } from '../../../shared/domain/voting/tally.ts';
import { exported, exportedText, minuted, reopen, withMeta } from './export-samples.ts';
import { instant, motion, person } from './sample-record.ts';

const vote = (count: string, more: Partial<MotionResult> = {}): MotionResult => ({
  ...NO_RESULT,
  count: parseCount(count),
  ...more,
});
const attrsWith = (result: MotionResult) => motion('m', '', { result }).attrs;

describe('a decision that was reworded, with more votes than voters', () => {
  const result = vote('5-2-1', { present: 3, wording: 'Hire a coach' });
  const record = minuted(motion('m', 'Hire two coaches', { result }));
  const EXCESS = 'More votes (8) than voters (3)';
  const LISTS: Readonly<Record<string, () => Promise<string | undefined>>> = {
    'the table of decisions': () => exportedText('html', record, { what: 'decisions' }),
    spreadsheets: () => exportedText('csv', record, { what: 'decisions' }),
    'the list of a series': async () =>
      registerLines(record).decisions.map((line) =>
        renderToStaticMarkup(createElement(DecisionVote, { line, people: [] })),
      )[0],
    search: async () => passagesOf(record).find(({ kind }) => kind === 'decision')?.text,
  };
  test.each(Object.entries(LISTS))('has both warnings in %s', async (_, list) => {
    const text = await list();
    for (const warning of [EXCESS, 'Wording at the vote: Hire a coach']) expect(text).toContain(warning);
  });

  test('has both in Markdown, which reads back', async () => {
    const text = await exportedText('md', record);
    expect(text.replaceAll('\\', '')).toContain(`voted on: Hire a coach; warning: ${EXCESS}`);
    const [read] = collectRegisters(reopen('a.md', Buffer.from(text)).record).motions;
    expect([read?.text, read?.motion.attrs.result]).toEqual(['Hire two coaches', result]);
  });
});

describe('attendance and votes', () => {
  const at = (seconds: number): Instant => (instant('2026-03-10T09:00:00Z') + seconds * 1000) as Instant;
  const people = ['A', 'B', 'C', 'D', 'E'].map((name) => person(name, name, { kind: 'attendee' }));
  /** Two are there throughout, and the other three as `others` says. */
  const head = (
    present: number,
    others: readonly [number, number | null] | null,
    start: number | null = 0,
  ): Promise<string> => {
    const record: MeetingRecord = {
      ...minuted(motion('m', 'Van', { result: vote('2-0-0', { present }) })),
      people,
      run:
        start === null
          ? []
          : [{ id: 'e1' as EventId, at: at(start), by: 'A', type: 'start', item: 'one' as ItemId }],
      attendance: people.slice(0, others ? 5 : 2).map(({ id }, index) => {
        const [from, to] = (index >= 2 && others) || [0, null];
        return {
          id: `a${id}` as AttendanceId,
          person: id,
          from: at(from),
          to: to && at(to),
          note: '',
        } as never;
      }),
    };
    return exportedText('html', withMeta(record, { voting: USUAL_RULES }));
  };

  test('the head warns of a vote with a number present that attendance never had', async () => {
    expect(await head(5, null)).toContain('M1 was recorded with 5 voting members present');
    expect(await head(2, [0, null])).toContain('M1 was recorded with 2 voting members present');
    expect(await head(5, [0, 600])).not.toContain('was recorded with');
  });

  test.each([
    ['the timer never ran', [0, 600], null],
    ['they left before it was started', [0, 600], 900],
    ['they stayed too briefly to be listed', [0, 30], 0],
  ] as const)('the head warns of voters whom it does not list, as %s', async (_, others, start) => {
    expect(await head(5, others, start)).toContain('M1 was recorded with 5 voting members present');
    expect(await head(2, others, start)).not.toContain('was recorded with');
  });

  test('the head states a quorum that was brief, if a vote was taken under it', async () => {
    expect(await head(5, [0, 30])).toMatch(/Met, 5 of 5.*Not met, 2 of 5/s);
    expect(await head(2, [30, null])).toMatch(/Not met, 2 of 5.*Met, 5 of 5/s);
    expect(await head(5, [30, null])).not.toContain('Not met');
  });

  test('a tick that is changed after a vote is no slip', () => {
    const tick = { at: at(0), before: [], votes: 1 };
    expect([isSlip(tick, at(30), 1), isSlip(tick, at(30), 2)]).toEqual([true, false]);
    const left = leave(arrive([], at(0)), at(600));
    expect(arrive(left, at(630), at(0), true).map(({ from }) => from)).toEqual([at(0), at(630)]);
  });
});

test.each([
  { declared: 'carried' },
  { count: 'unanimous' },
  { count: { yes: 2, no: 0, abstain: 0 } },
] as const)(
  'a new vote without a quorum is a decision only once the chair has ruled so (%j)',
  async (change) => {
    const conditions = { rules: { ...PLAIN_COUNTING, quorum: 'majority' }, members: 5, present: 2 } as const;
    const stated = changeResult(null, change, conditions, 'Van');
    const chosen = changeResult(stated, { declared: 'carried' }, conditions, 'Van');
    const ruled = changeResult(chosen, { reason: 'Bylaw 7' }, conditions, 'Van');
    for (const [result, outcome] of [
      [stated, 'No quorum'],
      [chosen, 'No quorum'],
      [ruled, 'Carried'],
    ] as const) {
      const record = minuted(motion('m', 'Van', { result }));
      const reopened = reopen('vote.md', Buffer.from(await exportedText('md', record))).record;
      for (const each of [record, reopened]) {
        const { decisions, motions } = collectRegisters(each);
        const words = motionWords(motions[0]?.motion.attrs ?? attrsWith(NO_RESULT), 'en', () => '');
        expect([decisions.length, words.outcome, words.warning]).toEqual([
          Number(result === ruled),
          outcome,
          '',
        ]);
        expect(words.result).toContain('(the quorum is 3)');
      }
    }
    expect(outcomeOf(changeResult(null, change, { ...conditions, present: 3 }, 'Van'))).toBe('carried');
  },
);

test('an outcome that release 0.10 recorded without a quorum stands, with a warning', () => {
  const rules = { ...PLAIN_COUNTING, quorum: 'majority' } as const;
  const warning = (present: number): string =>
    motionWords(attrsWith(vote('', { declared: 'carried', rules, members: 5, present })), 'en', () => '')
      .warning;
  expect([warning(2), warning(3)]).toEqual(['No quorum: the quorum is 3', '']);
});

test('a ruling goes with the count that it was made on', () => {
  const ruled = vote('2-2-0', { declared: 'carried', reason: 'Bylaw 7' });
  const ada = { id: 'ada' as PersonId, name: 'Ada' };
  const called = { ...ruled, count: 'roll-call', ballots: [{ ...ada, answer: 'no' }] } as const;
  const changes = [withCount(ruled, parseCount('1-3')), withAnswer(called, ada, 'yes')];
  for (const change of changes) expect(change).toMatchObject({ declared: null, reason: '' });
  const others = [withCount(ruled, parseCount('2-2')), withAnswer(ruled, ada, 'recused')];
  for (const change of others) expect(change).not.toHaveProperty('declared');
});

test('Markdown of a disputed motion reads back without the label', async () => {
  const line = motion('m', '', { result: vote('3-0-0', { wording: 'Van' }) });
  const record = minuted({
    ...line,
    content: [{ type: 'text', text: 'Van', marks: [{ type: 'disputed' }] }],
  });
  const opened = reopen('a.md', (await exported('md', record)).bytes);
  const [read] = collectRegisters(opened.record).motions;
  expect([read?.text, read?.motion.attrs.result?.wording]).toEqual(['Van', 'Van']);
  expect(JSON.stringify({ ...opened, record: null }), 'the import reports it').toContain('[disputed]');
});

test('French takes the singular for none', () => {
  expect(motionWords(attrsWith(vote('3-0-0')), 'fr', () => '').result).toMatch(/0 abstention$/);
});
