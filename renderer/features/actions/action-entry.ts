// An action item as a row of a register, with the meeting it is of. Pure.

import type { PersonId } from '../../../shared/domain/ids.ts';
import { type ActionPlace, laterPlaces } from '../../../shared/domain/registers/later-places.ts';
import type { ActionLine, MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';

export interface ActionEntry extends ActionLine {
  /** Of all rows of all meetings. */
  readonly key: string;
  readonly of: MeetingRegister;
  /** Where it goes on, and is changed: a later meeting has taken it over. */
  readonly later?: ActionPlace;
}

const known = new WeakMap<MeetingRegister, readonly ActionEntry[]>();

/**
 * Each action item once: where it stands now. One that goes on in a meeting of `others` says so. A register that is still the
 * same gives the same entries: rows and searches keep what they made of them.
 */
export function actionEntries(
  registers: readonly MeetingRegister[],
  others: readonly MeetingRegister[] = [],
): readonly ActionEntry[] {
  const laterOf = laterPlaces([...registers, ...others]);
  return registers.flatMap((of) => {
    const entries =
      known.get(of) ?? of.actions.map((line) => ({ ...line, key: `${of.meeting}/${line.id}`, of }));
    known.set(of, entries);
    return entries.flatMap((entry) => {
      const later = laterOf({ of, line: entry });
      if (!later) return entry;
      return registers.includes(later.of) ? [] : { ...entry, later };
    });
  });
}

export function isOpen({ status }: Pick<ActionLine, 'status'>): boolean {
  return status === 'open' || status === 'in-progress';
}

export function isOverdue(entry: Pick<ActionLine, 'status' | 'due'>, today: CalendarDate): boolean {
  return isOpen(entry) && entry.due !== null && entry.due < today;
}

/** In the order given; who is no longer listed in the meeting is said to be so. */
export function namesOf({ of }: Pick<ActionEntry, 'of'>, ids: readonly PersonId[]): readonly string[] {
  return ids.map(
    (id) => of.people.find((person) => person.id === id)?.name ?? t('actions.formerParticipant'),
  );
}

/** "2.3 Search index trial" */
export function itemWords({ itemNumber, itemTitle }: Pick<ActionLine, 'itemNumber' | 'itemTitle'>): string {
  return `${itemNumber} ${itemTitle || t('common.untitledItem')}`.trim();
}

export function meetingTitle({ title }: Pick<MeetingRegister, 'title'>): string {
  return title || t('common.untitledMeeting');
}
