// Whether the minutes are a draft, a version that people can refer to, or were changed since; and the step to the next
// version, which is asked for once: everybody who has the meeting sees it.

import { useMemo, useState } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { thaw } from '../../../shared/domain/versions/frozen.ts';
import { hasOtherApprovals } from '../../../shared/domain/versions/said.ts';
import { nextVersion } from '../../../shared/domain/versions/versions.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished, type Published } from '../../../shared/publish/published.ts';
import { useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../session/meeting/use-time-format.ts';
import { Button } from '../../ui/controls/button.tsx';
import { DoubtList } from '../../ui/display/doubt-list.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { rich } from '../../ui/rich-message.ts';
import { useSubmit } from '../../ui/use-submit.ts';
import { ApprovalState } from './approval/approval-state.tsx';
import { byline } from './byline.ts';
import styles from './publish-view.module.css';
import { QuestionList } from './questions/question-list.tsx';
import { SyncWarning } from './sync-warning.tsx';
import { useDoubts } from './use-doubts.ts';
import { isUnpublished, usePublish } from './use-publish.ts';
import { WithdrawVersion } from './withdraw-version.tsx';

export function MinutesState(props: {
  readonly series: Series | null;
  readonly record: MeetingRecord;
  /** Of the minutes. The next version keeps them. */
  readonly options: PublishOptions;
  /** A closed session has no History. */
  readonly changesHref?: (version: string) => string;
  readonly itemPath: (item: ItemId) => string;
}) {
  const { record } = props;
  const readOnly = useReadOnly();
  const times = useTimeFormat();
  const [asks, setAsks] = useState(false);
  const published = latestPublished(record);
  const next = nextVersion(record);
  const isStored = published?.publication.frozen !== undefined;
  const version = published && thaw(published.publication)?.record;
  return (
    <Strip tone={toneOf(published)} boxed className={styles.state}>
      {published ? (
        <>
          <b>
            {t(published.isAmended ? 'publish.changedSince' : 'publish.version', {
              version: published.name,
            })}
          </b>
          <div className={styles.hint}>{byline(published.publication, times)}</div>
          {!isStored && (
            <div className={styles.hint}>{t('publish.notStored', { version: published.name })}</div>
          )}
          {!isStored && !published.isAmended && (
            <div className={styles.hint}>{t('publish.notCheckable')}</div>
          )}
          {version && hasOtherApprovals(record, version) && (
            <div className={styles.hint}>{t('publish.approval.earlierChanged')}</div>
          )}
          {published.isAmended && isStored && props.changesHref && (
            <a href={props.changesHref(published.name)}>{t('publish.whatChanged')}</a>
          )}
        </>
      ) : (
        <>
          <b>{t('publish.draft')}</b>
          <div className={styles.hint}>{t('publish.draftHint')}</div>
        </>
      )}
      {!readOnly && isUnpublished(published) && (
        <Button size="sm" onPress={() => setAsks(true)}>
          {t('publish.publishVersion', { version: next })}
        </Button>
      )}
      {published && <ApprovalState published={published} record={record} />}
      {!readOnly && published && !published.publication.approval && <WithdrawVersion published={published} />}
      {asks && <PublishDialog {...props} version={next} onClose={() => setAsks(false)} />}
    </Strip>
  );
}

function toneOf(published: Published | null): 'neutral' | 'ok' | 'warn' {
  if (published?.isAmended) return 'warn';
  return published?.publication.frozen === undefined ? 'neutral' : 'ok';
}

function PublishDialog(props: {
  readonly series: Series | null;
  readonly record: MeetingRecord;
  readonly options: PublishOptions;
  readonly version: number;
  readonly itemPath: (item: ItemId) => string;
  readonly onClose: () => void;
}) {
  const { record, series, options, version, onClose } = props;
  // A version is of all days, and is mostly sent without its confidential items. A closed session has no others.
  const copies = useMemo(
    () => [
      {
        outgoing: { record, series },
        options: { ...options, days: null, confidential: record.meta.kind === 'closed' },
      },
    ],
    [record, series, options],
  );
  const doubts = useDoubts(copies);
  const { busy, problem, submit } = useSubmit();
  const store = usePublish(props.series, props.options);
  const publish = (): Promise<void> => store().then(() => onClose());
  return (
    <Dialog
      title={t('publish.confirm.title', { version })}
      role="alertdialog"
      size="md"
      onClose={onClose}
      action={{
        label: t('publish.confirm.button'),
        autoFocus: true,
        onPress: () => busy || (doubts.mayLeave() && submit(publish)),
      }}
    >
      <div className={styles.meaning}>
        {problem && (
          <Strip tone="warn" role="alert" boxed>
            {problem}
          </Strip>
        )}
        <DoubtList {...doubts.list} />
        <SyncWarning />
        <QuestionList
          record={record}
          scope={{ what: 'minutes', confidential: props.options.confidential, isVersion: true }}
          itemPath={props.itemPath}
        />
        <p>
          {rich(props.options.partOf ? 'closed.publish.effect' : 'publish.confirm.effect', {
            version,
            b: (text) => <b>{text}</b>,
          })}
        </p>
        <p>{t('publish.confirm.laterEdits')}</p>
      </div>
    </Dialog>
  );
}
