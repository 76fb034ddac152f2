// What the parts of a register need of the screen they are on: one meeting's, or the task report over all.

import { createContext, use } from 'react';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { KnownPeople } from '../../../shared/domain/people/known-people.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import type { TicketAddresses } from '../../../shared/domain/registers/tickets.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import type { ActionEntry } from './model/action-entry.ts';
import type { Edit } from './use-editing.ts';

/** Address of a line in the minutes. */
export type LineHref = (meeting: MeetingId, item: ItemId, line: string) => string;

export interface RegisterScreen {
  /** Several meetings are on it: rows say of which they are. */
  readonly isReport: boolean;
  /** The open meeting, where these are the tasks that it reviews. */
  readonly reviewing?: MeetingRegister | undefined;
  readonly today: CalendarDate;
  readonly people: KnownPeople;
  readonly readOnly: boolean;
  readonly edit: Edit;
  readonly lineHref: LineHref;
  readonly addressOf: TicketAddresses;
  /** Key of the person who sits here; `null` where no meeting knows one. */
  readonly me: string | null;
  readonly sayWho: (name: string) => void;
}

export const RegisterContext = createContext<RegisterScreen | null>(null);

/** For what shows an `entry`: a line whose task is tracked elsewhere is only read here. */
export function useRegister(entry?: ActionEntry): RegisterScreen {
  const screen = use(RegisterContext);
  if (!screen) throw new Error('useRegister outside of a register');
  return entry?.later ? { ...screen, readOnly: true } : screen;
}
