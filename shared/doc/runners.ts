// Which user took each step of the timer, and who took over. Neither is part of a record, so neither reaches the minutes
// (RULES.md, D50).

import type * as Y from 'yjs';
import type { User } from '../domain/people/known-people.ts';
import type { RunEvent } from '../domain/run/run-event.ts';
import type { RunStep } from '../domain/run/run-steps.ts';
import type { TakeOver } from '../domain/run/runners.ts';
import type { Instant } from '../domain/time.ts';
import { command } from './entity.ts';
import * as read from './read-fields.ts';
import { readRun } from './read-run.ts';
import { runOf } from './schema.ts';

const [MAX_TAKE_OVERS, MAX_NAME] = [200, 200];
/** A log without step ids has the presses of one command within this many milliseconds. */
const ONE_COMMAND = 50;

/** The steps in the order of the log, also those that were taken back. */
export function readRunSteps(doc: Y.Doc): readonly RunStep[] {
  const entries = new Map(runOf(doc).map((entry) => [Object(entry).id, Object(entry)]));
  const steps = new Map<string, RunStep & { readonly presses: RunEvent[] }>();
  let last: RunStep | undefined;
  for (const press of readRun(runOf(doc))) {
    const { id, at, by } = press;
    const { step, user } = entries.get(id);
    const continued = last?.by === by && Math.abs(at - last.at) <= ONE_COMMAND ? last.id : id;
    const key = read.text(step) || continued;
    const found = steps.get(key) ?? { id, at, by, user: read.text(user) || null, presses: [] };
    found.presses.push(press);
    steps.set(key, found);
    last = found;
  }
  return [...steps.values()];
}

export function takeOversOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('takeOvers');
}

export function readTakeOvers(doc: Y.Doc): readonly TakeOver[] {
  return [...takeOversOf(doc)]
    .flatMap(([user, value]) => {
      const at = read.instant(Object(value).at);
      return at === null ? [] : { user, at, name: read.text(Object(value).name).slice(0, MAX_NAME) };
    })
    .sort((a, b) => a.at - b.at)
    .slice(-MAX_TAKE_OVERS);
}

export function takeOver(doc: Y.Doc, { user, name }: User, at: Instant): void {
  command(doc, () => takeOversOf(doc).set(user, { name, at }));
}

export function undoTakeOver(doc: Y.Doc, user: string): void {
  command(doc, () => takeOversOf(doc).delete(user));
}
