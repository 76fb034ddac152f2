// Which tasks are those of the person who sits here. Pure.

import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { KnownPeople } from '../../../../shared/domain/people/known-people.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import type { Task } from '../../../../shared/domain/registers/tasks.ts';
import { rosterOf } from '../../../../shared/domain/registers/tasks.ts';
import { isTaskList } from './action-entry.ts';

export interface Self {
  readonly people: KnownPeople;
  /** Their key; `null` where no meeting knows them. */
  readonly me: string | null;
  /** Their id in a list that did not know them. */
  readonly ownId?: PersonId | undefined;
  readonly ownName?: string | undefined;
}

export function isPrivateList(of: MeetingRegister): boolean {
  return isTaskList(of) && !of.seriesId;
}

/** Whether they are among `ids`. Every task of the private list is theirs. */
export function isMine(
  task: Pick<Task, 'of' | 'history'>,
  ids: readonly PersonId[],
  { people, me, ownId, ownName = '' }: Self,
): boolean {
  const isMe = (id: PersonId): boolean => {
    const of = rosterOf(task, id);
    return (
      id === ownId || id === people.idByFirstName(of, ownName) || (me !== null && people.keyIn(of, id) === me)
    );
  };
  return isPrivateList(task.of) || ids.some(isMe);
}
