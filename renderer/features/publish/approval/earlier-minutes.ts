// The minutes of an earlier meeting, which is not open: reading what there is to approve, and approving it.

import { approveMinutes } from '../../../../shared/doc/commands/publish.ts';
import { openSuggestions } from '../../../../shared/doc/comments/read-threads.ts';
import { lateDoubts } from '../../../../shared/doc/late-doubts.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { PlacedThread } from '../../../../shared/domain/comments/threads.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import type { Series } from '../../../../shared/domain/series/series-registers.ts';
import type { Approval } from '../../../../shared/domain/versions/version-facts.ts';
import { versionsOf } from '../../../../shared/domain/versions/versions.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../../shared/publish/publish-options.ts';
import { doubtsIn } from '../../../../shared/publish/redact.ts';
import { openVersion } from '../../../../shared/publish/versions/open-version.ts';
import { wordsIn } from '../../../../shared/text/crdt/passages.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import type { EditServices } from '../../../session/library/edit-stored.ts';
import { fixNumbersIn } from '../../../session/library/exports/fix-numbers.ts';
import type { OpenMeeting } from '../../../session/meeting/open-meeting.ts';
import { type Outgoing, outgoingOf } from '../outgoing.ts';
import { storeVersion } from '../store-version.ts';

export interface Suggestion extends PlacedThread {
  /** The rest of the sentence that its words stand in. */
  readonly around: readonly [before: string, after: string];
}

export interface EarlierMinutes {
  readonly doc: OpenMeeting['doc'];
  readonly record: MeetingRecord;
  readonly suggestions: readonly Suggestion[];
  /** Those of its latest version, where that is stored. */
  readonly options: PublishOptions | null;
}

export function readEarlier(doc: OpenMeeting['doc']): EarlierMinutes {
  const record = readRecord(doc);
  const latest = versionsOf(record.publications).at(-1);
  const version = latest && openVersion(record, latest);
  return {
    doc,
    record,
    suggestions: openSuggestions(doc).map((thread) => ({ ...thread, around: wordsAround(doc, thread) })),
    options: version?.ok ? version.value.options : null,
  };
}

function wordsAround(doc: OpenMeeting['doc'], { passage }: PlacedThread): Suggestion['around'] {
  const text = passage && itemText(doc, passage.item, passage.field);
  const [first, last] = [passage?.ranges[0], passage?.ranges.at(-1)];
  if (!text || !first || !last) return ['', ''];
  const wordsOf = (line: number): string => wordsIn(layoutOf(text), [[line, 0, Number.POSITIVE_INFINITY]]);
  const sentence = (line: number, at: number) =>
    new Intl.Segmenter(undefined, { granularity: 'sentence' }).segment(wordsOf(line)).containing(at);
  const [start, end] = [sentence(first[0], first[1]), sentence(last[0], last[2] - 1)];
  return [
    start?.segment.slice(0, first[1] - start.index) ?? '',
    end?.segment.slice(last[2] - end.index) ?? '',
  ];
}

/** The earlier meeting's transcripts are not read here, so a quotation is asked about when its version is exported. */
export function countOpenDoubts({ doc, options }: EarlierMinutes, { record }: Outgoing): number {
  const usual = options ?? defaultPublishOptions('minutes', record.meta.createdAt);
  const chosen = { ...usual, confidential: record.meta.kind === 'closed' };
  return [...doubtsIn(record, chosen), ...lateDoubts(doc)].filter(({ print }) => print === null).length;
}

/** For minutes that were corrected in the meeting that approves them, or never published. */
export function publishAndApprove(
  services: EditServices,
  open: Pick<OpenMeeting, 'id' | 'doc'>,
  how: { readonly series: Series; readonly options: PublishOptions; readonly approval: Approval },
  complete: typeof outgoingOf = outgoingOf,
): boolean {
  const { doc } = open;
  const read = (): Outgoing => complete(open, readRecord(doc), how.series, how.approval.date);
  // Its own numbers are fixed at once; those of the tasks that it reviews follow this edit.
  fixNumbersIn(services, read().numbered, { ...open, readOnly: false }).catch(console.warn);
  return approveMinutes(doc, storeVersion(doc, services, read(), how.options), how.approval);
}
