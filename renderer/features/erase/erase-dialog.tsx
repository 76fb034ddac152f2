import { type ReactNode, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { exportedReview } from '../../../shared/domain/follow-up/exported.ts';
import { notesOnDeleted } from '../../../shared/domain/follow-up/notes.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { passagesOnlyInVersions } from '../../../shared/domain/versions/frozen.ts';
import type { Passage } from '../../../shared/domain/versions/passages.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { documentsOf } from '../../session/access/series-sharing.ts';
import { useKeptMeetings } from '../../session/library/use-meetings.ts';
import { useRegisters } from '../../session/library/use-registers.ts';
import { useThreads } from '../../session/meeting/comments/use-threads.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { describeDeletion, useLargeDeletions } from '../../session/meeting/text/use-large-deletions.ts';
import { useReview } from '../../session/meeting/use-review.ts';
import { useServices } from '../../session/services.tsx';
import { Checkbox } from '../../ui/controls/checkbox.tsx';
import { ConfirmDialog, type ConfirmDialogProps } from '../../ui/overlays/confirm-dialog.tsx';
import { eraseMeeting, eraseStored } from './erase-meeting.ts';
import { OldDatabase, useErasedToast } from './old-database.tsx';
import styles from './published-passages.module.css';

export function EraseDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const services = useServices();
  const { id, doc, versions, sync, access } = useOpenMeeting();
  const sayErased = useErasedToast();
  const isShared = useStore(sync.room, ({ room }) => room !== null);
  const mayEdit = useStore(access, ({ kind }) => kind === 'edit');
  const all = useKeptMeetings()?.all ?? [];
  const { seriesId, series: name } = all.find((each) => each.id === id) ?? {};
  const series = documentsOf(all, seriesId);
  const deleted = all.filter((each) => seriesId && each.seriesId === seriesId && each.deletedAt !== null);
  const others = series.filter((each) => each.id !== id);
  const [inSeries, setInSeries] = useState(false);
  const [record] = useState(() => readRecord(doc));
  const review = useReview();
  const passages = useMemo(() => {
    // What the review takes from its series is not deleted, although this document lacks it.
    const item = review?.own.reviewItem;
    const reviewed = item && {
      review: { item, ...exportedReview(review, review.own, review.series), missing: 0 },
    };
    return passagesOnlyInVersions({
      ...record,
      ...reviewed,
      meta: { ...record.meta, series: name ?? record.meta.series },
    });
  }, [record, name, review]);
  const threads = useThreads(({ isItemDeleted }) => isItemDeleted).length;
  const registers = useRegisters()?.registers;
  const noted = useMemo(
    () => notesOnDeleted(readRegister(id, doc, record), registers ?? []),
    [id, doc, record, registers],
  );
  const keepers = others.filter((each) => noted.has(each.id));
  const deletions = useLargeDeletions().filter(({ isLarge }) => isLarge);
  const [ticked, setTicked] = useState<readonly string[]>([]);

  const run: ConfirmDialogProps['run'] = async (onProgress) => {
    const how = { series: name ?? '', passages: [] };
    const isWhole = eraseMeeting(services, doc, { ...how, passages: ticked, tasks: noted.get(id) });
    await versions.erased();
    const left: string[] = [];
    for (const [done, other] of (inSeries ? others : []).entries()) {
      onProgress({ done, total: others.length });
      if (!(await eraseStored(services, other.id, { ...how, tasks: noted.get(other.id) })))
        left.push(titleOf(other));
    }
    if (!isWhole) throw new Error(t('history.erase.partly'));
    if (left.length > 0) throw new Error(t('history.erase.left', { titles: formatList(left) }));
    await sayErased();
    onClose();
  };

  return (
    <ConfirmDialog
      title={t('history.erase.title')}
      act={t('history.erase.confirm')}
      run={run}
      describeProgress={({ done, total }) => t('history.erase.progress', { done, total })}
      isDisabled={!mayEdit}
      isDestructive
      onClose={onClose}
    >
      <p>{t('history.erase.effect')}</p>
      <ul>
        {deletions.map((deletion) => (
          <li key={deletion.id}>{t('history.erase.restorable', { deletion: describeDeletion(deletion) })}</li>
        ))}
        {threads > 0 && <li>{t('comments.erased', { count: threads })}</li>}
        {isShared && <li>{t('history.erase.devices')}</li>}
        {isShared && <li>{t('history.erase.server')}</li>}
        <li>{t('history.erase.copies')}</li>
      </ul>
      <OldDatabase />
      <p>{t('history.erase.advice')}</p>
      <PublishedPassages passages={passages} ticked={ticked} onChange={setTicked} />
      {keepers.length > 0 && (
        <p>{t('history.erase.notesElsewhere', { titles: formatList(keepers.map(titleOf)) })}</p>
      )}
      {others.length + deleted.length > 0 && (
        <Checkbox label={t('history.erase.series')} checked={inSeries} onChange={setInSeries} />
      )}
      {inSeries && <p>{t('history.erase.seriesPublished')}</p>}
      {inSeries && deleted.length > 0 && <p>{t('history.erase.seriesDeleted', { count: deleted.length })}</p>}
    </ConfirmDialog>
  );
}

function titleOf({ kind, title, firstDay }: Pick<MeetingRegister, 'kind' | 'title' | 'firstDay'>): string {
  return kind === 'tasks' ? t('history.erase.list') : [title, firstDay].filter(Boolean).join(', ');
}

/** Erases in a series' list of action items, which also has the notes from between its meetings. */
export function EraseListDialog({
  series,
  onClose,
}: {
  readonly series: MeetingId;
  readonly onClose: () => void;
}): ReactNode {
  const services = useServices();
  const sayErased = useErasedToast();
  const registers = useRegisters()?.registers.filter(({ seriesId }) => seriesId === series);
  const lists = registers?.filter(({ kind }) => kind === 'tasks') ?? [];
  const noted = new Map(lists.flatMap((list) => [...notesOnDeleted(list, registers ?? [])]));
  const keepers = registers?.filter(({ meeting, kind }) => !kind && noted.has(meeting)) ?? [];
  const [inKeepers, setInKeepers] = useState(false);
  const run = async (): Promise<void> => {
    const left: string[] = [];
    for (const of of [...lists, ...(inKeepers ? keepers : [])])
      if (
        !(await eraseStored(services, of.meeting, {
          series: of.series,
          passages: [],
          tasks: noted.get(of.meeting),
        }))
      )
        left.push(titleOf(of));
    if (left.length > 0) throw new Error(t('history.erase.left', { titles: formatList(left) }));
    await sayErased();
    onClose();
  };
  return (
    <ConfirmDialog
      title={t('history.erase.title')}
      act={t('history.erase.confirm')}
      run={run}
      isDisabled={!registers}
      isDestructive
      onClose={onClose}
    >
      <p>{t('history.erase.listEffect')}</p>
      <ul>
        <li>{t('history.erase.server')}</li>
        <li>{t('history.erase.copies')}</li>
        <li>{t('history.erase.seriesPublished')}</li>
      </ul>
      <OldDatabase />
      {keepers.length > 0 && (
        <>
          <p>{t('history.erase.notesElsewhere', { titles: formatList(keepers.map(titleOf)) })}</p>
          <Checkbox label={t('history.erase.inThose')} checked={inKeepers} onChange={setInKeepers} />
        </>
      )}
    </ConfirmDialog>
  );
}

/** Published versions are the record, so they lose only what the user ticks. */
function PublishedPassages(props: {
  readonly passages: readonly Passage[];
  readonly ticked: readonly string[];
  readonly onChange: (ticked: readonly string[]) => void;
}): ReactNode {
  const { passages, ticked, onChange } = props;
  return (
    passages.length > 0 && (
      <fieldset className={styles.passages}>
        <legend>{t('history.erase.published')}</legend>
        <div translate="no">
          {passages.map(({ words, picture }) => (
            <Checkbox
              key={words}
              label={picture || words}
              checked={ticked.includes(words)}
              onChange={(on) => onChange(on ? [...ticked, words] : ticked.filter((each) => each !== words))}
            />
          ))}
        </div>
      </fieldset>
    )
  );
}
