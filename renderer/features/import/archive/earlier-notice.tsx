import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useKeptMeetings } from '../../../session/library/use-meetings.ts';
import { Notice } from '../import-page.tsx';

/** A task cannot be linked to one that arose in a later meeting without changing those minutes (link-tasks.ts). */
export function EarlierNotice(props: {
  readonly series: string;
  readonly siblings?: readonly string[];
  readonly records: readonly MeetingRecord[];
}) {
  const last = useKeptMeetings()
    ?.all.filter(
      ({ id, series }) => (series !== '' && series === props.series) || props.siblings?.includes(id),
    )
    .flatMap(
      ({ deletedAt, actionCount, firstDay }) => (deletedAt === null && actionCount > 0 && firstDay) || [],
    )
    .sort()
    .at(-1);
  const isEarlier =
    last &&
    props.records.some(
      (one) => (one.days[0]?.date ?? last) < last && collectRegisters(one).actions.length > 0,
    );
  return isEarlier && <Notice>{t('import.earlierTasks')}</Notice>;
}
