// Whole meetings for the exits that cannot ask or warn: the browser's Print outside Publish, Markdown folders and the zip of all files.

import {
  type CuesByFile,
  type DisclosureTest,
  disclosureTest,
} from '../../domain/files/confidential-quotes.ts';
import { coversMeeting } from '../../domain/files/import-source.ts';
import { withoutFollowUp } from '../../domain/follow-up/current-values.ts';
import { publicReviewNotes } from '../../domain/follow-up/notes.ts';
import { withoutLaterNotes } from '../../domain/follow-up/old-notes.ts';
import type { MeetingRecord, RecordItem } from '../../domain/meeting.ts';
import { callSecrets, mergeCallSecrets } from '../../domain/plan/call-secrets.ts';
import { confidentialItems, marked, withOwnMarks } from '../../domain/plan/confidential.ts';
import { createReasonFinder } from '../doubts/find-reasons.ts';
import { screenMeeting, withDoubtedTitles } from '../doubts/screen-meeting.ts';
import { withoutCodes } from '../without-access.ts';
import { countConfidential, withoutConfidential } from '../without-confidential.ts';
import { asPublic, type Public } from './public.ts';

/** A meeting's texts and review notes. `record` includes what it takes from its series. */
export function printedNotes(record: MeetingRecord, cues: CuesByFile): Public<MeetingRecord> {
  const open = openPart(withoutLaterNotes(record, true), disclosureTest(record, cues));
  const updates = record.updates?.filter(({ field }) => field === 'status') ?? [];
  return asPublic({ ...open, updates, reviewNotes: publicReviewNotes(open) });
}

/**
 * A version as it may be printed: without what is confidential in it or in any of `others`, which may have been marked later.
 * `deleted` has the ids of confidential parts that the meeting no longer shows.
 */
export function printedRecord(
  version: MeetingRecord,
  others: readonly MeetingRecord[],
  discloses: DisclosureTest | null,
  deleted: readonly string[],
): Public<MeetingRecord> {
  const record = withoutFollowUp(withoutLaterNotes(version, true));
  const hidden = new Set<string>(
    others
      .map(withOwnMarks)
      .flatMap(({ days, proposals, attachments }) => [
        ...confidentialItems(days),
        ...[...proposals, ...attachments].filter(({ confidential }) => confidential).map(({ id }) => id),
      ]),
  );
  for (const id of deleted) hidden.add(id);
  const mark = (item: RecordItem): RecordItem => ({
    ...marked(item, hidden.has(item.id)),
    slots: item.slots.map(mark),
  });
  const withMarks = {
    ...record,
    answers: [record, ...others].flatMap(({ answers = [] }) => answers),
    seriesCalls: mergeCallSecrets(others.flatMap((each) => [each.seriesCalls, callSecrets(each)])),
    days: record.days.map((day) => ({
      ...day,
      blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(mark) })),
    })),
    proposals: record.proposals.map((proposal) => marked(proposal, hidden.has(proposal.id))),
    attachments: record.attachments.map((file) => marked(file, hidden.has(file.id))),
  };
  return asPublic(openPart(withMarks, discloses));
}

interface Compared {
  readonly record: MeetingRecord;
  readonly states: readonly MeetingRecord[];
  readonly changes: object | null;
}

/** Changes quote both states. Where one of them may have something confidential, only the later state's full text remains. */
export function printedComparison<T extends Compared>(
  compared: T,
  now: MeetingRecord,
  cues: CuesByFile,
  deleted: readonly string[],
): Public<T> {
  const all = [now, ...compared.states];
  const isOpen =
    deleted.length === 0 &&
    // Changes quote parts of lines, to which no answer applies.
    !now.answers?.some(({ print }) => !print) &&
    !all.some(
      (state) => countConfidential(withDoubtedTitles(state)) > 0 || state.laterNotes || state.reviewNotes,
    );
  const changes = all.reduce(
    (rest, state) =>
      withoutCodes(rest, { ...state, answers: now.answers, reason: createReasonFinder(state) }),
    isOpen ? compared.changes : null,
  );
  const record = printedRecord(compared.record, all, disclosureTest(now, cues), deleted);
  return asPublic({ ...compared, record, states: [], changes });
}

/** The files for an archive. Until the series has been read, any file that covers the whole meeting may be confidential. */
export function archivedRecord(record: MeetingRecord, isSeriesRead: boolean): Public<MeetingRecord> {
  const open = withoutConfidential(withDoubtedTitles(record));
  const attachments = open.attachments.filter((file) => isSeriesRead || !coversMeeting(file));
  return asPublic({ ...open, attachments });
}

function openPart(record: MeetingRecord, discloses: DisclosureTest | null): MeetingRecord {
  const { value } = screenMeeting(withDoubtedTitles(record), {
    dialIn: false,
    confidential: false,
    discloses,
  });
  const { seriesCalls: _, answers: __, ...open } = withoutConfidential(value);
  return open;
}
