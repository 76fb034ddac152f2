// From what a meeting was given to what its head and its votes say. Quorum overrules the secretary only on given facts.

import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { enterHeadcount } from '../../../shared/doc/commands/voting.ts';
import { readFloor, readVotes } from '../../../shared/doc/read-floor.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import type { AttendanceId, DecisionId, ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { motionWords } from '../../../shared/domain/voting/motion-words.ts';
import type { Floor } from '../../../shared/domain/voting/quorum.ts';
import {
  changeResult,
  conditionsFor,
  parseCount,
  withConditions,
  withoutVote,
  withThreshold,
} from '../../../shared/domain/voting/record-vote.ts';
import { type MotionResult, NO_CONDITIONS } from '../../../shared/domain/voting/result.ts';
import {
  type Headcount,
  type Threshold,
  USUAL_RULES,
  type VotingRules,
} from '../../../shared/domain/voting/rules.ts';
import { createContext } from '../../../shared/publish/layout/context.ts';
import { quorumLines } from '../../../shared/publish/layout/quorum.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { openVersion } from '../../../shared/publish/versions/open-version.ts';
import { writeBundle } from '../../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { lineAttrs, linesWithId, setLineAttrs } from '../../../shared/text/crdt/lines.ts';
import { RESULT } from '../../../shared/text/result-attr.ts';
import type { MotionNode } from '../../../shared/text/rich-text.ts';
import released from '../../fixtures/released-881e2861/published-votes.json' with { type: 'json' };
import { present } from '../doc/peers.ts';
import { exportedText, minuted, reopen, withMeta } from './export-samples.ts';
import { motion, NOW, person } from './sample-record.ts';
import { ofRevision } from './whole-meeting.ts';

interface Given extends Headcount {
  readonly listed: number;
  readonly ticked?: number;
  readonly rules?: Partial<VotingRules>;
  readonly amendment?: boolean;
  readonly own?: Threshold;
}

const OPTIONS = defaultPublishOptions('minutes', NOW);
const textOf = (doc: Y.Doc): Y.XmlFragment => present(itemText(doc, 'one' as ItemId, 'minutes'));
const floorOf = (doc: Y.Doc): Floor => readFloor(doc, readMeeting(doc), textOf(doc));

function meeting(
  { listed, ticked = 0, rules, amendment = false, own, ...headcount }: Given,
  motions = 1,
): Y.Doc {
  const people = Array.from({ length: listed }, (_, i) => person(`p${i}`, `P${i}`, { kind: 'attendee' }));
  const attendance = people
    .slice(0, ticked)
    .map(({ id }) => ({ id: `a${id}` as AttendanceId, person: id, from: NOW, to: null, note: '' }));
  const result = withThreshold(null, own ?? null, NO_CONDITIONS);
  const lines = Array.from({ length: motions }, (_, i) => motion(`m${i}`, 'Van', { amendment, result }));
  const voting = { ...USUAL_RULES, ...rules };
  const doc = new Y.Doc();
  writeRecord(doc, withMeta({ ...minuted(...lines), people, attendance }, { voting, ...headcount }));
  return doc;
}

function vote(doc: Y.Doc, count: string, index = 0): Y.Doc {
  const ref = present(linesWithId(textOf(doc))[index]);
  const attrs = lineAttrs(ref.line) as MotionNode['attrs'];
  const conditions = conditionsFor(attrs, floorOf(doc).conditions);
  const result = changeResult(attrs.result, { count: parseCount(count) }, conditions, 'Van');
  doc.transact(() => setLineAttrs(ref, { result }));
  return doc;
}

const resultsOf = (record: MeetingRecord): readonly (MotionResult | null)[] =>
  collectRegisters(record).motions.map(({ motion }) => motion.attrs.result);
const said = (record: MeetingRecord): readonly string[] =>
  collectRegisters(record).motions.map(({ motion }) => {
    const { result, warning } = motionWords(motion.attrs, 'en', () => '');
    return [result, warning].filter(Boolean).join(' · ');
  });
const head = (record: MeetingRecord): string =>
  quorumLines(createContext(redact(record, OPTIONS))).join('; ');
const fromText = (name: string, text: string): MeetingRecord => reopen(name, Buffer.from(text)).record;

const HUNDRED = { listed: 5, ticked: 5, rules: { members: 100 } };
const PROXIES = { listed: 20, ticked: 8, rules: { proxies: true } };
const THIRDS = { threshold: 'two-thirds', base: 'members' } as const;
const NINE = 'Met, 9 of 9 voting members, 5 needed';
const FOURTEEN = 'Met, 14 of 20 voting members (6 by proxy), 11 needed';
const UNCHECKED = 'Not checked';

/** What was given, the count, the vote, the head, and the version of the files. */
const ROWS: Readonly<Record<string, readonly [Given, string, string, string]>> = {
  'nine members, attendance not taken': [
    { listed: 9 },
    '3-1',
    'Carried: 3 for, 1 against, 0 abstentions (quorum not checked)',
    `${UNCHECKED} (M1)`,
  ],
  'nine members, four of them ticked': [
    { listed: 9, ticked: 4 },
    '3-1',
    'No quorum: 3 for, 1 against, 0 abstentions (the quorum is 5)',
    'Not met, 4 of 9 voting members, 5 needed',
  ],
  'half of 42, attendance not taken': [
    { listed: 0, rules: { members: 42 } },
    '21-0-0',
    'Carried: 21 for, 0 against, 0 abstentions (quorum not checked)',
    `${UNCHECKED} (M1)`,
  ],
  'half of 42 entered as present': [
    { listed: 0, rules: { members: 42 }, membersPresent: 21 },
    '21-0-0',
    'No quorum: 21 for, 0 against, 0 abstentions (the quorum is 22)',
    'Not met, 21 of 42 voting members, 22 needed',
  ],
  'nobody is listed': [
    { listed: 0 },
    'unanimous',
    'Carried unanimously (quorum not checked)',
    `${UNCHECKED} (M1)`,
  ],
  'a fixed quorum, nobody listed': [
    { listed: 0, rules: { quorum: 7 }, membersPresent: 8 },
    'unanimous',
    'Carried unanimously',
    'Met, 8 present, 7 needed',
  ],
  'five of 100 listed and ticked': [
    HUNDRED,
    '55-3-2',
    'Carried: 55 for, 3 against, 2 abstentions (quorum not checked)',
    UNCHECKED,
  ],
  'the same, with 60 entered': [
    { ...HUNDRED, membersPresent: 60 },
    '55-3-2',
    'Carried: 55 for, 3 against, 2 abstentions',
    'Met, 60 of 100 voting members, 51 needed',
  ],
  'enough of a partial list are ticked': [
    { listed: 5, ticked: 5, rules: { members: 9 } },
    '6-1',
    'Carried: 6 for, 1 against, 0 abstentions',
    'Met, at least 5 of 9 voting members, 5 needed',
  ],
  'eight of 20 hold six proxies': [
    { ...PROXIES, proxies: 6 },
    '14-0',
    'Carried: 14 for, 0 against, 0 abstentions',
    FOURTEEN,
  ],
  'the same, unanimous': [{ ...PROXIES, proxies: 6 }, 'unanimous', 'Carried unanimously', FOURTEEN],
  'more votes than members and proxies': [
    { ...PROXIES, proxies: 6 },
    '14-1',
    'Carried: 14 for, 1 against, 0 abstentions · More votes (15) than voters (14)',
    FOURTEEN,
  ],
  'proxies count among those present': [
    { ...PROXIES, rules: { proxies: true, base: 'present' }, proxies: 6 },
    '7-2',
    'Lost: 7 for, 2 against, 0 abstentions (8 needed: a majority of those present)',
    FOURTEEN,
  ],
  'proxies were not entered': [PROXIES, 'unanimous', 'Carried unanimously (quorum not checked)', UNCHECKED],
  'there are no proxies': [
    { ...PROXIES, proxies: 0 },
    '8-0',
    'No quorum: 8 for, 0 against, 0 abstentions (the quorum is 11)',
    'Not met, 8 of 20 voting members, 11 needed',
  ],
  'proxies are not allowed': [
    { listed: 20, ticked: 8, proxies: 6 },
    '8-0',
    'No quorum: 8 for, 0 against, 0 abstentions (the quorum is 11)',
    'Not met, 8 of 20 voting members, 11 needed',
  ],
  'some who gave a proxy have come': [
    { ...PROXIES, ticked: 18, proxies: 6 },
    'unanimous',
    'Carried unanimously',
    'Met, 20 of 20 voting members (2 by proxy), 11 needed',
  ],
  'ten present, proxies allowed': [
    { listed: 15, ticked: 10, rules: { proxies: true } },
    '9-4-0',
    'Carried: 9 for, 4 against, 0 abstentions',
    'Met, at least 10 of 15 voting members, 8 needed',
  ],
  'an amendment where motions need two thirds of nine': [
    { listed: 9, ticked: 9, rules: THIRDS, amendment: true },
    '4-3',
    'Carried: 4 for, 3 against, 0 abstentions',
    NINE,
  ],
  'one motion needs two thirds': [
    { listed: 9, ticked: 9, own: THIRDS },
    '5-4',
    'Lost: 5 for, 4 against, 0 abstentions (6 needed: two thirds of the members)',
    NINE,
  ],
  'one motion needs a majority only': [
    { listed: 9, ticked: 9, rules: THIRDS, own: { threshold: 'majority', base: 'cast' } },
    '4-3',
    'Carried: 4 for, 3 against, 0 abstentions',
    NINE,
  ],
};

/** The counts above that leave nobody who could have abstained. */
const ALL_VOTED = ['14-0', '14-1', '9-4'];

test.each(Object.entries(ROWS))('%s', async (_, [given, count, result, heading]) => {
  const record = readRecord(vote(meeting(given), count));
  expect([said(record), head(record)]).toEqual([[result], heading]);
  const [json, markdown] = [writeMeetingJson(record), renderMarkdown(record, OPTIONS)];
  const facts = (of: MeetingRecord): unknown => [resultsOf(of), of.meta.membersPresent, of.meta.proxies];
  const bundle = reopen('a.quorum', writeBundle(record, new Map())).record;
  for (const read of [fromText('a.json', json), fromText('a.md', markdown), bundle])
    expect(facts(read)).toEqual(facts(record));
  expect(markdown.replaceAll('\\', '')).toContain(`- Quorum: ${heading}\n`);
  if (result.startsWith('Carried') && !given.amendment)
    expect(await exportedText('csv', record, { what: 'decisions' })).toContain(
      ALL_VOTED.includes(count) || count.split('-').length === 3
        ? result
        : result.replace('0 abstentions', 'no abstentions recorded'),
    );
});

test('the numbers are asked for only where attendance does not give them', () => {
  const given = [
    { listed: 9, ticked: 4 },
    { listed: 9 },
    HUNDRED,
    PROXIES,
    { listed: 9, rules: { quorum: 'none' } },
  ] as const;
  expect(given.map((each) => floorOf(meeting(each)).asks)).toEqual([
    [],
    ['membersPresent'],
    ['membersPresent'],
    ['proxies'],
    [],
  ]);
});

describe('a number that is entered', () => {
  test.each([60, 40])('gives the same minutes before and after the votes: %i', (membersPresent) => {
    const [before, after] = [meeting(HUNDRED, 2), meeting(HUNDRED, 2)];
    enterHeadcount(before, { membersPresent }, NOW);
    for (const doc of [before, after]) vote(vote(doc, '30-3'), 'unanimous', 1);
    enterHeadcount(after, { membersPresent }, NOW);
    expect(readRecord(after)).toEqual(readRecord(before));
  });

  test.each([
    [{ membersPresent: 12 }, { proxies: 4 }],
    [{ proxies: 4 }, { membersPresent: 12 }],
  ])('completes a vote in either order: %o, %o', (...steps) => {
    const doc = vote(meeting({ listed: 0, rules: { members: 20, proxies: true, base: 'present' } }), '8-2');
    for (const numbers of steps) enterHeadcount(doc, numbers, NOW);
    expect(said(readRecord(doc))).toEqual([
      'Lost: 8 for, 2 against, 0 abstentions (9 needed: a majority of those present)',
    ]);
  });

  test('leaves earlier votes their numbers, and the head states both', () => {
    const doc = vote(vote(meeting({ ...HUNDRED, membersPresent: 60 }, 2), '55-3'), '40-3', 1);
    enterHeadcount(doc, { membersPresent: 45 }, NOW, 'm1' as DecisionId);
    expect([said(readRecord(doc)).map((words) => words.split(':')[0]), head(readRecord(doc))]).toEqual([
      ['Carried', 'No quorum'],
      'Met, 60 of 100 voting members, 51 needed (M1); Not met, 45 of 100 voting members, 51 needed',
    ]);
  });

  function apart(doc: Y.Doc, first: (doc: Y.Doc) => unknown, second: (doc: Y.Doc) => unknown): Y.Doc {
    const other = new Y.Doc();
    Y.applyUpdate(other, Y.encodeStateAsUpdate(doc));
    first(doc);
    second(other);
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(other));
    Y.applyUpdate(other, Y.encodeStateAsUpdate(doc));
    expect(readRecord(other)).toEqual(readRecord(doc));
    return doc;
  }

  test('merges with the proxies that somebody else entered', () => {
    const start = meeting({ listed: 0, rules: { members: 20, proxies: true } });
    const doc = apart(
      start,
      (one) => enterHeadcount(one, { membersPresent: 8 }, NOW),
      (one) => enterHeadcount(one, { proxies: 6 }, NOW),
    );
    expect(head(readRecord(doc))).toBe(FOURTEEN);
  });

  test('does not settle a disputed count', () => {
    const doc = apart(
      meeting(HUNDRED),
      (one) => vote(one, '3-55'),
      (one) => vote(one, '55-3'),
    );
    enterHeadcount(doc, { membersPresent: 60 }, NOW, 'm0' as DecisionId);
    expect(readVotes(doc)[0]?.ref.line.segments[0]?.conflicts).toHaveLength(1);
  });
});

test('a motion’s own threshold outlasts a cleared count, other rules and another meeting, until it is taken off', () => {
  const doc = vote(meeting({ listed: 9, ticked: 9, own: THIRDS }), '5-4');
  const { conditions } = floorOf(doc);
  const lost = present(resultsOf(readRecord(doc))[0]);
  const pending = withThreshold(null, THIRDS, conditions);
  expect([
    withConditions(lost, conditions),
    withoutVote(lost),
    ...resultsOf(readRecord(vote(doc, ''))),
  ]).toEqual([lost, pending, pending]);
  const words = (result: MotionResult | null) =>
    motionWords(motion('m', '', { result }).attrs, 'en', () => '');
  expect(words(pending)).toMatchObject({ result: '', details: ['Needs: two thirds of the members'] });
  expect(resultsOf(fromText('a.md', renderMarkdown(readRecord(doc), OPTIONS)))).toEqual([pending]);
  expect([
    words(withThreshold(lost, null, conditions)).outcome,
    withThreshold(pending, null, conditions),
  ]).toEqual(['Carried', null]);
});

test('numbers that cannot be right are refused', () => {
  const record = readRecord(vote(meeting({ ...PROXIES, proxies: 6 }), '14-0'));
  for (const wrong of [{ proxies: -1 }, { atLeast: '3' }, { ownThreshold: false }, { other: 1 }])
    expect(RESULT.check({ ...resultsOf(record)[0], ...wrong })).toBe(false);
  expect(() => fromText('a.json', writeMeetingJson(withMeta(record, { proxies: 1.5 })))).toThrow();
});

test('a published version keeps the quorum line that it was published with', () => {
  const draft = readRecord(vote(meeting(HUNDRED), '55-3-2'));
  const publications = [{ id: 'v' as never, ...freezeVersion(draft, { by: '', options: OPTIONS }) }];
  const today = { ...minuted(), publications };
  const opened = openVersion(today, present(versionsOf(publications)[0]));
  expect(opened.ok && renderMarkdown(opened.value.record, opened.value.options)).toContain(
    `- Quorum: ${UNCHECKED}\n`,
  );
});

// The file, the Markdown of version 1 and the results were written by the code of that release.
test.each(released)('what 881e2861 published stands: $name', ({ file, markdown, results }) => {
  const doc = new Y.Doc();
  writeRecord(doc, fromText('a.json', file));
  const today = readRecord(doc);
  const opened = openVersion(today, present(versionsOf(today.publications)[0]));
  if (!opened.ok) throw new Error(opened.error.key);
  // Only the format's number and a label are today's.
  expect(renderMarkdown(opened.value.record, opened.value.options)).toBe(
    markdown.replace('quorum.meeting 2', 'quorum.meeting 5').replace('No quorum:', 'Not met,'),
  );
  for (const record of [opened.value.record, today, fromText('a.md', markdown)])
    expect(said(record).map((words) => words.split(' · ')[0])).toEqual(results);
  expect(latestPublished(today)?.isAmended).toBe(false);
});

test('a vote that 881e2861 overruled is named in the head, and can be counted again', () => {
  const record = fromText('a.json', present(released[0]).file);
  expect(head(record)).toMatch(
    /^M\d was recorded with 4 voting members present, which the attendance does not show$/,
  );
  const result = withConditions(present(resultsOf(record)[0]), floorOf(meeting({ listed: 9 })).conditions);
  expect(said(minuted(motion('m', '', { result })))).toEqual([
    ROWS['nine members, attendance not taken']?.[2],
  ]);
});

test.each([
  [30_000, 1, 7],
  [90_000, 2, 7],
  [30_000, 2, 6],
])('leaving %i ms before the end gives the quorum %i lines in revision %i', (early, count, revision) => {
  const record = ofRevision(readRecord(meeting({ listed: 3, ticked: 2 }, 0)), revision);
  const end = NOW + 1_800_000;
  const run = [
    { id: 'start', at: NOW, by: '', type: 'start', item: 'one' },
    { id: 'end', at: end, by: '', type: 'end' },
  ];
  const attendance = record.attendance.map((span, at) => (at === 0 ? { ...span, to: end - early } : span));
  expect(quorumLines(createContext(redact({ ...record, run, attendance } as never, OPTIONS)))).toHaveLength(
    count,
  );
});
