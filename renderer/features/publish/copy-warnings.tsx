// What must be seen before a copy leaves the app, in Publish and in its Send dialog.

import type { ReactNode } from 'react';
import { hasClosedSession } from '../../../shared/domain/closed/closed-title.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { itemNumbers, numberBefore } from '../../../shared/domain/registers/registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { type FormatId, isRedacted } from '../../../shared/publish/export-formats.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { countConfidential, holdsConfidential } from '../../../shared/publish/without-confidential.ts';
import { hasLooseNumbers } from '../../session/library/exports/fix-numbers.ts';
import { useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { ConflictWarning } from './conflict-warning.tsx';
import { OldLines } from './old-lines.tsx';
import type { CopyOptions, Outgoing } from './outgoing.ts';
import styles from './publish-view.module.css';
import { unendedItem } from './record-items.ts';
import { SyncWarning } from './sync-warning.tsx';

export function CopyWarnings(props: {
  readonly outgoing: Outgoing;
  readonly format: FormatId;
  readonly options: CopyOptions;
  /** Without it, nothing is a link. */
  readonly itemPath?: (item: ItemId) => string;
}): ReactNode {
  const { outgoing, format, options, itemPath } = props;
  const { record } = outgoing;
  // A viewer cannot store the numbers that they hand on.
  const areNumbersLoose = useReadOnly() && outgoing.numbered.some(hasLooseNumbers);
  const confidential = isRedacted(format) ? countConfidential(record) > 0 : holdsConfidential(record);
  const hasLaterNotes =
    record.laterNotes !== undefined ||
    record.followUp?.tasks.some(({ id, notes }) =>
      format === 'json'
        ? notes.length > 0
        : record.followUp?.updates.some(({ task, field }) => task === id && field === 'note'),
    );
  const unended = unendedItem(record, options.what);
  return (
    <>
      <SyncWarning />
      {/* A draft has its conflicts in the list of questions. */}
      {options.version && <ConflictWarning record={record} {...(itemPath && { itemPath })} />}
      {isRedacted(format) ? (
        confidential &&
        (options.confidential ? (
          <Warning>{t('publish.send.confidential')}</Warning>
        ) : (
          <Strip boxed className={styles.warning}>
            {leftOutWords(record, options)}
          </Strip>
        ))
      ) : (
        <Warning>
          {t(hasClosedSession(record) ? 'publish.completeFileOpenPart' : 'publish.completeFile', {
            confidential,
          })}{' '}
          {format === 'quorum' && t('publish.completeBundle')} {hasLaterNotes && t('publish.laterNotes')}
        </Warning>
      )}
      {isRedacted(format) && <OldLines outgoing={outgoing} options={options} />}
      {unended !== null && (
        <Warning>
          {itemPath ? <a href={itemPath(unended)}>{t('publish.missing.end')}</a> : t('publish.missing.end')}
        </Warning>
      )}
      {areNumbersLoose && <Warning>{t('publish.numbersLoose')}</Warning>}
    </>
  );
}

/** Tells the sender which confidential items an export lacks. */
function leftOutWords(record: MeetingRecord, { days }: PublishOptions): string {
  const numbers = itemNumbers(record);
  const items = agendaItems(record.days.filter(({ id }) => days?.includes(id) ?? true))
    .filter(({ confidential }) => confidential)
    .map(({ id, title }) =>
      `${numberBefore(title, numbers.get(id) ?? '')} ${title || t('common.untitledItem')}`.trim(),
    );
  return items.length > 0
    ? t('publish.leftOut.items', { items: items.join(', ') })
    : t('publish.leftOut.parts');
}

function Warning({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <Strip tone="warn" boxed className={styles.warning}>
      {children}
    </Strip>
  );
}
