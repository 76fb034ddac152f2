import type * as Y from 'yjs';
import type { RunEvent } from '../../domain/run/run-event.ts';
import { deriveRun } from '../../domain/run/run-state.ts';
import { type Instant, MINUTE } from '../../domain/time.ts';
import { isOutOfSight } from '../../text/crdt/write/context.ts';
import { command } from '../entity.ts';
import { requireEntries } from '../limits.ts';
import { ACTIVITY, readRun } from '../read-run.ts';
import { metaOf, runOf } from '../schema.ts';

/** Adds a press to the log. The log only grows: to take a press back is an event (`undo`) of its own. */
export function appendRunEvent(doc: Y.Doc, event: RunEvent, user?: string): boolean {
  return appendRunEvents(doc, [event], user);
}

/** The key under which a transaction remembers its first press. */
const STEP = Symbol('step');

/** In one command; false when all of them are in the log already. The presses of one transaction are one step of `user`. */
export function appendRunEvents(doc: Y.Doc, events: readonly RunEvent[], user?: string): boolean {
  const run = runOf(doc);
  const known = new Set(readRun(run).map(({ id }) => id));
  const added = events.filter(({ id }) => !known.has(id));
  const [first] = added;
  if (!first) return false;
  requireEntries(run.length + added.length);
  command(doc, () =>
    doc.transact(({ meta }) => {
      if (!meta.has(STEP)) meta.set(STEP, first.id);
      const source = user && { user, step: meta.get(STEP), ...(isOutOfSight(doc) && { offline: true }) };
      run.push(added.map((event) => ({ ...event, ...source })));
    }),
  );
  return true;
}

/** Notes that the meeting is going on, in case somebody has ended it offline. Call it in the transaction that shows so. */
export function noteActivity(doc: Y.Doc, at: Instant): void {
  const { item } = deriveRun(readRun(runOf(doc)));
  if (item !== null && !isOutOfSight(doc))
    metaOf(doc).set(`${ACTIVITY}${Math.floor(at / MINUTE)}`, { at, item });
}
