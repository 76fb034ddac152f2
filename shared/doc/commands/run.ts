import type * as Y from 'yjs';
import type { RunEvent } from '../../domain/run/run-event.ts';
import { command } from '../entity.ts';
import { readRun } from '../read-run.ts';
import { runOf } from '../schema.ts';

/** Adds a press to the log. The log only grows: to take a press back is an event (`undo`) of its own. */
export function appendRunEvent(doc: Y.Doc, event: RunEvent): boolean {
  return appendRunEvents(doc, [event]);
}

/** In one command; false when all of them are in the log already. */
export function appendRunEvents(doc: Y.Doc, events: readonly RunEvent[]): boolean {
  const run = runOf(doc);
  const known = new Set(readRun(run).map(({ id }) => id));
  const added = events.filter(({ id }) => !known.has(id)).map((event) => ({ ...event }));
  if (added.length > 0) command(doc, () => run.push(added));
  return added.length > 0;
}
