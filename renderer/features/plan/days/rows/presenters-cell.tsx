import { memo } from 'react';
import { setPresenters } from '../../../../../shared/doc/commands/people.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { narrowName } from '../../../../../shared/domain/people/person-search.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { PeopleField } from '../../people-picker.tsx';
import { usePlan, usePlanPeople } from '../../plan-context.tsx';
import styles from '../day-table.module.css';

/** "Wanda Ferro"; several are shortened, guests are named as such, a remark stands behind. */
export const PresentersCell = memo(function PresentersCell(props: {
  readonly item: AgendaItem;
  readonly name: string;
}) {
  const { item, name } = props;
  const { doc, readOnly } = usePlan();
  const { byId } = usePlanPeople();
  const people = item.presenters.flatMap((id) => byId.get(id) ?? []);
  const names = people.map((person) => {
    const short = people.length > 1 ? narrowName(person.name) : person.name;
    return person.kind === 'guest' ? t('plan.item.guest', { name: short }) : short;
  });
  const note = item.presenterNote && <span className={styles.note}>{item.presenterNote}</span>;
  const listed = names.join(', ');
  const shown = (
    <>
      {listed}
      {listed !== '' && note && ', '}
      {note}
    </>
  );
  const takesPeople = item.kind === 'topic' || item.kind === 'round';
  if (readOnly || (!takesPeople && listed === '')) {
    return <span className={styles.names}>{shown}</span>;
  }
  return (
    <PeopleField
      cell="who"
      label={t('plan.item.presenters', { name })}
      value={item.presenters}
      onChange={(presenters) => setPresenters(doc, item.id, presenters)}
      newKind="attendee"
      empty={t('plan.item.addPresenter')}
      className={listed === '' && !note ? styles.addWho : styles.names}
      shown={listed === '' && !note ? undefined : <span>{shown}</span>}
      shownText={[listed, item.presenterNote].filter(Boolean).join(', ')}
    />
  );
});
