// Tells a meeting's clock whether the timer runs, and notes when the meeting is written in meanwhile.

import type * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { ACTIVITY, readRun } from '../../../../shared/doc/read-run.ts';
import { metaOf, runOf } from '../../../../shared/doc/schema.ts';
import { latestPress } from '../../../../shared/domain/run/run-clock.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { ClockCore } from '../room/clock-core.ts';
import { type Slot, withEdit } from './timer-memory.ts';

const NOTE_EVERY = 20_000;

/** `isNew`: nothing is remembered of this timer, so whatever runs was started here before the meeting was opened. */
export function followTimer(
  doc: Y.Doc,
  clock: Pick<ClockCore, 'now' | 'setTimer'>,
  edits: Slot<number[]>,
  isNew: boolean,
): Dispose {
  const run = runOf(doc);
  let isRunning = false;
  let notedAt = Number.NEGATIVE_INFINITY;
  const look = (isOwn: boolean) => {
    const pressed = latestPress(deriveRun(readRun(run)));
    isRunning = pressed !== null;
    clock.setTimer(pressed, isOwn);
    if (!isRunning) edits.write(null);
  };
  const onPress = (_: unknown, { local }: Y.Transaction) => look(local);
  const onMeta = ({ keysChanged }: Y.YMapEvent<unknown>): void => {
    if (!isRunning && [...keysChanged].some((key) => String(key).startsWith(ACTIVITY))) look(false);
  };
  const onEdit = () => {
    const at = clock.now();
    if (!isRunning || at - notedAt < NOTE_EVERY) return;
    notedAt = at;
    // Typing does not wait for storage.
    setTimeout(() => isRunning && edits.write(withEdit(edits.read() ?? [], at)));
  };
  look(isNew);
  run.observe(onPress);
  metaOf(doc).observe(onMeta);
  doc.on('update', onEdit);
  return () => {
    run.unobserve(onPress);
    metaOf(doc).unobserve(onMeta);
    doc.off('update', onEdit);
  };
}
