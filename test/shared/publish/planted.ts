// secret.quorum, with a word in each confidential field that it leaves empty, and a call's link in a public action item.

import type { PersonId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { mapItems } from '../../../shared/domain/versions/said.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { sample } from './export-samples.ts';
import { action, decision, doc, motion, para, remark } from './sample-record.ts';

const MARA = 'p0' as PersonId;
const mine = { assignees: [MARA], due: '2027-01-18' as CalendarDate };
const LINKS = 'https://zoom.us/j/123?pwd=ZZLINK https://video.example.org/j/1?k=ZZKEY';

export function planted(): MeetingRecord {
  const { record } = sample('secret.quorum');
  const minutes = (...blocks: RichBlock[]): Pick<RecordItem, 'minutes'> => ({ minutes: doc(...blocks) });
  const changes: Readonly<Record<string, Partial<RecordItem>>> = {
    o1: minutes(
      para('Public words.'),
      action('a1', `Public task ${LINKS}`, mine),
      remark('r1', 'question', 'Public question'),
    ),
    sec: {
      presenters: ['p7' as PersonId, MARA],
      presenterNote: 'ZZPRESENTER',
      ...minutes(
        para('ZZMINUTES'),
        decision('dsec', 'ZZDECISION'),
        motion('m1', 'ZZMOTION'),
        action('a2', 'ZZACTION', { ...mine, helpers: ['p8' as PersonId] }),
        remark('r2', 'question', 'ZZQUESTION'),
      ),
    },
  };
  const link = record.logistics.map((way) => ({ ...way, value: way.value.replace('pwd=ZZPWD', 'k=ZZKEY') }));
  return mapItems({ ...record, logistics: link }, (item) => ({ ...item, ...changes[item.id] }));
}

/** The private words in `text`. */
export function plantedIn(text: string): readonly string[] {
  return [...new Set(text.match(/ZZ[A-Z]+/g))].filter((word) => !word.endsWith('OPEN'));
}
