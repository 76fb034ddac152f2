// The questions in Run, after End. The minutes can still be typed in, so they are read again only once no text has the focus.

import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { debounce } from '../../../../shared/base/debounce.ts';
import { createDisposer } from '../../../../shared/base/disposer.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { registerStoreOf } from '../../../session/library/register-store.ts';
import { seriesWhenRead } from '../../../session/library/use-registers.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { todayIn } from '../../../session/series/series-services.ts';
import { useServices } from '../../../session/services.tsx';
import { listen } from '../../../stores/listen.ts';
import { outgoingOf } from '../outgoing.ts';
import { QuestionList } from './question-list.tsx';

/** Longer than a click, so that the list does not move under the pointer that took the focus from the minutes. */
const PAUSE_MS = 600;
const MINUTES = { what: 'minutes' } as const;

export function RunQuestions({ itemPath }: { readonly itemPath: (item: ItemId) => string }): ReactNode {
  const open = useOpenMeeting();
  const services = useServices();
  const registers = registerStoreOf(services.library);
  const [record, setRecord] = useState<MeetingRecord | null>(null);
  /** False while the series, which may mark items confidential, is still being read. */
  const read = (): boolean => {
    const series = seriesWhenRead(registers.getState().all, open.id, open.meeting.getState());
    if (series === undefined) return false;
    const stored = readRecord(open.doc);
    setRecord(outgoingOf(open, stored, series, todayIn(services, stored.meta.timeZone)).record);
    return true;
  };
  const readNow = useEffectEvent(read);
  useEffect(() => {
    const off = createDisposer();
    let [isRead, isStale] = [false, false];
    const refresh = (): void => {
      [isRead, isStale] = [readNow(), false];
    };
    const inPause = debounce(() => {
      if (isStale && !(document.activeElement as HTMLElement | null)?.isContentEditable) refresh();
    }, PAUSE_MS);
    const onUpdate = (): void => {
      isStale = true;
      inPause();
    };
    open.doc.on('update', onUpdate);
    off.add(() => open.doc.off('update', onUpdate));
    off.add(inPause.cancel);
    off.add(listen(window, { focusout: () => inPause() }));
    off.add(registers.retain());
    off.add(registers.subscribe(() => isRead || refresh()));
    off.add(
      open.meeting.subscribe(({ people, attendance, days }, before) => {
        if (people !== before.people || attendance !== before.attendance || days !== before.days) refresh();
      }),
    );
    refresh();
    return off.dispose;
  }, [open, registers]);
  return record && <QuestionList record={record} scope={MINUTES} itemPath={itemPath} onAnswered={read} />;
}
