// When a series repeats, as a multi-value register: a change replaces the versions that its writer has seen, so changes that
// were made apart stand side by side until somebody chooses.

import type * as Y from 'yjs';
import { compare } from '../../base/sorted.ts';
import { clockOf } from '../../crdt/internals.ts';
import {
  formatRecurrence,
  isNewRule,
  parseRecurrence,
  type Recurrence,
} from '../../domain/series/recurrence.ts';
import type { RulePeriod, SeriesPlan } from '../../domain/series/series-plan.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { MAX_ENTRIES } from '../check-document.ts';
import { command } from '../entity.ts';
import { calendarDate } from '../read-fields.ts';

const NEVER = 'never';
const MOST_VERSIONS = 8;

interface Version {
  /** How many changes led to it. */
  readonly revision: number;
  readonly rules: readonly RulePeriod[];
}

/** The one that holds is first: the most changed, then the one that reaches furthest. */
function versionsOf(doc: Y.Doc): readonly Version[] {
  const reach = ({ rules }: Version): string => rules.at(-1)?.from ?? '';
  return [...doc.getMap('rules')]
    .sort(([a], [b]) => compare(a, b))
    .slice(0, MAX_ENTRIES)
    .flatMap(([, value]) => readVersion(value) ?? [])
    .sort((a, b) => b.revision - a.revision || compare(reach(b), reach(a)))
    .slice(0, MOST_VERSIONS);
}

/** Passes over what it cannot read. */
function readVersion(value: unknown): Version | null {
  const { revision, periods, newPeriods } = Object(value);
  if (!Number.isFinite(revision) || typeof periods !== 'object' || periods === null) return null;
  const rules = Object.entries({ ...periods, ...(typeof newPeriods === 'object' && newPeriods) })
    .sort(([a], [b]) => compare(a, b))
    .slice(-MAX_ENTRIES)
    .flatMap(([key, text]): RulePeriod[] => {
      const [from, rule] = [calendarDate(key), parseRecurrence(text)];
      return from && (rule || text === NEVER) ? [{ from, rule }] : [];
    });
  return { revision, rules };
}

export function readRules(doc: Y.Doc): Pick<SeriesPlan, 'rules' | 'otherRules'> {
  const [rules = [], ...otherRules] = versionsOf(doc).map((version) => version.rules);
  return { rules, ...(otherRules.length > 0 && { otherRules }) };
}

/** In place of all versions. */
export function setRules(doc: Y.Doc, rules: readonly RulePeriod[]): true {
  const versions = doc.getMap('rules');
  const revision = (versionsOf(doc)[0]?.revision ?? -1) + 1;
  const periods: Record<string, string> = {};
  const newPeriods: Record<string, string> = {};
  for (const { from, rule } of rules) {
    periods[from] = NEVER;
    if (rule) (isNewRule(rule) ? newPeriods : periods)[from] = formatRecurrence(rule);
  }
  // Derived ids depend on these bytes, so the split between `periods` and `newPeriods` must not change.
  const version = { revision, periods, ...(Object.keys(newPeriods).length > 0 && { newPeriods }) };
  command(doc, () => {
    versions.clear();
    versions.set(`${doc.clientID}-${clockOf(doc, doc.clientID)}`, version);
  });
  return true;
}

/** From this date on, in place of whatever was to come. */
export function setRule(doc: Y.Doc, from: CalendarDate, rule: Recurrence | null): true {
  return setRules(doc, [...readRules(doc).rules.filter((each) => each.from < from), { from, rule }]);
}
