// A short meeting that was timed to its end and has a next date, and the version that 0.8.0 would publish of it.

import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { freeze, thaw } from '../../../shared/domain/versions/frozen.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import {
  type OpenVersion,
  openVersion,
  standingVersion,
} from '../../../shared/publish/versions/open-version.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { present } from '../doc/peers.ts';
import { A, plain, start } from '../domain/presses.ts';
import { action, day, doc, emptyRecord, ids, instant, item, NOW, person } from './sample-record.ts';

export function ended(...minutes: RichBlock[]): MeetingRecord {
  return emptyRecord({
    meta: { ...emptyRecord().meta, title: 'Harbour board', timeZone: 'UTC' as TimeZone },
    people: [person('ann', 'Ann Lee')],
    days: [day('d', '2026-03-11', [item('a', { title: 'Repairs', minutes: doc(...minutes) })])],
    run: [start('1', instant('2026-03-11T09:00Z'), A), plain('2', instant('2026-03-11T10:00Z'), 'end')],
    next: [{ id: 'next' as never, title: '', dates: '18 March 2026', mode: '', note: '' }],
  });
}

export const tasks = (count: number, words = 'paint the door'): RichBlock[] =>
  Array.from({ length: count }, (_, at) =>
    action(`a${at}`, `${words} ${at}`, { assignees: ids('ann'), due: '2026-04-01' as never }),
  );

/** The version as 0.8.0 stored it. */
export function publishedByOldRelease(draft: MeetingRecord): OpenVersion {
  const version = freezeVersion(draft, { by: '', options: defaultPublishOptions('minutes', NOW) });
  const { revision: _, ...old } = present(thaw(version));
  const publication = {
    id: 'v' as never,
    ...version,
    frozen: freeze({ ...old, format: 4, hasDayEnds: true, hasTidyRecord: true }),
  };
  const today = { ...draft, publications: [publication] };
  const opened = openVersion(today, present(standingVersion(today)));
  if (!opened.ok) throw new Error('The version does not open.');
  return opened.value;
}
