// Where action items of a meeting go on that a later one has taken over: for their lines in the minutes.

import { formatDateRange } from '../../../shared/domain/calendar/display.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { type ActionPlace, laterPlaces } from '../../../shared/domain/registers/later-places.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Library } from '../../storage/library.ts';
import { readRegisters } from '../library/read-registers.ts';

/** `null`: it is still one of this meeting. */
export type FindLater = (action: string) => Promise<{ readonly title: string; readonly href: string } | null>;

export function findLaterIn(library: Library, meeting: MeetingId): FindLater {
  /** The lines of a text ask all at once. */
  let reading: Promise<(action: string) => ActionPlace | null> | null = null;
  const read = async () => {
    const registers = await readRegisters(library);
    reading = null;
    const of = registers.find((register) => register.meeting === meeting);
    const laterOf = laterPlaces(registers);
    return (action: string) => {
      const line = of?.actions.find(({ id }) => id === action);
      return of && line ? laterOf({ of, line }) : null;
    };
  };
  return async (action) => {
    reading ??= read();
    const later = (await reading)(action);
    if (!later) return null;
    const { of, line } = later;
    return {
      title: `${of.title || t('common.untitledMeeting')}, ${formatDateRange(line.day, line.day)}`,
      href: `#/m/${of.meeting}/run/${line.item}/${line.id}`,
    };
  };
}
