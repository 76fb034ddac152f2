// The transcript of a call: a file among a meeting's attachments. Its text stays in the file; which item a
// cue belongs to is derived from the run, so correcting a time or the offset moves the cues.

import type { ItemId } from '../ids.ts';
import type { Attachment, Day, Meeting } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { itemEstimate, planDay } from '../plan/plan-times.ts';
import { deriveRun } from '../run/run-state.ts';
import { sittingFrom } from '../run/sittings.ts';
import { MINUTE } from '../time.ts';

export const MAX_TRANSCRIPT_BYTES = 10 * 1024 * 1024;
/** Milliseconds that a letter takes to say. */
export const PACE = 70;

export interface Cue {
  /** Milliseconds into the recording. */
  readonly start: number;
  readonly speaker: string;
  readonly text: string;
  /** Where `start` is an estimate: the file's times before and after it. */
  readonly between?: readonly [number, number];
}

export interface Transcript {
  /** In order of time. */
  readonly cues: readonly Cue[];
  /** The lines above the talk. */
  readonly heading: readonly string[];
  /** Where the file has times of day: that of the first cue, in milliseconds. */
  readonly clock?: number;
}

/** An item has the cues from `from`, in milliseconds into the recording, up to the next span. */
export interface TranscriptSpan {
  readonly item: ItemId;
  readonly title: string;
  readonly from: number;
}

export interface TranscriptPart {
  /** `null` where the meeting has no times to split by. */
  readonly span: TranscriptSpan | null;
  readonly cues: Cue[];
}

export function isTranscript({ name, transcript }: Pick<Attachment, 'name' | 'transcript'>): boolean {
  return transcript ?? /\.(?:vtt|srt)$/i.test(name);
}

export function dayOfItem(days: readonly Day[], item: ItemId | null): Day | undefined {
  return days.find((day) => agendaItems([day]).some(({ id }) => id === item));
}

/** The day that was recorded: the one with the file's date, else that of its item. `undefined` where the user must say. */
export function transcriptDay(days: readonly Day[], file: Attachment): Day | undefined {
  if (days.length === 1) return days[0];
  const own = dayOfItem(days, file.item);
  // Releases up to 0.3.0 dated a file by when it was attached, until somebody adjusted it.
  const isRecorded = file.transcript || file.offset !== undefined;
  if (own && (own.date === file.date || !isRecorded)) return own;
  return days.find(({ date }) => date === file.date) ?? own;
}

/** Instants for a day that was run, else the planned milliseconds after midnight. */
export function itemStarts(
  { run }: Pick<Meeting, 'run'>,
  day: Day,
): { readonly starts: readonly { item: ItemId; start: number }[]; readonly wasRun: boolean } {
  const own = new Set(agendaItems([day]).map(({ id }) => id));
  const stays = deriveRun(run).stays.filter(({ item }) => own.has(item));
  // A recording is aligned with the start of the day, which a wait for its first item does not move.
  const starts = stays.map((stay, i) => ({
    item: stay.item,
    start: i === 0 ? sittingFrom(stay) : stay.start,
  }));
  return stays.length > 0 ? { starts, wasRun: true } : { starts: plannedStarts(day), wasRun: false };
}

/** By the times of the run, or by the planned lengths for a day that was not run. */
export function transcriptSpans(
  { days, run }: Pick<Meeting, 'days' | 'run'>,
  file: Attachment,
): TranscriptSpan[] {
  const day = transcriptDay(days, file);
  if (!day) return [];
  const titles = new Map(agendaItems([day]).map(({ id, title }) => [id, title]));
  const { starts } = itemStarts({ run }, day);
  const zero = (starts[0]?.start ?? 0) - (file.offset ?? 0) * 1000;
  return starts.map(({ item, start }) => ({ item, title: titles.get(item) ?? '', from: start - zero }));
}

/** The offset with which `item` begins `start` milliseconds into the recording; `null` for an item without a time. */
export function offsetFor(
  meeting: Pick<Meeting, 'days' | 'run'>,
  file: Attachment,
  item: ItemId,
  start: number,
): number | null {
  const span = transcriptSpans(meeting, { ...file, offset: 0 }).find((each) => each.item === item);
  return span ? Math.floor((start - span.from) / 1000) : null;
}

function plannedStarts(day: Day): { item: ItemId; start: number }[] {
  const { slots } = planDay(day, null);
  let end = 0;
  return day.blocks
    .flatMap(({ items }) => items)
    .flatMap((item) => {
      const length = item.cancelled === null ? (itemEstimate(item)?.low ?? 0) : 0;
      if (length === 0) return [];
      const start = Math.max(end, (slots.get(item.id)?.start ?? 0) * MINUTE);
      end = start + length;
      return [{ item: item.id, start }];
    });
}

/** Every cue is in exactly one part; what was said before the first item goes with that item. */
export function splitTranscript(cues: readonly Cue[], spans: readonly TranscriptSpan[]): TranscriptPart[] {
  const parts: TranscriptPart[] = [];
  let index = 0;
  for (const cue of cues) {
    while ((spans[index + 1]?.from ?? Number.POSITIVE_INFINITY) <= cue.start) index += 1;
    const span = spans[index] ?? null;
    if (parts.at(-1)?.span !== span) parts.push({ span, cues: [] });
    parts.at(-1)?.cues.push(cue);
  }
  return parts;
}
