// Gets the typesetter ready in a pause in typing. During a meeting's last item only its engine starts, which takes nothing from
// the page's thread. The minutes are typeset after the meeting ends, or after an ended, unpublished one is opened.

import { useEffect, useEffectEvent, useState } from 'react';
import { debounce } from '../../../shared/base/debounce.ts';
import { type Dispose, whenSettled } from '../../../shared/base/disposer.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { startTypesetter } from '../../features/publish/worker/run-in-worker.ts';
import { mayLoadPdfTools } from '../../platform/offline/keep-pdf-tools.ts';
import { isServed } from '../../platform/offline/this-build.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { hasMinutesToPublish, isPublisher, willSoonPublish } from '../../session/meeting/run/publisher.ts';
import { useServices } from '../../session/services.tsx';
import { listen } from '../../stores/listen.ts';
import { pdfToolsStore } from '../offline/offline-store.ts';
import type { MeetingView } from '../routes/paths.ts';

const PAUSE_MS = 1_000;

/** On a slow or metered connection, the typesetter is downloaded only on request. */
const mayStartUnasked = (): boolean => ['unknown', 'cached'].includes(pdfToolsStore.getState());
const isOnDevice = (): boolean => !isServed() || pdfToolsStore.getState() === 'cached';

/**
 * Starts the typesetter during the first render. An effect would be too late: a worker starts only between the page's tasks,
 * and would wait behind all those that prepare the PDF.
 */
export function useTypesetter(): void {
  useState(() => mayStartUnasked() && startTypesetter());
}

export function usePublishAhead(view: MeetingView): void {
  const open = useOpenMeeting();
  const services = useServices();
  const warmUp = useEffectEvent((): void => {
    if (view === 'publish' || !mayStartUnasked()) return;
    import('../../features/publish/warm-up.ts')
      .then(({ warmUpPublish }) => warmUpPublish(open, services))
      .catch(console.warn);
  });
  const isMine = useEffectEvent((): boolean => isPublisher(open, services));
  const isDue = useEffectEvent((): boolean => hasMinutesToPublish(open, services));
  const isNearEnd = useEffectEvent((): boolean => isOnDevice() && willSoonPublish(open, services));
  useEffect(() => {
    const isDueOnOpening = isDue();
    let stopWaiting: Dispose | undefined;
    const inPause = debounce(() => {
      if (deriveRun(open.meeting.getState().run).phase !== 'ended') return startTypesetter();
      if (!isDueOnOpening) return warmUp();
      // Just after opening, it is not yet known whether the connection allows the download.
      stopWaiting?.();
      stopWaiting = whenSettled(mayLoadPdfTools(), (mayLoad) => mayLoad && warmUp(), console.warn);
    }, PAUSE_MS);
    if (isDueOnOpening || isNearEnd()) inPause();
    const stopWatching = pdfToolsStore.subscribe(() => isNearEnd() && inPause());
    const postpone = (): void => void (inPause.isPending() && inPause());
    const unsubscribe = open.meeting.subscribe(({ run }, before) => {
      if (run === before.run) return;
      if (isNearEnd()) inPause();
      else if (deriveRun(run).phase !== 'ended') inPause.cancel();
      else if (deriveRun(before.run).item !== null && isMine()) inPause();
    });
    const stopListening = listen(window, { keydown: postpone, beforeinput: postpone }, { capture: true });
    open.doc.on('update', postpone);
    return () => {
      stopWaiting?.();
      stopWatching();
      unsubscribe();
      stopListening();
      open.doc.off('update', postpone);
      inPause.cancel();
    };
  }, [open]);
}
