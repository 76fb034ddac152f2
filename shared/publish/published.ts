// Whether the minutes are a version that people can refer to. A published record is not locked: that it changed since is
// found from what it says, so nobody has to tell, and a change that is taken back is none.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MeetingRecord, Publication, RecordItem } from '../domain/meeting.ts';
import { namesOfLines } from '../domain/registers/registers.ts';
import { type Translate, translator } from './labels/labels.ts';
import { hasMinutes, type PublishWhat } from './publish-options.ts';
import { hiddenLines } from './without-confidential.ts';

export interface Published {
  /** From 1 on. */
  readonly version: number;
  readonly publication: Publication;
  /** The record says something else by now. */
  readonly isAmended: boolean;
}

/** The latest version; `null` where the minutes are a draft. */
export function latestPublished(record: MeetingRecord): Published | null {
  const publication = record.publications.at(-1);
  if (!publication) return null;
  const isAmended = publication.seal !== sealRecord(record);
  return { version: record.publications.length, publication, isAmended };
}

/** What is kept of the record when it is published: what it says and, unless they are stored, its numbers. */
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
  const agenda = days.map(({ date, title, blocks }) => ({
    date,
    title,
    blocks: blocks.map(({ confidential: _, ...block }) => ({ ...block, items: block.items.map(stored) })),
  }));
  const said = plain({ title: meta.title, zone: meta.timeZone, present, days: agenda, attendance, run });
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify(said))));
}

/** Ids of lines are not words; the others are what becomes of a line later. */
const FOLLOWING: readonly string[] = ['id', 'status', 'deferredTo', 'settled'];

function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.filter((entry) => !isProgress(entry)).map(plain);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value)
    .filter(([name]) => !FOLLOWING.includes(name))
    .map(([name, field]) => [name, plain(field)] as const)
    .filter(([, field]) => !saysNothing(field))
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(fields);
}

function isProgress(entry: unknown): boolean {
  return typeof entry === 'object' && entry !== null && 'type' in entry && entry.type === 'progressNote';
}

function saysNothing(field: unknown): boolean {
  if (typeof field === 'object' && field !== null) return Object.keys(field).length === 0;
  return field === null || field === '' || field === false;
}

/** What a copy calls itself. */
export function statusWords(
  meeting: MeetingRecord,
  what: PublishWhat,
  t: Translate = translator('en'),
): string {
  if (!hasMinutes(what)) return t(what);
  const published = latestPublished(meeting);
  return published ? t(published.isAmended ? 'amended' : 'version', published.version) : t('draft');
}
