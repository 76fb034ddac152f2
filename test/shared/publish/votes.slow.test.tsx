// Known counts and their outcomes, which the screen and every export have to state alike.

import mammoth from 'mammoth';
import { renderToStaticMarkup } from 'react-dom/server';
import { beforeAll, describe, expect, test } from 'vitest';
import { RichTextView } from '../../../renderer/ui/text/rich-text-view.tsx';
import { resolveAliases } from '../../../shared/doc/duplicates/resolve-aliases.ts';
import type { AttendanceId, DecisionId, EventId, ItemId, PersonId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { MergedPerson } from '../../../shared/domain/people/aliases.ts';
import { decisionLabel, registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { motionWords } from '../../../shared/domain/voting/motion-words.ts';
import { parseCount } from '../../../shared/domain/voting/record-vote.ts';
import { type MotionResult, NO_RESULT } from '../../../shared/domain/voting/result.ts';
import { type CountingRules, PLAIN_COUNTING, USUAL_RULES } from '../../../shared/domain/voting/rules.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import type { MotionNode } from '../../../shared/text/rich-text.ts';
import { pdfPages } from '../../support/pdf-text.ts';
import { exported, exportedText, minuted, reopen, withMeta } from './export-samples.ts';
import { doc, instant, motion, para, person } from './sample-record.ts';

function vote(
  count: string,
  rules: Partial<CountingRules> = {},
  more: Partial<MotionResult> = {},
): MotionResult {
  return { ...NO_RESULT, count: parseCount(count), rules: { ...PLAIN_COUNTING, ...rules }, ...more };
}

const RECUSED = { present: 3, ballots: [{ id: 'ada' as PersonId, name: 'Ada', answer: 'recused' }] } as const;
const THIRDS = { threshold: 'two-thirds' } as const;
const ROWS: readonly (readonly [string, MotionResult, string])[] = [
  ['majority of votes cast', vote('4-3-5'), 'Carried: 4 for, 3 against, 5 abstentions'],
  [
    'majority of those present',
    vote('4-3-5', { base: 'present' }, { present: 12 }),
    'Lost: 4 for, 3 against, 5 abstentions (7 needed: a majority of those present)',
  ],
  [
    'majority of 15 members',
    vote('7-1', { base: 'members' }, { members: 15 }),
    'Lost: 7 for, 1 against, no abstentions recorded (8 needed: a majority of the members)',
  ],
  ['a tie', vote('5-5-0'), 'Lost: 5 for, 5 against, 0 abstentions (a tie)'],
  [
    'a casting vote',
    vote('3-3-0', { castingVote: true }, { casting: 'yes' }),
    'Carried: 3 for, 3 against, 0 abstentions (the chair’s casting vote was for)',
  ],
  [
    'two thirds exactly',
    vote('6-3-4', THIRDS),
    'Carried: 6 for, 3 against, 4 abstentions (6 needed: two thirds of the votes cast)',
  ],
  [
    'only abstentions',
    vote('0-0-9', THIRDS),
    'Lost: 0 for, 0 against, 9 abstentions (1 needed: two thirds of the votes cast)',
  ],
  [
    'half of 42',
    vote('21-0-0', { quorum: 'majority' }, { members: 42, present: 21 }),
    'No quorum: 21 for, 0 against, 0 abstentions (the quorum is 22)',
  ],
  [
    'attendance not taken',
    vote('21-0-0', { quorum: 'majority' }, { members: 42, atLeast: 0 }),
    'Carried: 21 for, 0 against, 0 abstentions (quorum not checked)',
  ],
  [
    'eight with six proxies',
    vote('unanimous', { quorum: 'majority', proxies: true }, { members: 20, present: 14, proxies: 6 }),
    'Carried unanimously',
  ],
  [
    'its own threshold',
    vote('5-4-0', THIRDS, { ownThreshold: true }),
    'Lost: 5 for, 4 against, 0 abstentions (6 needed: two thirds of the votes cast)',
  ],
  [
    'the recused do not count',
    vote('2-0-0', { quorum: 3, countsRecused: false }, RECUSED),
    'No quorum: 2 for, 0 against, 0 abstentions (2 without the recused, 3 needed) Recused: Ada',
  ],
  [
    'the recused count',
    vote('2-0-0', { quorum: 3 }, RECUSED),
    'Carried: 2 for, 0 against, 0 abstentions Recused: Ada',
  ],
  ['proxies', vote('9-4-0', { proxies: true }, { present: 10 }), 'Carried: 9 for, 4 against, 0 abstentions'],
  [
    'no proxies',
    vote('9-4-0', {}, { present: 10 }),
    'Carried: 9 for, 4 against, 0 abstentions More votes (13) than voters (10)',
  ],
  [
    'a ruling',
    vote('4-4-0', {}, { declared: 'carried', reason: 'Bylaw 7' }),
    'Carried: 4 for, 4 against, 0 abstentions (a tie) Ruling of the chair: Bylaw 7',
  ],
  [
    'two thirds missed',
    vote('5-4-0', THIRDS),
    'Lost: 5 for, 4 against, 0 abstentions (6 needed: two thirds of the votes cast)',
  ],
];
const amendedLines = (rules: Partial<CountingRules>): MotionNode[] => [
  motion('main', 'Buy a van', { result: vote('5-4-0', rules, { wording: 'Lease a van' }) }),
  motion('other', 'Lease a van', {
    amendment: true,
    amends: 'main' as DecisionId,
    result: vote('5-4-0', {}, { wording: 'Lease a van' }),
  }),
];
const amended = (rules: Partial<CountingRules>): MeetingRecord => minuted(...amendedLines(rules));
const squeezed = (text: string): string => text.replace(/<[^>]+>|\s/gu, '');

describe.each(['screen', 'pdf', 'docx', 'html'] as const)('%s', (medium) => {
  const lines = ROWS.flatMap(([title, result], at) => [motion(`m${at}`, title, { result }), para('End.')]);
  lines.unshift(...amendedLines(THIRDS));
  let shown = '';
  beforeAll(async () => {
    if (medium === 'screen') shown = renderToStaticMarkup(<RichTextView doc={doc(...lines)} people={[]} />);
    else {
      const voting = { ...USUAL_RULES, members: 20, proxies: true };
      const record = withMeta(minuted(...lines), { voting, membersPresent: 8, proxies: 6 });
      const buffer = Buffer.from((await exported(medium, record)).bytes);
      shown =
        medium === 'pdf'
          ? await pdfText(buffer)
          : medium === 'docx'
            ? (await mammoth.extractRawText({ buffer })).value
            : buffer.toString();
    }
  }, 60_000);
  test.each(ROWS)('%s', (title, _, words) =>
    expect(squeezed(shown)).toContain(squeezed(`${title} ${words} End.`)),
  );
  if (medium !== 'screen')
    test('the head counts proxies', () =>
      expect(squeezed(shown)).toContain(squeezed('Met, 14 of 20 voting members (6 by proxy), 11 needed')));
  test('an amendment, then its two-thirds motion', () => {
    const lost = 'Lost: 5 for, 4 against, 0 abstentions (6 needed: two thirds of the votes cast)';
    const label = medium === 'screen' ? 'Amendment, new wording' : 'Amendment M2 M1 to read:';
    expect(squeezed(shown)).toContain(
      squeezed(
        `Buy a van As amended: Lease a van ${lost} ${label} Lease a van Carried: 5 for, 4 against, 0 abstentions`,
      ),
    );
  });
});

async function pdfText(bytes: Buffer): Promise<string> {
  // The last line of each page is its footer.
  return (await pdfPages(bytes)).map((page) => page.trimEnd().replace(/.*$/, '')).join('');
}

test('only a carried motion is a decision, in its amended wording', () => {
  expect(collectRegisters(amended(THIRDS)).decisions).toEqual([]);
  expect(collectRegisters(amended({})).decisions.map(({ text }) => text)).toEqual(['Lease a van']);
});

test('the register lists a carried motion under its own number, and the decisions keep theirs', async () => {
  const decision = {
    type: 'decision',
    attrs: { id: 'd' as DecisionId, replaces: null },
    content: [],
  } as const;
  const record = minuted(motion('lost', 'Sell', { result: vote('1-2') }), ...amendedLines({}), decision);
  expect(registerLines(record).decisions.map(decisionLabel)).toEqual(['M2', 'D1']);
  expect(squeezed(await exportedText('html', record))).toContain(squeezed('M2 Lease a van'));
});

describe('a roll call', () => {
  const ballots = [
    { id: 'ada', name: 'Ada', answer: 'yes' },
    { id: 'twin', name: 'B. Osei', answer: 'yes' },
    { id: 'gone', name: 'Cy', answer: 'no' },
  ] as unknown as MotionResult['ballots'];
  const ben: MergedPerson = { ...person('ben', 'Ben Osei'), aliases: ['twin' as PersonId] };
  const people = [person('ada', 'Ada Berg'), ben];
  const shown = async (all: MotionResult['ballots']): Promise<string[]> => {
    const line = motion('m', 'Van', { result: { ...NO_RESULT, count: 'roll-call', ballots: all } });
    return [
      renderToStaticMarkup(<RichTextView doc={doc(line)} people={people} />),
      await exportedText('html', resolveAliases({ ...minuted(line), people })),
    ].map(squeezed);
  };

  test('follows people who are renamed or merged, and names one who was removed', async () => {
    for (const text of await shown(ballots)) {
      expect(text).toContain(squeezed('2 for, 1 against, 0 abstentions For: Ada Berg, Ben Osei Against: Cy'));
      expect(text).not.toContain('twice');
    }
  });

  test('warns where two who answered turn out to be one', async () => {
    for (const text of await shown([...ballots, { id: ben.id, name: 'Ben', answer: 'no' }]))
      expect(text).toContain(squeezed('Counted twice: Ben Osei'));
  });
});

test('search finds each motion once, with its tally', () => {
  const found = passagesOf(amended({})).filter(({ kind }) => kind === 'decision' || kind === 'minutes');
  const text = 'Lease a van · Carried: 5 for, 4 against, 0 abstentions';
  expect(found.map(({ kind, text }) => [kind, text.trim()])).toEqual([
    ['minutes', text],
    ['decision', text],
  ]);
});

test.each([
  ['de', 'Angenommen: 5 Ja-Stimmen, 2 Nein-Stimmen, 1 Enthaltung'],
  ['fr', 'Adoptée\u00a0: 5 voix pour, 2 contre, 1 abstention'],
  ['es', 'Aprobada: 5 votos a favor, 2 en contra, 1 abstención'],
] as const)('a count is worded in %s', (language, words) => {
  expect(motionWords(motion('m', 'Van', { result: vote('5-2-1') }).attrs, language, () => '').result).toBe(
    words,
  );
});

test.each(['json', 'md'] as const)('results read back from %s', async (format) => {
  const record = minuted(
    ...ROWS.map(([title, result], at) => motion(`m${at}`, title, { result: { ...result, wording: title } })),
  );
  const said = (from: typeof record): unknown =>
    collectRegisters(from).motions.map(({ motion: { attrs } }) => [
      motionWords(attrs, 'en', () => '', undefined, true),
      attrs.result?.wording,
    ]);
  expect(
    said(
      reopen(
        `votes.${format}`,
        format === 'json' ? Buffer.from(writeMeetingJson(record)) : (await exported(format, record)).bytes,
      ).record,
    ),
  ).toEqual(said(record));
});

test.each([
  ['json', USUAL_RULES],
  ['md', { ...USUAL_RULES, ...PLAIN_COUNTING }],
  ['md', { ...USUAL_RULES, ...THIRDS, quorum: 3, base: 'members', proxies: true, members: 9 }],
] as const)('rules and who votes read back from %s', async (format, rules) => {
  const people = ['Ada', 'Clerk'].map((name) => person(name, name, { kind: 'attendee' }));
  const voting = { ...rules, nonVoting: ['Clerk' as PersonId] };
  const record = withMeta({ ...minuted(para('Notes')), people }, { voting });
  const text = format === 'json' ? writeMeetingJson(record) : await exportedText(format, record);
  const read = reopen(`rules.${format}`, Buffer.from(text)).record;
  expect(read.meta.voting).toEqual({ ...rules, nonVoting: [read.people[1]?.id] });
});

test.each([
  ['lost: 5-2-1', 'Lost', 'Ruling of the chair'],
  ['carried: 2-5-1', 'Carried', 'Ruling of the chair'],
  ['carried: 5-2-1', 'Carried', undefined],
  ['no-quorum: 5-2-1', undefined, undefined],
])('Markdown that was edited to say "%s" gets no other outcome', async (facts, outcome, ruling) => {
  const text = await exportedText('md', minuted(motion('m', 'Van', { result: vote('1-0') })));
  const { record } = reopen('edited.md', Buffer.from(text.replace('carried: 1-0-0', facts)));
  const [line] = collectRegisters(record).motions;
  const words = line && motionWords(line.motion.attrs, 'en', () => '');
  expect([words?.outcome, words?.details[0], line?.text]).toEqual(
    outcome ? [outcome, ruling, 'Van'] : ['', undefined, `Van (${facts})`],
  );
});

test.each(['html', 'md'] as const)('the head of %s tells when the quorum was lost', async (format) => {
  const [start, left] = [instant('2026-03-10T09:00:00Z'), instant('2026-03-10T09:30:00Z')];
  const people = ['Ada', 'Ben', 'Cy', 'Clerk'].map((name) => person(name, name, { kind: 'attendee' }));
  const record = {
    ...minuted(),
    people,
    run: [{ id: 'e1' as EventId, at: start, by: 'Ada', type: 'start', item: 'one' as ItemId } as const],
    attendance: people
      .filter(({ name }) => name !== 'Cy')
      .map(({ id, name }) => ({
        id: `a${id}` as AttendanceId,
        person: id,
        from: start,
        to: name === 'Ben' ? left : null,
        note: '',
      })),
  };
  expect(await exportedText(format, record)).not.toContain('voting members');
  const voting = { ...USUAL_RULES, nonVoting: ['Clerk' as PersonId] };
  const text = await exportedText(format, withMeta(record, { voting, timeZone: 'UTC' as TimeZone }));
  expect(text).toContain('Met, 2 of 3 voting members, 2 needed');
  expect(text).toMatch(/Not met, 1 of 3 voting members, 2 needed \(from 0?9:30/);
});
