import { useEffect, useState } from 'react';
import { throttle } from '../../../shared/base/debounce.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';

const SETTLE = 150;

/** The meeting with all its texts, read anew a moment after each change: for views that show what the texts hold. */
export function useRecord(): MeetingRecord {
  const { doc } = useOpenMeeting();
  const [record, setRecord] = useState(() => readRecord(doc));
  useEffect(() => {
    const read = () => setRecord(readRecord(doc));
    const changed = throttle(read, SETTLE);
    read();
    doc.on('update', changed);
    return () => {
      doc.off('update', changed);
      changed.cancel();
    };
  }, [doc]);
  return record;
}
