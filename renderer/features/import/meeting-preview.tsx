import type { ReactNode } from 'react';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { countWords } from './count-words.ts';
import styles from './import-view.module.css';
import { RecordOutline } from './record-outline.tsx';

const LISTS = [
  ['import.attendees', 'attendee'],
  ['import.guests', 'guest'],
  ['import.absent', 'absent'],
] as const;

/** A meeting as it would be imported. `children` follow its counts. */
export function MeetingPreview(props: {
  readonly record: MeetingRecord;
  readonly isDated: boolean;
  readonly children?: ReactNode;
}) {
  const { record } = props;
  return (
    <>
      <h2>{record.meta.title || t('common.untitledMeeting')}</h2>
      <p className={styles.kept}>
        {countWords(record).join(', ')}. {props.children}
      </p>
      {LISTS.map(([label, kind]) => {
        const names = record.people
          .filter((person) => person.kind === kind)
          .map(({ name, remark }) => (remark ? `${name} (${remark})` : name));
        return (
          names.length > 0 && (
            <p key={kind} className={styles.kept}>
              <strong>{t(label)}</strong> {names.join(', ')}
            </p>
          )
        );
      })}
      <RecordOutline record={record} isDated={props.isDated && !record.days.some(({ undated }) => undated)} />
    </>
  );
}
