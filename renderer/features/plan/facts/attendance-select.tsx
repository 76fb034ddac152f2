// Chooses whether a person attends, is a guest, or stays away with or without apologies.

import type { ReactNode } from 'react';
import { editPerson } from '../../../../shared/doc/commands/people.ts';
import type { Person, PersonKind } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { Select } from '../../../ui/controls/select.tsx';
import { usePlan } from '../plan-context.tsx';
import styles from './people.module.css';

/** `apologies` is absent with an apology. */
const KINDS: readonly (PersonKind | 'apologies')[] = ['attendee', 'guest', 'apologies', 'absent', 'named'];

export function attendanceName(kind: (typeof KINDS)[number]): string {
  return t(kind === 'apologies' ? 'plan.person.apologies' : `plan.person.kind.${kind}`);
}

function attendingAs(
  kind: (typeof KINDS)[number],
  { apology, remark }: Person,
): Pick<Person, 'kind' | 'apology' | 'remark'> {
  if (kind === 'apologies') return { kind: 'absent', apology: apology ?? '', remark };
  if (kind !== 'absent') return { kind, apology: apology || null, remark };
  // The reason outlasts the apology.
  return { kind, apology: null, remark: [remark, apology].filter(Boolean).join('; ') };
}

export function AttendanceSelect({ person }: { readonly person: Person }): ReactNode {
  const { doc, readOnly } = usePlan();
  return (
    <Select
      label={t('plan.person.attendance', { name: person.name })}
      hideLabel
      size="sm"
      items={KINDS.map((id) => ({ id, label: attendanceName(id) }))}
      value={person.kind === 'absent' && person.apology !== null ? 'apologies' : person.kind}
      isDisabled={readOnly}
      onChange={(kind) => editPerson(doc, person.id, attendingAs(kind, person))}
      className={styles.kind}
    />
  );
}
