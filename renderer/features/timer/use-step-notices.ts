// Tells whoever has worked the timer what others do to it, with a way to undo that.

import { useEffect } from 'react';
import { readRunSteps, readTakeOvers, takeOversOf } from '../../../shared/doc/runners.ts';
import { hasEffect } from '../../../shared/domain/run/run-steps.ts';
import { MINUTE } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import {
  entryKey,
  entryWords,
  readTimerHistory,
  useTakeBack,
} from '../../session/meeting/run/timer-history.ts';
import { readRunners, watchRunners } from '../../session/meeting/run/use-runners.ts';
import { useServices } from '../../session/services.tsx';
import { announce } from '../../ui/overlays/live-region.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';
import { stepNotice } from './step-notice.ts';

/** What is older arrives with a first copy or after a time offline, and is news only if it changes a known run. */
const RECENT = 2 * MINUTE;

export function useStepNotices(): void {
  const open = useOpenMeeting();
  const services = useServices();
  const { show, drop } = useToasts();
  const takeBack = useTakeBack(useUndoToast(open.undo));
  useEffect(() => {
    const read = () => ({
      entries: [...readRunSteps(open.doc), ...readTakeOvers(open.doc)],
      hasTakenOver: takeOversOf(open.doc).has(services.me.user),
      runs: readRunners(open, services).includesMe && open.access.getState().kind === 'edit',
    });
    let last = read();
    const stop = watchRunners(open, () => {
      const before = last;
      last = read();
      if (before.hasTakenOver && !last.hasTakenOver && !last.runs) {
        drop('timer-step');
        show({ text: t('run.takeOver.lost'), subject: 'take-over' });
        return;
      }
      const known = new Set(before.entries.map(entryKey));
      if (last.entries.every((entry) => known.has(entryKey(entry)))) return;
      // The step itself may have taken the controls away, as an attendee's start does from the host.
      const runs = before.runs || last.runs;
      const log = last.entries.flatMap((entry) => ('presses' in entry ? entry.presses : []));
      for (const entry of readTimerHistory(open)) {
        if (known.has(entryKey(entry))) continue;
        const isStep = 'presses' in entry;
        const isNews =
          open.sync.clock.now() - entry.at < RECENT || (known.size > 0 && (!isStep || hasEffect(log, entry)));
        // An earlier step's Undo must not be mistaken for that of this one.
        if (isStep && isNews) drop('timer-step');
        if (!isNews) continue;
        const { isShown, isSpoken } = stepNotice(entry, last.entries, services.me, runs);
        const [text, subject] = [entryWords(open, entry), isStep ? 'timer-step' : 'take-over'];
        if (isShown) show({ text, subject, isSilent: !isSpoken, undo: () => takeBack(entry) });
        else if (isSpoken) announce(text);
      }
    });
    return () => {
      stop();
      drop('timer-step');
      drop('take-over');
    };
  }, [open, services, show, drop, takeBack]);
}
