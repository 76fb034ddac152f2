import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { readPlan, seedPlan } from '../../../shared/doc/series/plan.ts';
import { readRules, setRule, setRules } from '../../../shared/doc/series/rules.ts';
import { conflictingRules } from '../../../shared/domain/series/conflicts.ts';
import { parseRecurrence } from '../../../shared/domain/series/recurrence.ts';
import { regularDates, type SeriesPlan } from '../../../shared/domain/series/series-plan.ts';
import { date } from './peers.ts';

const TODAY = date('2026-11-01');
const CHANGES = [
  ['2026-11-03', '2026-11-03/weekly/2'],
  ['2026-11-03', '2026-11-04/weekly/1'],
  ['2026-11-10', '2026-11-10/monthly/2'],
  ['2026-11-17', '2026-11-17/weekly/1'],
  ['2026-12-01', 'never'],
] as const;

function seeded(first = '2026-10-27'): Y.Doc {
  const doc = new Y.Doc();
  seedPlan(doc, { rules: [{ from: date(first), rule: parseRecurrence(`${first}/weekly/1`) }], since: null });
  return doc;
}

function sync(docs: readonly Y.Doc[]): void {
  for (const to of docs) for (const from of docs) Y.applyUpdate(to, Y.encodeStateAsUpdate(from));
}

const change = (doc: Y.Doc, [from, rule]: readonly [string, string]) =>
  setRule(doc, date(from), parseRecurrence(rule));
const datesOf = (rules: SeriesPlan['rules']) => {
  const dates: string[] = [];
  for (const each of regularDates({ rules }, TODAY)) if (dates.push(each) === 20) break;
  return dates.join();
};
const offered = (doc: Y.Doc) => conflictingRules(readPlan(doc), TODAY);

test('D150: whatever people make of the rule apart holds or is offered, until one choice settles it', () => {
  const people = fc.array(fc.array(fc.constantFrom(...CHANGES), { maxLength: 3 }), {
    minLength: 2,
    maxLength: 3,
  });
  fc.assert(
    fc.property(people, fc.nat(), (changes, pick) => {
      const docs = changes.map(() => seeded());
      const meant = new Set(
        docs.flatMap((doc, at) => {
          for (const each of changes[at] ?? []) change(doc, each);
          return changes[at]?.length ? datesOf(readPlan(doc).rules) : [];
        }),
      );
      sync(docs);
      const [first = seeded()] = docs;
      for (const doc of docs) expect(readPlan(doc)).toEqual(readPlan(first));
      const choices = offered(first);
      expect(choices.map(datesOf).sort()).toEqual(meant.size > 1 ? [...meant].sort() : []);
      if (meant.size > 0) expect(meant).toContain(datesOf(readPlan(first).rules));
      const chosen = choices[pick % choices.length];
      if (!chosen) return;
      setRules(first, chosen);
      sync(docs);
      for (const doc of docs) expect([readPlan(doc).rules, offered(doc)]).toEqual([chosen, []]);
    }),
    { seed: Number(process.env.QUORUM_SEED ?? 1), numRuns: 150 },
  );
});

test('D150: two different choices are a conflict again; a change after another, or an upgrade on two days, is none', () => {
  const docs = [seeded(), seeded('2026-10-20')] as const;
  sync(docs);
  expect(offered(docs[0])).toEqual([]);
  change(docs[0], CHANGES[0]);
  sync(docs);
  change(docs[1], CHANGES[2]);
  sync(docs);
  expect(offered(docs[0])).toEqual([]);
  change(docs[0], CHANGES[1]);
  change(docs[1], CHANGES[4]);
  sync(docs);
  const choices = offered(docs[0]);
  for (const [at, doc] of docs.entries()) setRules(doc, choices[at] ?? []);
  sync(docs);
  expect(offered(docs[1]).map(datesOf).sort()).toEqual(choices.map(datesOf).sort());
  expect(choices).toHaveLength(2);
});

test('a version that cannot be read is passed over', () => {
  const doc = seeded();
  const before = readPlan(doc);
  const bad = [
    null,
    7,
    'x',
    { revision: 9 },
    { revision: Number.NaN, periods: {} },
    { revision: '9', periods: {} },
  ];
  for (const [at, value] of bad.entries()) doc.getMap('rules').set(`bad-${at}`, value);
  expect(readPlan(doc)).toEqual(before);
});

test('rules with several weekdays or a day of the month keep the stored form that derived ids depend on', () => {
  const doc = new Y.Doc();
  const rules = ['2026-10-27/weekly/1', '2026-11-09/weekly/1/MO,WE', '2026-12-01/monthday/1'].map((text) => ({
    from: date(text.slice(0, 10)),
    rule: parseRecurrence(text),
  }));
  setRules(doc, rules);
  expect(readRules(doc)).toEqual({ rules });
  expect([...doc.getMap<{ periods: unknown }>('rules').values()].map(({ periods }) => periods)).toEqual([
    { '2026-10-27': '2026-10-27/weekly/1', '2026-11-09': 'never', '2026-12-01': 'never' },
  ]);
});
