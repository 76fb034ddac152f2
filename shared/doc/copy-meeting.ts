import * as Y from 'yjs';
import { UNPLANNED_FIELDS } from '../domain/plan/unplanned.ts';
import type { Instant } from '../domain/time.ts';
import { MAX_FIELD } from './check-document.ts';
import { isNoteMark } from './follow-up/old-notes.ts';
import { reviewEntriesOf } from './follow-up/review.ts';
import { IMPORTED } from './origins.ts';
import { hiddenFiles } from './pasted-files.ts';
import { purgeDeletedText } from './purge.ts';
import { readMeeting } from './read-meeting.ts';
import { takeOversOf } from './runners.ts';
import { entityOf, erasuresOf, metaOf, noteFieldsOf, rootOf, runOf, updatesOf } from './schema.ts';
import { sentNumbersOf } from './sent-numbers.ts';
import { detachFromSeries } from './series/detach.ts';
import { fixPlan } from './series/seeds.ts';
import { isOccurrence } from './series/untouched.ts';
import { fieldOf, setField } from './values.ts';

/**
 * Fills an empty document with the meeting of another, as a draft that has not run. A record would carry only what
 * this version knows; this carries all of it.
 */
export function copyMeeting(from: Y.Doc, to: Y.Doc, createdAt: Instant): void {
  const meta = metaOf(to);
  if (meta.size > 0) throw new Error('copyMeeting needs an empty document');
  Y.applyUpdate(to, Y.encodeStateAsUpdate(from), IMPORTED);
  // The run, which the copy lacks, decides which seeds count.
  if (isOccurrence(to)) fixPlan(to);
  to.transact(() => {
    purgeDeletedText(to);
    const title = fieldOf(meta, 'title');
    setField(meta, 'title', `${typeof title === 'string' ? title : ''} (copy)`.trim().slice(0, MAX_FIELD));
    meta.set('createdAt', createdAt);
    // The copy may be run anew, and then its list no longer says who came.
    if (meta.get('importedAs') === 'minutes') meta.set('importedAs', 'agenda');
    detachFromSeries(to);
    for (const key of reviewEntriesOf(to).keys()) if (!isNoteMark(key)) reviewEntriesOf(to).delete(key);
    // The copy reviews nothing, so nobody could read or delete these notes.
    for (const id of rootOf(to, 'items').keys()) {
      const item = entityOf(to, 'items', id);
      for (const field of item ? noteFieldsOf(item) : []) item?.delete(field);
    }
    for (const id of hiddenFiles(to, readMeeting(to))) rootOf(to, 'attachments').delete(id);
    updatesOf(to).clear();
    sentNumbersOf(to).clear();
    takeOversOf(to).clear();
    // The log of a run only grows; the copy begins its own. Who was there is asked anew, and nothing of it is published.
    for (const log of [runOf(to), erasuresOf(to)]) log.delete(0, log.length);
    for (const root of ['attendance', 'publications'] as const) {
      for (const id of rootOf(to, root).keys()) rootOf(to, root).delete(id);
    }
    for (const root of ['days', 'items'] as const) {
      for (const id of rootOf(to, root).keys())
        for (const field of UNPLANNED_FIELDS) entityOf(to, root, id)?.delete(field);
    }
  }, IMPORTED);
}
