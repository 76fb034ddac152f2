import type * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { implyPresence } from '../../../../shared/doc/people/implied-presence.ts';
import { readRun } from '../../../../shared/doc/read-run.ts';
import { runOf } from '../../../../shared/doc/schema.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { NewId, PersonId } from '../../../../shared/domain/ids.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import type { User } from '../../../../shared/domain/people/known-people.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { isOwnEdit } from '../../library/rooms/unsent.ts';

/** Corrections of the log can be made from anywhere, at any time. */
const CORRECTIONS: readonly RunEvent['type'][] = ['undo', 'backdate', 'split', 'shift', 'plan', 'hand-over'];

export interface Noting {
  readonly doc: Y.Doc;
  readonly meeting: { readonly getState: () => Meeting };
  readonly newId: NewId;
  readonly me: () => User;
  readonly now: () => Instant;
  readonly wasGuest: (person: PersonId) => boolean;
}

/** Records the user as present when they work the timer, or write minutes in `watched`: the meeting or one of its closed sessions. */
export function noteOwnPresence({ doc, meeting, newId, me, now, wasGuest }: Noting, watched = doc): Dispose {
  /** Typing is looked at once, and again only when the run or the people have changed. */
  let checked: Partial<Meeting> = {};
  const onTransaction = ({ origin, local, changedParentTypes }: Y.Transaction): void => {
    if (!isOwnEdit(origin, local)) return;
    const changed: ReadonlyMap<unknown, unknown> = changedParentTypes;
    if (changed.has(runOf(doc))) {
      const { id } = Object(runOf(doc).get(runOf(doc).length - 1));
      const press = readRun(runOf(doc)).find((each) => each.id === id);
      if (press && !CORRECTIONS.includes(press.type)) implyPresence(doc, newId, me(), press.at, wasGuest);
      return;
    }
    const { run, people, days } = meeting.getState();
    if (run.length === 0 || (checked.run === run && checked.people === people)) return;
    if (!agendaItems(days).some(({ id }) => changed.has(itemText(watched, id, 'minutes')))) return;
    checked = { run, people };
    implyPresence(doc, newId, me(), now(), wasGuest);
  };
  watched.on('afterTransaction', onTransaction);
  return () => watched.off('afterTransaction', onTransaction);
}
