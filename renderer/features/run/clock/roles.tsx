// Who chairs and who takes the minutes. Both are handed over here, and everybody who looks on is told.

import { useEffect, useRef } from 'react';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import { distinctName } from '../../../../shared/domain/people/namesakes.ts';
import type { RunRole } from '../../../../shared/domain/run/run-event.ts';
import { ROLE_WORDS } from '../../../../shared/domain/run/runners.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { handOverWords } from '../controls/use-run-controls.ts';
import { useRoom } from '../people/room-context.tsx';
import { useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import styles from './clock.module.css';

export function Roles() {
  const { state, live } = useRun();
  const people = usePeople();
  if (!live || people.length === 0) return null;
  // Until it is handed over, the chair is with whoever moderates the block.
  const chair = state.chair ?? live.block.moderators[0] ?? null;
  const noteTaker =
    state.noteTaker ?? people.find(({ role }) => ROLE_WORDS['note-taker'].test(role.trim()))?.id ?? null;
  return (
    <section aria-label={t('run.roles')} className={styles.roles}>
      <Role part="chair" name={t('run.chair')} person={chair} />
      <Role part="note-taker" name={t('run.noteTaker')} person={noteTaker} />
    </section>
  );
}

function Role(props: { readonly part: RunRole; readonly name: string; readonly person: PersonId | null }) {
  const { part, name, person } = props;
  const { canControl, controls } = useRun();
  const { presences } = useRoom().attendance;
  const people = usePeople();
  const nameOf = (id: PersonId | null) => people.find((other) => other.id === id)?.name ?? '';
  useTold(part, nameOf(person));
  if (!canControl)
    return (
      person && (
        <>
          <span>{name}</span>
          <p className={styles.holder}>{nameOf(person)}</p>
        </>
      )
    );
  const able = people.filter(
    ({ id, kind, apology }) => id === person || presences.has(id) || (kind !== 'absent' && !apology),
  );
  return (
    <>
      <span aria-hidden>{name}</span>
      <Select
        label={name}
        hideLabel
        size="sm"
        items={able.map((each) => ({ id: each.id, label: distinctName(people, each) }))}
        value={person}
        placeholder={t('run.nobodyYet')}
        className={styles.role}
        onChange={(id) => id !== person && controls.handOver(part, id, nameOf(id))}
      />
    </>
  );
}

/** Says it when somebody else hands a role over; what one pressed oneself is said by its message. */
function useTold(role: RunRole, name: string): void {
  const last = useMeeting(({ run }) =>
    run.findLast((event) => event.type === 'hand-over' && event.role === role),
  );
  const { me } = useServices();
  const told = useRef(last?.id);
  useEffect(() => {
    if (told.current === last?.id) return;
    told.current = last?.id;
    if (last && last.by !== me.name && name) announce(`${handOverWords(role, name)}.`);
  }, [last, me.name, name, role]);
}
