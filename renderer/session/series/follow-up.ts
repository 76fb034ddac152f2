// The work between meetings, done while the app is open: carried actions stay in step, confidential marks reach later
// meetings, next meetings are prepared, and the user is reminded of due tasks.

import type { Dispose } from '../../../shared/base/disposer.ts';
import { editAction } from '../../../shared/doc/commands/actions.ts';
import { applyLateMarks } from '../../../shared/doc/commands/late-marks.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { dueActions } from '../../../shared/domain/registers/due-actions.ts';
import type { ActionLine, MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { statusUpdates } from '../../../shared/domain/series/carried-status.ts';
import { type LateMark, lateMarks } from '../../../shared/domain/series/late-marks.ts';
import { MINUTE } from '../../../shared/domain/time.ts';
import { editStored } from '../library/edit-stored.ts';
import type { SeriesServices } from './plan-next.ts';
import { prepareUpcoming } from './prepare-upcoming.ts';

export interface FollowUpContext {
  readonly services: SeriesServices;
  readonly openMeeting: MeetingId | null;
  /** Called at most once a day for each task. */
  readonly onDue: (tasks: readonly ActionLine[]) => void;
  /** This many items and proposals of later meetings were marked confidential. */
  readonly onMarked: (count: number) => void;
}

export interface FollowUp {
  /** Looks for work now; resolves when it is done. */
  readonly check: () => Promise<void>;
  readonly dispose: Dispose;
}

const REMINDED = 'tasks.reminded';
/** Often enough to notice a new day. */
const INTERVAL = 15 * MINUTE;

export function startFollowUp(context: () => FollowUpContext): FollowUp {
  const { library } = context().services;
  let registers: readonly MeetingRegister[] = [];
  let compared: readonly MeetingRegister[] | null = null;
  let queue = Promise.resolve();
  let isQueued = false;
  let isStopped = false;
  /** Status changes made here, which must not be passed on again when they show up in the registers. */
  const echoes = new Set<string>();
  /** Late marks that were tried. One that was taken off again would have its meeting opened at every check. */
  const tried = new Set<string>();

  const passOn = async (marks: readonly LateMark[]): Promise<void> => {
    const nameOf = ({ meeting, holder }: LateMark): string => `${meeting}/${holder}`;
    const due = marks.filter((mark) => mark.isNew || !tried.has(nameOf(mark)));
    let count = 0;
    for (const meeting of new Set(due.map((mark) => mark.meeting))) {
      const own = due.filter((mark) => mark.meeting === meeting);
      for (const mark of own) tried.add(nameOf(mark));
      await editStored(context().services)(meeting, (doc) => {
        count += applyLateMarks(doc, own);
        return true;
      });
    }
    if (count > 0) context().onMarked(count);
  };

  const work = async (): Promise<void> => {
    isQueued = false;
    if (isStopped || !compared) return;
    const { services, openMeeting } = context();
    const updates = statusUpdates(compared, registers, ({ of, line }) =>
      echoes.delete(`${of.meeting}/${line.id}/${line.status}`),
    );
    const marks = lateMarks(compared, registers, wallTime(services.now(), services.ownZone).date);
    compared = registers;
    await passOn(marks);
    for (const { of, line, status } of updates) {
      const result = await editStored(services)(of.meeting, (doc) =>
        editAction(doc, line.item, line.id, { status, deferredTo: null }),
      );
      if (result.ok) echoes.add(`${of.meeting}/${line.id}/${status}`);
    }
    await prepareUpcoming(services, registers, openMeeting);
    await remind(context(), registers);
  };
  const check = (): Promise<void> => {
    if (!isQueued)
      queue = queue.then(work).catch((error: unknown) => console.warn('Follow-up failed', error));
    isQueued = true;
    return queue;
  };
  const stopRegisters = library.watchRegisters((all) => {
    registers = all.registers;
    compared ??= registers;
    void check();
  });
  // Whether a meeting is over is not in its register. While one is open, the list changes with every pause in typing.
  const stopList = library.watch(() => context().openMeeting === null && void check());
  const timer = setInterval(check, INTERVAL);
  return {
    check,
    dispose: () => {
      isStopped = true;
      stopRegisters();
      stopList();
      clearInterval(timer);
    },
  };
}

async function remind(
  { services, onDue }: FollowUpContext,
  registers: readonly MeetingRegister[],
): Promise<void> {
  const { library, me, now, ownZone } = services;
  const today = wallTime(now(), ownZone).date;
  const due = dueActions(registers, me.name, today);
  if (due.length === 0) return;
  const keys = due.map(({ id }) => `${today}/${id}`);
  const reminded = await library.settings.get(REMINDED);
  if (Array.isArray(reminded) && keys.every((key) => reminded.includes(key))) return;
  await library.settings.put(REMINDED, keys);
  onDue(due);
}
