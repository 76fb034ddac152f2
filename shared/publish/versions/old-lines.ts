// What a member should see before old wording leaves a meeting that has confidential parts. No rule can tell for certain
// whether a line was taken out because it is secret (domain/versions/moved.ts).

import { noteText } from '../../domain/follow-up/notes.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import type { Series } from '../../domain/series/series-registers.ts';
import { BY_RULE } from '../../domain/versions/frozen.ts';
import { GAP, type Passage, passagesIn } from '../../domain/versions/passages.ts';
import type { PublishOptions } from '../publish-options.ts';
import { type Copy, redact } from '../redact.ts';
import { countConfidential } from '../without-confidential.ts';
import { redactWithAmendments } from './amendments.ts';

function passagesOf({ record, pictures }: Copy): ReadonlyMap<string, Passage> {
  return passagesIn({ ...record, next: record.next.filter(({ id }) => id !== BY_RULE) }, pictures);
}

/** The passages of reviewed action items whose meetings are not on this device, unless today's review has dropped a note. */
function keptElsewhere(
  source: MeetingRecord,
  today: MeetingRecord,
  series: Series | null,
): ReadonlyMap<string, Passage> {
  const written = (today.reviewNotes ?? []).flatMap(({ text }) =>
    noteText(text, source.meta.language).split('\n'),
  );
  const tasks = (source.review?.tasks ?? [])
    .filter(({ meeting }) => !series?.all.some((each) => each.meeting === meeting))
    .map((task) => [
      { ...task, notes: task.notes?.filter(({ from, text }) => from !== 'review' || written.includes(text)) },
      today.reviewNotes?.filter((note) => note.task === task.id),
    ]);
  return passagesIn(tasks, []);
}

/**
 * Lists what a copy of `source`, which is `today` or a version of it, prints although the public minutes no longer have it.
 * Without `series`, as on the command line, an action item from an unshared meeting counts as deleted.
 */
export function oldLinesOf(
  source: MeetingRecord,
  today: MeetingRecord,
  options: PublishOptions,
  series?: Series | null,
): readonly string[] {
  const hasSecrets =
    [source, today].some((each) => countConfidential(each) > 0) ||
    today.publications.some((each) => each.withheld);
  const mayBeOld = source.asVersion || today.publications.some(({ approval }) => approval);
  if (!hasSecrets || !mayBeOld) return [];
  const open = { ...options, confidential: false };
  const copy = redactWithAmendments(source, open);
  const kept = passagesOf(source === today ? copy : redact(today, open));
  const elsewhere = series === undefined ? null : keptElsewhere(source, today, series);
  const lost = [...passagesOf(copy).values()]
    .filter(({ words }) => !kept.has(words) && !elsewhere?.has(words))
    .map(({ words, picture }) => picture || words);
  const amended = copy.amendments.map(({ before }) => before).filter((line) => line !== '' && line !== GAP);
  // Somebody has read those that may have moved, and chose to print them.
  const answered = source.asVersion?.moved.map(({ line }) => line) ?? [];
  return [...new Set([...lost, ...amended])].filter((line) => !answered.includes(line));
}
