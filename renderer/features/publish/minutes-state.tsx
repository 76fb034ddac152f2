// Whether the minutes are a draft, a version that people can refer to, or were changed since; and the step to the next
// version, which is asked for once: everybody who has the meeting sees it.

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { publishMinutes } from '../../../shared/doc/commands/publish.ts';
import { formatClock, formatDate } from '../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingRecord, Publication } from '../../../shared/domain/meeting.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { latestPublished, type Published, publicationOf } from '../../../shared/publish/published.ts';
import { useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { publishedName } from '../../session/meeting/versions.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';
import { rich } from '../../ui/rich-message.ts';
import { ConflictWarning } from './conflict-warning.tsx';
import { useHandOut } from './outgoing.ts';
import styles from './publish-view.module.css';

export function MinutesState(props: {
  readonly series: Series | null;
  readonly record: MeetingRecord;
  readonly changesHref: (version: string) => string;
}) {
  const { record } = props;
  const kept = useKeptVersions();
  const readOnly = useReadOnly();
  const { ownZone } = useServices();
  const [asks, setAsks] = useState(false);
  const published = latestPublished(record);
  const next = (published?.version ?? 0) + 1;
  const before = published && kept.get(publishedName(published.version));
  return (
    <Strip tone={toneOf(published)} boxed className={styles.state}>
      {published ? (
        <>
          <b>
            {t(published.isAmended ? 'publish.changedSince' : 'publish.version', {
              version: published.version,
            })}
          </b>
          <div className={styles.hint}>{byline(published.publication, record.meta.timeZone ?? ownZone)}</div>
          {published.isAmended && before && (
            <a href={props.changesHref(before)}>{t('publish.whatChanged')}</a>
          )}
        </>
      ) : (
        <>
          <b>{t('publish.draft')}</b>
          <div className={styles.hint}>{t('publish.draftHint')}</div>
        </>
      )}
      {!readOnly && (published === null || published.isAmended) && (
        <Button size="sm" onPress={() => setAsks(true)}>
          {t('publish.publishVersion', { version: next })}
        </Button>
      )}
      {asks && (
        <PublishDialog record={record} series={props.series} version={next} onClose={() => setAsks(false)} />
      )}
    </Strip>
  );
}

/** Ids of the published versions that history has on this computer, by name. */
function useKeptVersions(): ReadonlyMap<string, string> {
  const { versions } = useOpenMeeting();
  useEffect(() => {
    versions.refresh().catch(console.warn);
  }, [versions]);
  const list = useStore(versions.list, ({ versions }) => versions);
  return new Map((list ?? []).flatMap(({ id, why, name }) => (why === 'published' ? [[name, id]] : [])));
}

function byline({ at, by }: Publication, zone: TimeZone): string {
  const { date, minutes } = wallTime(at, zone);
  return t(by ? 'publish.publishedBy' : 'publish.publishedOn', {
    name: by,
    date: formatDate(date, 'long'),
    time: formatClock(minutes),
  });
}

function toneOf(published: Published | null): 'neutral' | 'ok' | 'warn' {
  if (published === null) return 'neutral';
  return published.isAmended ? 'warn' : 'ok';
}

function PublishDialog(props: {
  readonly series: Series | null;
  readonly record: MeetingRecord;
  readonly version: number;
  readonly onClose: () => void;
}) {
  const { record, version, onClose } = props;
  const { doc, undo } = useOpenMeeting();
  const { newId, now, me } = useServices();
  const showUndo = useUndoToast(undo);
  const handOut = useHandOut();
  const publish = () => {
    const { stored } = handOut(props.series);
    publishMinutes(doc, newId, { at: now(), by: me.name, ...publicationOf(stored) });
    showUndo(t('publish.published', { version }), { tone: 'ok' });
    onClose();
  };
  return (
    <Dialog
      title={t('publish.confirm.title', { version })}
      role="alertdialog"
      size="sm"
      onClose={onClose}
      footer={
        <>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button variant="primary" autoFocus onPress={publish}>
            {t('publish.confirm.button')}
          </Button>
        </>
      }
    >
      <div className={styles.meaning}>
        <ConflictWarning record={record} />
        <p>{rich('publish.confirm.effect', { version, b: (text) => <b>{text}</b> })}</p>
        <p>{t('publish.confirm.laterEdits')}</p>
      </div>
    </Dialog>
  );
}
