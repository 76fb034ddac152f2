import { type ReactNode, useRef } from 'react';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { TimerEntry } from '../../../session/meeting/run/timer-history.ts';
import {
  entryKey,
  entryWords,
  readTimerHistory,
  useTakeBack,
} from '../../../session/meeting/run/timer-history.ts';
import { useRunnerValue } from '../../../session/meeting/run/use-runners.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import { useRun } from '../run-context.tsx';
import styles from './history-dialog.module.css';

/** Everybody's steps, newest first, each with its Undo. */
export function HistoryDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const open = useOpenMeeting();
  const { times, state, shown, show, canControl } = useRun();
  const entries = useRunnerValue(readTimerHistory);
  const takeBack = useTakeBack(useUndoToast(open.undo));
  const list = useRef<HTMLUListElement>(null);
  const undo = (entry: TimerEntry): void => {
    // The pressed button goes with its row.
    list.current?.closest<HTMLElement>('[role="dialog"]')?.focus();
    takeBack(entry);
    const { item } = deriveRun(open.meeting.getState().run);
    if (item && item !== state.item && item !== shown?.item.id) show(item);
  };
  return (
    <Dialog title={t('run.history.title')} onClose={onClose}>
      <p className={styles.hint}>{t(entries.length > 0 ? 'run.history.hint' : 'run.history.empty')}</p>
      <ul ref={list} className={styles.list}>
        {entries.toReversed().map((entry) => {
          const event = entryWords(open, entry);
          return (
            <li key={entryKey(entry)}>
              <span>
                {event}
                <small className={styles.hint}>{times.moment(entry.at)}</small>
              </span>
              <Button
                size="sm"
                isDisabled={!canControl}
                aria-label={t('run.history.undo', { event })}
                onPress={() => undo(entry)}
              >
                {t('common.undo')}
              </Button>
            </li>
          );
        })}
      </ul>
    </Dialog>
  );
}
