// Reads a file with the user's corrections, one after the other. Where one would change what other lines are read as, those
// lines are pinned: they get corrections of their own, which the user does not see.

import { ok, type Result } from '../../../shared/base/result.ts';
import type { NewId } from '../../../shared/domain/ids.ts';
import { type Correction, isOutcome, selectLines } from '../../../shared/import/corrections/corrections.ts';
import { partsMeant } from '../../../shared/import/corrections/line-parts.ts';
import type { ImportResult } from '../../../shared/import/import-page.ts';
import type { ImportProblem } from '../../../shared/import/import-problem.ts';
import { type Edit, isForReader, withEdits } from './edits/edits.ts';
import { sideEffects } from './side-effects.ts';

type Read<T> = (corrections: readonly Correction[]) => Promise<Result<T, ImportProblem>>;

/** The pins that each sequence of corrections needs, by its JSON. It holds for one file and one set of options. */
export type KnownPins = Map<string, readonly Correction[]>;

/** Pins have side effects too. */
const ROUNDS = 3;

export async function readCorrected<T extends ImportResult>(
  read: Read<T>,
  edits: readonly Edit[],
  newId: NewId,
  known: KnownPins = new Map(),
): Promise<Result<T, ImportProblem>> {
  const corrections = edits.filter(isForReader);
  const keyAt = (count: number): string => JSON.stringify(corrections.slice(0, count));
  let done = corrections.length;
  while (done > 0 && !known.has(keyAt(done))) done -= 1;
  let pins = known.get(keyAt(done)) ?? [];
  let result = await read([...pins, ...corrections.slice(0, done)]);
  for (const correction of corrections.slice(done)) {
    if (!result.ok) return result;
    const before = result.value;
    const made = corrections.slice(0, ++done);
    const whole = selectLines(correction, before.lines ?? []).filter((line) => !partsMeant(correction, line));
    const own = new Set(whole.map(({ id }) => id));
    // A topic that stayed beside one outcome stays beside the other.
    const isMarked = (id: string) =>
      isOutcome(correction.role) && before.lines?.[Number(id) - 1]?.roles.some(isOutcome);
    let tried = pins.filter(
      ({ role, values: [id = ''] }) => !own.has(id) || (role === 'topic' && isMarked(id)),
    );
    for (let round = 0, fewest = Infinity; round < ROUNDS && fewest > 0; round += 1) {
      const after = await read([...tried, ...made]);
      if (!after.ok) return after;
      const more = sideEffects(before, after.value, correction);
      if (more.length < fewest) [result, pins, fewest] = [after, tried, more.length];
      tried = [...tried, ...more];
    }
    known.set(keyAt(done), pins);
  }
  if (!result.ok) return result;
  const pinned = new Map(pins.map(({ role, values: [id] }) => [id, role]));
  const lines = result.value.lines?.map((line) => ({
    ...line,
    roles: line.roles.filter((role) => role !== pinned.get(line.id)),
  }));
  return ok(withEdits({ ...result.value, ...(lines && { lines }) }, edits, newId));
}
