import { type RefObject, useEffect, useMemo, useState } from 'react';
import { debounce } from '../../../../shared/base/debounce.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { seriesWhenRead, useRegisters } from '../../../session/library/use-registers.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { todayIn } from '../../../session/series/series-services.ts';
import { useServices } from '../../../session/services.tsx';
import { outgoingOf } from '../outgoing.ts';

const PAUSE_MS = 600;

/**
 * The open meeting as Publish would have it, or `null` while its series is being read. Reading takes long, so that is done in
 * a pause, and only while `box` is on screen.
 */
export function useRecordInSight(box: RefObject<HTMLElement | null>): MeetingRecord | null {
  const [open, services, all] = [useOpenMeeting(), useServices(), useRegisters()];
  const [stored, setStored] = useState(() => readRecord(open.doc));
  const [isInSight, setInSight] = useState(true);
  const [known, setKnown] = useState(all);
  if (known !== all && (isInSight || seriesWhenRead(known, open.id, stored) === undefined)) setKnown(all);
  useEffect(() => {
    let [isShown, isStale] = [true, false];
    const refresh = (): void => {
      if (!isShown || !isStale) return;
      isStale = false;
      setStored(readRecord(open.doc));
    };
    const inPause = debounce(refresh, PAUSE_MS);
    const onUpdate = (): void => {
      isStale = true;
      inPause();
    };
    const observer = new IntersectionObserver((entries) => {
      isShown = entries.at(-1)?.isIntersecting === true;
      setInSight(isShown);
      refresh();
    });
    if (box.current) observer.observe(box.current);
    open.doc.on('update', onUpdate);
    return () => {
      observer.disconnect();
      inPause.cancel();
      open.doc.off('update', onUpdate);
    };
  }, [open, box]);
  return useMemo(() => {
    const series = seriesWhenRead(known, open.id, stored);
    if (series === undefined) return null;
    return outgoingOf(open, stored, series, todayIn(services, stored.meta.timeZone)).record;
  }, [open, services, stored, known]);
}
