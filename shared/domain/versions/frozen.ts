// The stored content of a published version: compressed JSON, so that it holds whatever a record does. Reading here checks
// only that it can be walked; publish/versions/open-version.ts validates it before anything is shown or exported.

import { base64 } from '@scure/base';
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { isSha256 } from '../files/file-pieces.ts';
import { filesInTexts } from '../files/text-files.ts';
import type { NextMeetingId } from '../ids.ts';
import type { Attachment, Meeting, MeetingRecord, Publication } from '../meeting.ts';
import { type Passage, passagesIn, withGaps } from './passages.ts';
import { whatIsSaid } from './said.ts';
import { unpackShortNames } from './short-names.ts';

/** How a stored version is read. One without a number has format 1. */
export const FROZEN_FORMAT = 6;

export interface Frozen {
  readonly format?: number;
  /** With what it took from its series. */
  readonly record: MeetingRecord;
  /** Paper, footer and switches (publish/versions/layout-options.ts). */
  readonly layout: unknown;
  /** The rules by which its facts are derived (publish/revisions.ts). Where it is missing, the two markers and `format` tell. */
  readonly revision?: number;
  readonly hasDayEnds?: boolean;
  readonly hasTidyRecord?: boolean;
  readonly logo?: Attachment;
  /** The answers that it was published with (doubts/answers-schema.ts). */
  readonly answers?: unknown;
  /** The item in which each reviewed task stood, in its own meeting. */
  readonly taskItems?: Readonly<Record<string, string>>;
  /** Erasures that the publisher knew of. They do not apply to this version. */
  readonly erasures?: readonly string[];
  /** Confidential items, proposals and files that were deleted before it. Nothing of it can have gone there. */
  readonly deleted?: readonly string[];
  readonly isErased?: boolean;
  /** Passages that became confidential are not in this copy of it. */
  readonly isWithheld?: boolean;
}

/** The next meeting where nobody announced one. */
export const BY_RULE = 'by-rule' as NextMeetingId;
/** Characters. An update has to fit in a sync message. */
export const MAX_FROZEN = 3_000_000;
const MAX_JSON_BYTES = 32_000_000;
const CACHED = 16;

/** `SIZE.BASE64`. */
export function freeze(frozen: Frozen): string {
  const bytes = strToU8(JSON.stringify(frozen));
  return `${bytes.length}.${base64.encode(deflateSync(bytes, { level: 9 }))}`;
}

const cache = new Map<string, Frozen | null>();

/** `null` where there is none, or it is damaged. */
export function thaw({ frozen }: Pick<Publication, 'frozen'>): Frozen | null {
  if (frozen === undefined) return null;
  const known = cache.get(frozen);
  const read = known === undefined ? parse(frozen) : known;
  cache.delete(frozen);
  cache.set(frozen, read);
  if (cache.size > CACHED) cache.delete(cache.keys().next().value ?? '');
  return read;
}

function parse(text: string): Frozen | null {
  const [size = '', data = ''] = text.split('.');
  if (!(Number(size) <= MAX_JSON_BYTES) || text.length > MAX_FROZEN) return null;
  try {
    const bytes = inflateSync(base64.decode(data), { out: new Uint8Array(Number(size)) });
    const frozen: Frozen = unpackShortNames(JSON.parse(strFromU8(bytes)));
    // Whatever throws here would throw in a list or in sync later.
    whatIsSaid(frozen.record, 'approved');
    passagesOf(frozen);
    picturesOf(frozen);
    reviewedIn(frozen);
    return [frozen.erasures ?? [], frozen.deleted ?? []].every(Array.isArray) ? frozen : null;
  } catch {
    return null;
  }
}

export function passagesOf({ record, layout }: Frozen): ReadonlyMap<string, Passage> {
  return passagesIn([record, layout], record.attachments);
}

/** The words of each passage, by its place. */
export function placesOf({ record, layout }: Frozen): readonly (readonly [place: string, words: string])[] {
  const found: [string, string][] = [];
  withGaps({ record, layout }, record.attachments, ({ words }, place) => !found.push([place, words]));
  return found;
}

/** Of the next meeting, where the version took it from the rule. */
export function dateByRuleIn(publication: Publication): string | null {
  const next = thaw(publication)?.record.next;
  const dates: unknown = Array.isArray(next) && next.find((each) => each?.id === BY_RULE)?.dates;
  return typeof dates === 'string' ? dates : null;
}

/** What only the published versions still say, and an erasure may take from them. */
export function passagesOnlyInVersions(today: MeetingRecord): readonly Passage[] {
  const held = passagesIn(today, today.attachments);
  const stored = today.publications.flatMap((each) => {
    const frozen = thaw(each);
    if (!frozen) return [];
    const next = frozen.record.next.filter(({ id }) => id !== BY_RULE);
    return [...passagesOf({ ...frozen, record: { ...frozen.record, next } })];
  });
  return [...new Map(stored).values()].filter(({ words }) => !held.has(words));
}

/** The same text where no passage `isGone`. */
export function withoutPassages(
  publication: Publication,
  isGone: (words: string, place: string) => boolean,
  note: Pick<Frozen, 'isErased' | 'isWithheld'>,
): Publication {
  const frozen = thaw(publication);
  if (!frozen || !placesOf(frozen).some(([place, words]) => isGone(words, place))) return publication;
  const { record, layout } = frozen;
  const rest = withGaps({ record, layout }, record.attachments, ({ words }, place) => isGone(words, place));
  // The seal would confirm a guess at the words.
  return { ...publication, seal: '', frozen: freeze({ ...frozen, ...rest, ...note }) };
}

export function reviewedIn({
  record,
  taskItems,
}: Frozen): readonly { id: string; meeting: string; item: unknown }[] {
  return (record.review?.tasks ?? []).map(({ id, meeting }) => ({ id, meeting, item: taskItems?.[id] }));
}

function picturesOf({ record, logo }: Frozen): readonly Attachment[] {
  const shown = filesInTexts(record);
  return [...record.attachments.filter(({ id }) => shown.has(id)), ...(logo ? [logo] : [])].filter(
    ({ sha256, size, type, name }) =>
      typeof sha256 === 'string' &&
      isSha256(sha256) &&
      Number.isSafeInteger(size) &&
      [type, name].every((field) => typeof field === 'string'),
  );
}

/** The meeting's files, after the pictures and logos that only its versions still show. */
export function keptFiles({
  attachments,
  publications,
}: Pick<Meeting, 'attachments' | 'publications'>): readonly Attachment[] {
  const pictures = publications.flatMap((each) => thaw(each) ?? []).flatMap(picturesOf);
  const others = new Map(pictures.map((file) => [file.sha256, file]));
  for (const { sha256 } of attachments) others.delete(sha256);
  return others.size === 0 ? attachments : [...others.values(), ...attachments];
}
