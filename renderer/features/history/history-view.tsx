// History of a meeting: its versions on the left, what changed in one of them, or all of it as it read, on the right.
// Looking changes nothing.

import { Plus } from 'lucide-react';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { lastErasure } from '../../../shared/doc/erasures.ts';
import { readWriters } from '../../../shared/doc/writers.ts';
import { clocksOf } from '../../../shared/doc/written-since.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useLargeDeletions } from '../../session/meeting/text/use-large-deletions.ts';
import { useTimeFormat } from '../../session/meeting/use-time-format.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { DeletionStrip } from './deletion-strip.tsx';
import styles from './history-view.module.css';
import { NameDialog } from './name-dialog.tsx';
import { publishedVersions } from './published-versions.ts';
import { readSelection, writeSelection } from './selection.ts';
import { VersionList } from './version-list.tsx';
import { VersionPage } from './version-page.tsx';

/** How many deletions are listed above the versions. */
const OFFERS = { first: 2, more: 10 };

export interface HistoryViewProps {
  /** The meeting as it is now. */
  readonly record: MeetingRecord;
  /** What of its history is looked at (selection.ts). */
  readonly shown: string;
  readonly onShow: (shown: string) => void;
  readonly itemPath: (item: ItemId) => string;
  readonly onCopied: (copy: MeetingId) => void;
}

export function HistoryView({ record, shown, onShow, itemPath, onCopied }: HistoryViewProps) {
  const { doc, versions: history } = useOpenMeeting();
  const versions = useStore(history.list, ({ versions }) => versions);
  const [problem, setProblem] = useState('');
  const [isNaming, setNaming] = useState(false);
  const refresh = useCallback(() => {
    setProblem('');
    history.refresh().catch((error: unknown) => {
      setProblem(errorText(error));
    });
  }, [history]);
  useEffect(refresh, [refresh]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the record is new when the document changed
  const written = useMemo(() => ({ clocks: clocksOf(doc), writers: readWriters(doc) }), [doc, record]);
  const selection = readSelection(shown);
  const times = useTimeFormat();
  const deletions = useLargeDeletions()
    .toReversed()
    .sort((a, b) => Number(b.isLarge) - Number(a.isLarge));
  const [offered, setOffered] = useState(OFFERS.first);
  const erasure = lastErasure(doc);
  return (
    <div className={styles.view}>
      <nav aria-label={t('common.view.history')} className={styles.side}>
        <div className={styles.head}>
          <h1>{t('common.view.history')}</h1>
          <Button size="sm" icon={<Plus />} onPress={() => setNaming(true)}>
            {t('history.save.title')}
          </Button>
        </div>
        <div className={styles.scroll}>
          <div className={styles.deletions}>
            {deletions.slice(0, offered).map((deletion) => (
              <DeletionStrip key={deletion.id} deletion={deletion} />
            ))}
            {deletions.length > offered && (
              <Button size="sm" onPress={() => setOffered(offered + OFFERS.more)}>
                {t('history.deletion.more', { count: deletions.length - offered })}
              </Button>
            )}
          </div>
          {versions ? (
            <VersionList
              versions={versions}
              published={publishedVersions(record)}
              selected={selection.to}
              onSelect={(to) => onShow(writeSelection({ to, whole: selection.whole }))}
              {...written}
            />
          ) : (
            !problem && <p className={styles.words}>{t('history.loading')}</p>
          )}
          {problem && (
            <Empty
              title={t('history.loadFailed')}
              text={problem}
              action={<Button onPress={refresh}>{t('common.tryAgain')}</Button>}
            />
          )}
        </div>
        <p className={styles.foot}>
          {erasure &&
            `${t('history.erased', {
              name: written.writers.get(erasure.id.client)?.name || t('history.erasedBySomebody'),
              date: times.date(erasure.at, 'weekday'),
            })} `}
          {t('history.footnote')}
        </p>
      </nav>
      <main aria-label={t('history.version')} className={styles.main}>
        {versions && (
          <VersionPage
            versions={versions}
            selection={selection}
            record={record}
            onShow={onShow}
            itemPath={itemPath}
            onCopied={onCopied}
          />
        )}
      </main>
      {isNaming && <NameDialog onClose={() => setNaming(false)} />}
    </div>
  );
}
