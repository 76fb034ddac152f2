// The transcript of a call: a WebVTT or SubRip file among a meeting's attachments. Its text stays in the file; which item a
// cue belongs to is derived from the run, so correcting a time or the offset moves the cues.

import type { ItemId } from '../ids.ts';
import type { Attachment, Day, Meeting } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { itemEstimate, planDay } from '../plan/plan-times.ts';
import { deriveRun } from '../run/run-state.ts';
import { MINUTE } from '../time.ts';

export const MAX_TRANSCRIPT_BYTES = 10 * 1024 * 1024;

export interface Cue {
  /** Milliseconds into the recording. */
  readonly start: number;
  readonly speaker: string;
  readonly text: string;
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

export function isTranscript({ name }: Pick<Attachment, 'name'>): boolean {
  return /\.(?:vtt|srt)$/i.test(name);
}

const TIMING = /^(?:(\d{1,3}):)?(\d\d?):(\d\d?)(?:[.,](\d{1,3}))? *-->/;
const ENTITIES: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  nbsp: ' ',
  quot: '"',
  '#39': "'",
  lrm: '',
  rlm: '',
};

/** In order of time. Headers, comments and styles are skipped. */
export function parseTranscript(text: string): Cue[] {
  const blocks: { start: number; lines: string[] }[] = [];
  let open: string[] | null = null;
  for (const written of text.split(/\r\n?|\n/)) {
    const line = written.trim();
    const [timing, hours = 0, minutes, seconds, fraction = 0] = TIMING.exec(line) ?? [];
    if (timing) {
      open = [];
      blocks.push({
        start: Math.round(
          (Number(hours) * 3600 + Number(minutes) * 60 + Number(`${seconds}.${fraction}`)) * 1000,
        ),
        lines: open,
      });
    } else if (line !== '') open?.push(line);
    else if (written === '' || open?.length) open = null;
  }
  return blocks
    .map(({ start, lines }) => cueOf(start, lines.join(' ')))
    .filter((cue) => cue.text !== '')
    .sort((a, b) => a.start - b.start);
}

/** Teams marks the speaker with a voice tag, Zoom writes "Name: ". */
function cueOf(start: number, payload: string): Cue {
  const plain = (text: string): string =>
    text
      .replace(/<\/?(?:[biuvc]|font|lang|ruby|rt|\d+:\d+)\b[^<>]*>/g, '')
      .replace(/&(amp|lt|gt|nbsp|quot|#39|lrm|rlm);/g, (_, name: string) => ENTITIES[name] ?? '')
      .trim();
  const voice = /^<v[\w.-]* ([^<>]+)>/.exec(payload)?.[1];
  const text = plain(payload);
  if (voice) return { start, speaker: plain(voice), text };
  const [label = '', speaker = ''] = /^([^\s:]{1,30}(?: [\p{Lu}(][^\s:]{0,30}){0,3}): /u.exec(text) ?? [];
  return { start, speaker, text: text.slice(label.length) };
}

/** The day that was recorded: the one with the file's date, else the first. */
export function transcriptDay(days: readonly Day[], file: Attachment): Day | undefined {
  return days.find(({ date }) => date === file.date) ?? days[0];
}

/** By the times of the run, or by the planned lengths for a day that was not run. */
export function transcriptSpans(
  { days, run }: Pick<Meeting, 'days' | 'run'>,
  file: Attachment,
): TranscriptSpan[] {
  const day = transcriptDay(days, file);
  if (!day) return [];
  const titles = new Map(agendaItems([day]).map(({ id, title }) => [id, title]));
  const stays = deriveRun(run).stays.filter(({ item }) => titles.has(item));
  const starts = stays.length > 0 ? stays : plannedStarts(day);
  const zero = (starts[0]?.start ?? 0) - (file.offset ?? 0) * 1000;
  return starts.map(({ item, start }) => ({ item, title: titles.get(item) ?? '', from: start - zero }));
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
