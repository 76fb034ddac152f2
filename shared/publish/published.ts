// Whether the minutes are a draft, published or approved. That they changed since is found from what they say, so nobody has
// to tell, an edit that syncs late counts too, and a change that is taken back is none.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { withoutLaterNotes } from '../domain/follow-up/old-notes.ts';
import type { MeetingRecord, Publication, RecordItem } from '../domain/meeting.ts';
import { namesOfLines } from '../domain/registers/registers.ts';
import { thaw } from '../domain/versions/frozen.ts';
import { canonical, hasOtherApprovals, hasOtherLeavers, whatIsSaid } from '../domain/versions/said.ts';
import { withShortNames } from '../domain/versions/short-names.ts';
import { type ApprovedVersion, approvedVersions, versionsOf } from '../domain/versions/versions.ts';
import { type Translate, translator } from './labels/labels.ts';
import { hasMinutes, isExtract, type PublishWhat } from './publish-options.ts';
import { hiddenLines } from './without-confidential.ts';

export interface Published {
  /** From 1 on. */
  readonly version: number;
  /** "2", "2b". */
  readonly name: string;
  readonly publication: Publication;
  /** The record says something else by now. */
  readonly isAmended: boolean;
  /** The version whose approval holds, which may be an earlier one. */
  readonly approved:
    | (ApprovedVersion & {
        readonly isAmended: boolean /** The names of earlier versions that have an approval too. */;
        readonly others: readonly string[];
      })
    | null;
}

/** The latest version; `null` where the minutes are a draft. */
export function latestPublished(record: MeetingRecord): Published | null {
  const latest = versionsOf(record.publications).at(-1);
  if (!latest) return null;
  const { number: version, name, publication } = latest;
  const differs = (from: Publication): boolean => {
    if (record.asVersion) return from !== publication;
    const [frozen, stage] = [thaw(from), from.approval ? 'approved' : 'published'] as const;
    if (!frozen) return from.seal !== sealRecord(record);
    // Formats 1 and 2 lack the short names that the meeting has.
    const known = (frozen.format ?? 1) < 3 ? withShortNames(record, []) : record;
    const said = (each: MeetingRecord): string => whatIsSaid(withoutLaterNotes(each, true), stage);
    // A version without the marks of later notes has the values that those notes set.
    const isSame =
      said(frozen.record) === said(known) ||
      (!frozen.record.laterNotes && said(frozen.record) === whatIsSaid(known, stage));
    // A guest of one meeting publishes without its review. Whoever has the series can then publish the whole.
    const isFuller =
      (frozen.format ?? 1) > 3 &&
      record.review !== undefined &&
      record.review.tasks.filter(({ isDeleted }) => !isDeleted).length >
        (frozen.record.review?.tasks.length ?? 0) &&
      Boolean(frozen.record.review?.missing);
    return (
      !isSame ||
      isFuller ||
      hasOtherApprovals(record, frozen.record) ||
      hasOtherLeavers(record, frozen.record)
    );
  };
  const all = approvedVersions(record.publications);
  const [approved, others] = [all.at(-1), all.slice(0, -1).map((each) => each.name)];
  return {
    ...{ version, name, publication, isAmended: differs(publication) },
    approved: approved ? { ...approved, others, isAmended: differs(approved.publication) } : null,
  };
}

/** What releases before 0.3 kept of a published record: its seal and, unless they are stored, its numbers. */
export function publicationOf(record: MeetingRecord): Pick<Publication, 'seal' | 'lines' | 'hidden'> {
  const { publications, numbers } = record;
  const added = numbers ? [] : namesOfLines(record);
  const lines = new Set([...publications.flatMap(({ lines }) => lines), ...added]);
  return { seal: sealRecord(record), lines: [...lines], hidden: hiddenLines(record) };
}

/**
 * The fingerprint (SHA-256, hex) of what the minutes say: who was there, what was spoken about when, and all texts. Progress
 * of action items, settled questions, files, proposals and next meetings follow the meeting and are no part of it. Fields
 * that say nothing do not count, so that a later Quorum with more of them finds the same.
 */
export function sealRecord({ meta, people, days, attendance, run, lateMarks = [] }: MeetingRecord): string {
  const stored = (item: RecordItem): RecordItem => ({
    ...item,
    confidential: item.confidential && !lateMarks.includes(item.id),
    slots: item.slots.map(stored),
  });
  const present = people
    .filter(({ kind }) => kind !== 'named')
    .map(({ name, kind, organisation, role, apology }) => [name, kind, organisation, role, apology]);
  const agenda = days.map(({ date, undated, title, blocks }) => ({
    date: undated ? null : date,
    title,
    blocks: blocks.map(({ confidential: _, ...block }) => ({ ...block, items: block.items.map(stored) })),
  }));
  const said = canonical(
    { title: meta.title, zone: meta.timeZone, present, days: agenda, attendance, run },
    FOLLOWING,
  );
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify(said))));
}

/** Ids of lines are not words; the others are what becomes of a line later. */
const FOLLOWING: readonly string[] = ['id', 'status', 'deferredTo', 'settled'];

/** What a copy calls itself. Only a stored version is exactly "version 2": the meeting itself takes task updates. */
export function statusWords(
  meeting: MeetingRecord,
  what: PublishWhat,
  t: Translate = translator('en'),
): string {
  if (!hasMinutes(what)) return t(what);
  const published = latestPublished(meeting);
  if (!published) return t('draft');
  const { name, publication, isAmended, approved } = published;
  if (meeting.asVersion) return t(publication.approval ? 'approvedVersion' : 'version', name);
  if (approved?.isAmended) return t('amendedSinceApproval', approved.name);
  if (isAmended && !approved) return t('amended', name);
  // A seal leaves out the place and other details.
  if (publication.frozen === undefined) return t('uncheckedVersion', name);
  // An extract has no versions of its own to be a draft of.
  if (isExtract(what)) return approved ? t('basedOnApproved', approved.name) : t('basedOn', name);
  return approved ? t('approvedWorkingCopy', approved.name) : t('workingCopy', name);
}
