// Which tasks are those of the person who sits here. Pure.

import type { PersonId } from '../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import type { Task } from '../../../shared/domain/registers/tasks.ts';
import { isTaskList } from './action-entry.ts';
import type { KnownPeople } from './known-people.ts';

export interface Self {
  readonly people: KnownPeople;
  /** Their key; `null` where no meeting knows them. */
  readonly me: string | null;
  /** Their id in a list that did not know them. */
  readonly ownId?: PersonId | undefined;
}

export function isPrivateList(of: MeetingRegister): boolean {
  return isTaskList(of) && !of.seriesId;
}

/** Whether they are among `ids`. Every task of the private list is theirs. */
export function isMine(
  { of }: Pick<Task, 'of'>,
  ids: readonly PersonId[],
  { people, me, ownId }: Self,
): boolean {
  return isPrivateList(of) || ids.some((id) => id === ownId || (me !== null && people.keyIn(of, id) === me));
}
