// Reads the log of presses. An entry that is none of today's events (a newer kind, a broken one) is passed over and
// stays in the log; an event that got in twice counts once.

import * as v from 'valibot';
import type * as Y from 'yjs';
import type { EventId } from '../domain/ids.ts';
import { type StoredPlan, storedPlanSchema } from '../domain/plan/plan-schema.ts';
import {
  type Activity,
  markOfflineEnds,
  markOverruledEnds,
  type PressSource,
} from '../domain/run/overruled-ends.ts';
import { markOverruledSkips } from '../domain/run/overruled-skips.ts';
import type { LengthChange, RunEvent } from '../domain/run/run-event.ts';
import { instant } from './read-fields.ts';
import { isEntityId, metaOf } from './schema.ts';

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string';
const isReference: Check = (value) => typeof value === 'string' && isEntityId(value);
const isInstant: Check = (value) => instant(value) !== null;
/** Two months: more would not be a number of minutes that anybody pressed. */
const isMinutes: Check = (value) => Number.isSafeInteger(value) && Math.abs(Number(value)) <= 100_000;

const isFlag: Check = (value) => value === undefined || value === true;
const isRole: Check = (value) => value === 'chair' || value === 'note-taker';
const isReferenceOrNull: Check = (value) => value === null || isReference(value);
const isReferenceOrNothing: Check = (value) => value === undefined || isReferenceOrNull(value);
const isChange: Check = (value) =>
  typeof value === 'object' &&
  value !== null &&
  isReference((value as LengthChange).item) &&
  isMinutes((value as LengthChange).minutes) &&
  ((value as LengthChange).after === undefined || isReference((value as LengthChange).after));
/** More than any agenda has items. */
const MOST_CHANGES = 1_000;
const areChanges: Check = (value) =>
  Array.isArray(value) && value.length <= MOST_CHANGES && value.every(isChange);

const PLAN = storedPlanSchema(v.pipe(v.string(), v.check(isEntityId)));
// The log is read at every press, and its entries never change.
const plans = new WeakMap<object, StoredPlan | undefined>();

function readPlan(value: unknown): StoredPlan | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!plans.has(value)) {
    const checked = v.safeParse(PLAN, value, { abortEarly: true });
    plans.set(value, checked.success ? checked.output : undefined);
  }
  return plans.get(value);
}

const isPlan: Check = (value) => value !== undefined;
/** A press counts even if its plan is broken and has been left out. */
const isPlanOrNothing: Check = () => true;

const BASE: Readonly<Record<string, Check>> = { id: isReference, at: isInstant, by: isText };
const KINDS: { readonly [T in RunEvent['type']]: Readonly<Record<string, Check>> } = {
  start: { item: isReference, plan: isPlanOrNothing },
  pause: { from: isReferenceOrNothing },
  resume: { from: isReferenceOrNothing },
  end: { from: isReferenceOrNothing, overruled: isFlag },
  next: { from: isReference, to: isReference, interrupts: isFlag, plan: isPlanOrNothing },
  back: { from: isReference, to: isReference },
  split: { from: isReference, to: isReference, since: isInstant },
  skip: { item: isReference },
  'skip-to': { from: isReference, to: isReference, turn: isReference, afterGap: isFlag, overruled: isFlag },
  extend: { item: isReference, minutes: isMinutes },
  replan: { after: isReferenceOrNull, changes: areChanges },
  shift: { day: isReference, minutes: isMinutes },
  plan: { plan: isPlan },
  'hand-over': { role: isRole, person: isReference },
  backdate: { event: isReference, to: isInstant },
  undo: { event: isReference, reset: isFlag },
};

/** The type of an entry which says that an earlier press reached nobody. A lost connection takes a while to show. */
export const UNDELIVERED = 'undelivered';

export function readRun(run: Y.Array<unknown>): readonly RunEvent[] {
  const events = new Map<EventId, RunEvent>();
  const sources = new Map<EventId, PressSource>();
  for (const entry of run.toArray()) {
    const { type, event: id, user, offline } = Object(entry);
    const source = type === UNDELIVERED && sources.get(id);
    if (source) sources.set(id, { ...source, wasOffline: true });
    const event = readEvent(entry);
    if (!event || events.has(event.id)) continue;
    events.set(event.id, event);
    if (isText(user)) sources.set(event.id, { user, wasOffline: offline === true });
  }
  const activities = run.doc ? readActivities(run.doc) : [];
  const log = markOverruledSkips([...events.values()], sources);
  return markOverruledEnds(markOfflineEnds(log, sources, activities), sources);
}

/** How the keys of activities begin. They are in the meeting's own map, so that undoing an arrival takes its activity back. */
export const ACTIVITY = 'activity:';

function readActivities(doc: Y.Doc): readonly Activity[] {
  return [...metaOf(doc)].flatMap(([key, value]) => {
    const { at, item } = Object(value);
    return key.startsWith(ACTIVITY) && isInstant(at) && isReference(item) ? { at, item } : [];
  });
}

function readEvent(entry: unknown): RunEvent | null {
  if (typeof entry !== 'object' || entry === null) return null;
  const event: Readonly<Record<string, unknown>> = { ...entry, plan: readPlan(Object(entry).plan) };
  if (typeof event.type !== 'string' || !Object.hasOwn(KINDS, event.type)) return null;
  const checks = Object.entries({ ...BASE, ...KINDS[event.type as RunEvent['type']] });
  if (!checks.every(([field, check]) => check(event[field]))) return null;
  const known = ['type', ...checks.map(([field]) => field)].filter((field) => event[field] !== undefined);
  return Object.fromEntries(known.map((field) => [field, event[field]])) as unknown as RunEvent;
}
