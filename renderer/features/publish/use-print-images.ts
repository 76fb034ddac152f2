import { useEffect, useState } from 'react';
import { filesInTexts } from '../../../shared/domain/files/text-files.ts';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { useOpenMeeting } from '../../session/meeting-context.tsx';
import { readPrintImages } from './print-images.ts';

const NONE: ReadonlyMap<AttachmentId, string> = new Map();

/** The images for the preview: read when others are shown in the texts, not with every letter. */
export function usePrintImages(record: MeetingRecord): ReadonlyMap<AttachmentId, string> {
  const { files } = useOpenMeeting();
  const [images, setImages] = useState(NONE);
  const shown = [...filesInTexts(record)].join(' ');
  // biome-ignore lint/correctness/useExhaustiveDependencies: of the record only which images there are counts
  useEffect(() => {
    if (shown === '') return setImages(NONE);
    let left = false;
    readPrintImages(record, files).then((read) => !left && setImages(read), console.warn);
    return () => {
      left = true;
    };
  }, [shown, files]);
  return images;
}
