// Finds out when an action item of a closed session is given to somebody who cannot read it.

import type * as Y from 'yjs';
import { throttle } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { PURGE } from '../../../shared/doc/origins.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { belongs, sessionsIn } from '../../../shared/domain/closed/entries.ts';
import { isSeatOf } from '../../../shared/domain/closed/seat-of.ts';
import type { MeetingId, PersonId } from '../../../shared/domain/ids.ts';
import { lineOf } from '../../../shared/domain/people/claims.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { tasksOf } from '../../../shared/domain/registers/tasks.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import type { Library } from '../../storage/library.ts';

const SETTLE_MS = 400;

/** The subject of the warning. */
export const ASSIGNED = 'closed-assignee';

export type Warn = (message: {
  readonly text: string;
  readonly tone: 'warn';
  readonly subject: string;
}) => void;

/** Warns of those among `people` who were not selected for the session `of`. */
export async function warnOfNonReaders(
  { settings }: Pick<Library, 'settings'>,
  of: MeetingRegister,
  people: readonly PersonId[],
  warn: Warn,
): Promise<void> {
  if (!of.closedIn || people.length === 0) return;
  const all = sessionsIn(await settings.get(`closed.entries.${of.closedIn}`));
  const seats = all.find(({ session }) => session === of.meeting)?.seats.filter(belongs);
  const names = [...new Set(people)].flatMap((id) =>
    !seats || seats.some((seat) => isSeatOf(seat, id, of)) ? [] : (lineOf(of, id)?.name ?? []),
  );
  if (names.length === 0) return;
  const text = t('closed.assigned', { names: formatList(names), count: names.length });
  warn({ text, tone: 'warn', subject: ASSIGNED });
}

/** Warns after the user's own edits in an open session, wherever they are made. */
export function watchAssignees(
  library: Pick<Library, 'settings'>,
  { id, doc }: { readonly id: MeetingId; readonly doc: Y.Doc },
  warn: Warn,
): Dispose {
  const assignedIn = (of: MeetingRegister): ReadonlyMap<string, PersonId> =>
    new Map(
      tasksOf([of]).flatMap((task) =>
        [...task.assignees, ...task.helpers].map((person) => [`${task.id} ${person}`, person] as const),
      ),
    );
  let known = assignedIn(readRegister(id, doc));
  let hasEdited = false;
  const check = throttle(() => {
    const [register, before] = [readRegister(id, doc), known];
    known = assignedIn(register);
    const added = [...known].flatMap(([key, person]) => (hasEdited && !before.has(key) ? person : []));
    hasEdited = false;
    warnOfNonReaders(library, register, added, warn).catch(console.warn);
  }, SETTLE_MS);
  const onUpdate = (_: Uint8Array, origin: unknown, __: Y.Doc, { local }: Y.Transaction): void => {
    hasEdited ||= local && origin !== PURGE;
    check();
  };
  doc.on('update', onUpdate);
  return () => {
    doc.off('update', onUpdate);
    check.cancel();
  };
}
