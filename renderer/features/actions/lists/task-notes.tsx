import { type ReactNode, useMemo } from 'react';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { Progress } from '../details/progress.tsx';
import type { ActionEntry } from '../model/action-entry.ts';
import { RegisterContext, useRegister } from '../register-context.ts';
import { useMe } from '../use-me.ts';

/** The progress notes of a row. Only a note needs to know who sits here, and matching the people of a long series is slow. */
export function TaskNotes({ entry }: { readonly entry: ActionEntry }): ReactNode {
  const screen = useRegister();
  const all = useRegisters();
  const { of } = entry;
  const people = useMemo(
    () => knowPeople([of, ...(all?.registers ?? []).filter((each) => each !== of), ...(all?.series ?? [])]),
    [of, all],
  );
  const { me } = useMe(people);
  return (
    <RegisterContext value={{ ...screen, people, me }}>
      <Progress key={entry.status} entry={entry} />
    </RegisterContext>
  );
}
