import { ChevronDown, ChevronRight, Trash2 } from 'lucide-react';
import { memo, useId, useState } from 'react';
import {
  editPerson,
  isNamedInTexts,
  removePerson,
  setGuestOf,
} from '../../../../shared/doc/commands/people.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { IconButton } from '../../../ui/controls/button.tsx';
import { ComboBox } from '../../../ui/controls/combo-box.tsx';
import { cx } from '../../../ui/cx.ts';
import { Avatar } from '../../../ui/display/avatar.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { InlineText } from '../../../ui/editing/inline-text.tsx';
import { usePlan } from '../plan-context.tsx';
import { AttendanceSelect } from './attendance-select.tsx';
import styles from './people.module.css';
import { PersonIdentity } from './person-identity.tsx';
import { ZonePicker } from './zone-picker.tsx';

/** One person: name and kind in sight, the rest unfolded. */
export const PersonRow = memo(function PersonRow(props: {
  readonly person: Person;
  /** What they had of the days so far: "not Wed"; '' while attendance was not taken. */
  readonly attended: string;
  /** What tells them from a namesake. */
  readonly hint: string;
  readonly isMe: boolean;
}) {
  const { person } = props;
  const { doc, readOnly, undoable } = usePlan();
  const { now } = useServices();
  const [isOpen, setOpen] = useState(false);
  const detailsId = useId();
  const about = [
    ...new Set([
      person.shortName,
      props.hint,
      person.role,
      person.organisation,
      person.remark,
      props.attended,
    ]),
  ]
    .filter(Boolean)
    .join(', ');
  return (
    <li className={styles.person}>
      <div className={styles.line}>
        <IconButton
          size="sm"
          label={
            isOpen
              ? t('plan.person.collapse', { name: person.name })
              : t('plan.person.expand', { name: person.name })
          }
          hideTooltip
          icon={isOpen ? <ChevronDown size={14} /> : <ChevronRight size={14} />}
          aria-expanded={isOpen}
          aria-controls={detailsId}
          onPress={() => setOpen(!isOpen)}
        />
        <Avatar name={person.name} size="sm" />
        <span className={styles.who}>
          <InlineText
            label={t('common.name')}
            value={person.name}
            onCommit={(name) => name !== '' && editPerson(doc, person.id, { name })}
            readOnly={readOnly}
          />
          {props.isMe && <Chip tone="accent">{t('common.you')}</Chip>}
          {about !== '' && <span className={styles.about}>{about}</span>}
          {person.apology !== null && (
            <span className={styles.about}>
              {person.kind !== 'absent' && <Chip>{t('plan.person.apologies')}</Chip>} {person.apology}
            </span>
          )}
        </span>
        <AttendanceSelect person={person} />
        {!readOnly && (
          <IconButton
            size="sm"
            label={t('common.removeNamed', { name: person.name })}
            icon={<Trash2 size={14} />}
            onPress={() =>
              undoable(
                t(isNamedInTexts(doc, person.id) ? 'plan.person.stays' : 'plan.removed', {
                  name: person.name,
                }),
                () => removePerson(doc, person.id),
              )
            }
          />
        )}
      </div>
      {isOpen && (
        <div id={detailsId} className={styles.details}>
          <Detail
            person={person}
            field="role"
            label={t('plan.person.role')}
            placeholder={t('plan.person.roleExample')}
          />
          <Detail
            person={person}
            field="organisation"
            label={t('plan.person.organisation')}
            placeholder={t('plan.person.none')}
          />
          <Detail
            person={person}
            field="shortName"
            label={t('common.shortName')}
            placeholder={t('plan.person.shortNameExample')}
          />
          <Detail
            person={person}
            field="email"
            label={t('plan.person.email')}
            placeholder={t('plan.person.none')}
          />
          <Detail
            person={person}
            field="remark"
            label={t('plan.note')}
            placeholder={t('plan.person.noteExample')}
          />
          <div className={styles.detail}>
            <span className={styles.label}>{t('plan.person.apologies')}</span>
            <InlineText
              label={t('plan.person.absenceReason')}
              value={person.apology ?? ''}
              onCommit={(reason) =>
                editPerson(doc, person.id, {
                  apology: reason === '' && person.kind !== 'absent' ? null : reason,
                })
              }
              placeholder={person.apology === '' ? t('plan.person.noReason') : t('plan.person.none')}
              readOnly={readOnly}
            />
          </div>
          <div className={styles.detail}>
            <span className={styles.label}>{t('plan.zone.label')}</span>
            <ZonePicker
              label={t('plan.person.zone', { name: person.name })}
              none={t('plan.zone.none')}
              description={t('plan.person.zoneHint')}
              zone={person.timeZone}
              at={now()}
              onZone={(timeZone) => editPerson(doc, person.id, { timeZone })}
              readOnly={readOnly}
            />
          </div>
          <GuestOf person={person} />
          {!readOnly && <PersonIdentity person={person} />}
        </div>
      )}
    </li>
  );
});

function Detail(props: {
  readonly person: Person;
  readonly field: 'shortName' | 'role' | 'organisation' | 'email' | 'remark';
  readonly label: string;
  readonly placeholder: string;
}) {
  const { person, field, label } = props;
  const { doc, readOnly } = usePlan();
  return (
    <div className={styles.detail}>
      <span className={styles.label}>{label}</span>
      <InlineText
        label={label}
        value={person[field] ?? ''}
        onCommit={(text) => editPerson(doc, person.id, { [field]: text })}
        placeholder={props.placeholder}
        readOnly={readOnly}
      />
    </div>
  );
}

/** The items somebody comes for; choosing one more makes the person a guest. */
function GuestOf({ person }: { readonly person: Person }) {
  const { doc, readOnly } = usePlan();
  const items = useMeeting((meeting) =>
    meeting.days.flatMap((day) => day.blocks.flatMap((block) => block.items)),
  );
  const chosen = items.filter(({ id }) => person.guestOf.includes(id));
  const others = items.filter(({ id, kind }) => !person.guestOf.includes(id) && kind !== 'break');
  const [round, setRound] = useState(0);
  const add = (id: ItemId | null) => {
    if (!id) return;
    setGuestOf(doc, person.id, [...person.guestOf, id]);
    setRound(round + 1);
  };
  return (
    <div className={cx(styles.detail, styles.wide)}>
      <span className={styles.label}>{t('plan.person.guestFor')}</span>
      <span className={styles.guestOf}>
        {chosen.map(({ id, title }) => (
          <Chip key={id}>
            {title}
            {!readOnly && (
              <button
                type="button"
                className={styles.drop}
                aria-label={t('plan.person.removeGuest', { title })}
                onClick={() =>
                  setGuestOf(
                    doc,
                    person.id,
                    person.guestOf.filter((other) => other !== id),
                  )
                }
              >
                ×
              </button>
            )}
          </Chip>
        ))}
        {!readOnly && (
          <ComboBox
            key={round}
            label={t('plan.person.addGuest', { name: person.name })}
            hideLabel
            items={others.map(({ id, title }) => ({ id, label: title || t('common.untitledItem') }))}
            value={null}
            onChange={add}
            placeholder={t('plan.entry.addItem')}
          />
        )}
      </span>
    </div>
  );
}
