// What the importer asks about a line of an agenda. The line itself is read in shared/grammar.

import { type LineOptions, readAgendaLine } from '../../../grammar/agenda-line.ts';
import { ANY_NUMBERING } from '../../../grammar/numbering.ts';
import { titleKey } from '../title-key.ts';
import type { ItemDraft } from './agenda-draft.ts';

export interface ItemLine extends Omit<ItemDraft, 'line' | 'notes' | 'prep' | 'minutes'> {
  /** The words that are not in the fields as written. */
  readonly read: readonly string[];
}

/** "27/09" stays in the title: other papers cite the minute by it, and Quorum's own numbers cannot replace it. */
const MINUTE_NUMBER = /^[A-Z]{0,4}\d{2,4}\/\d{2,4}[.:]? (?=\p{Lu})/u;
/** "At 10:30 we left", "7.50 was paid" */
const SENTENCE = /^(?:[Aa]t|[Ff]rom) |^\d\.\d\d \p{Ll}/u;
const LONGEST_TITLE = 300;

export function readItemLine(text: string, options: LineOptions): ItemLine {
  const {
    time,
    source,
    spans,
    tickets: _,
    ...fields
  } = readAgendaLine(text, { ...options, isReviewed: true });
  return {
    ...fields,
    start: time?.start ?? null,
    end: time?.end ?? null,
    halfless: time?.halfless,
    read: spans.map(({ from, to }) => source.slice(from, to)),
  };
}

/** Whether a line says when something is, or how long it takes. It may be prose, so that must be first, or set apart. */
export function isPlanned(line: string): boolean {
  if (line.length > LONGEST_TITLE || !/\d/.test(line)) return false;
  const { title, source, spans } = readAgendaLine(line.replace(/^[\s>•◦▪*–-]+/, ''), { accepts: () => true });
  const start = spans.findLast(({ field }) => field === 'number')?.to;
  return spans.some(({ field, from, to }) => {
    const before = source.slice(start, from);
    if (title === '' || (field !== 'time' && field !== 'duration')) return false;
    if (before === '') return !SENTENCE.test(source.slice(from));
    const isLast = field === 'duration' && (to === source.length || spans.some((next) => next.from === to));
    return /[([][^)\]]*$/.test(before) || (isLast && /(?:,| [–—-]) ?$/.test(before));
  });
}

/** Equal for an entry of the agenda and its heading in the minutes, whatever number, time, presenter or plural each adds. */
export function topicKey(line: string): string {
  if (line.length > LONGEST_TITLE) return line;
  const { title } = readItemLine(line.replace(MINUTE_NUMBER, '').replace(/^\d\d?(?= \p{Lu}\D*$)/u, '$&.'), {
    list: ANY_NUMBERING,
  });
  return titleKey(title.replace(/(?<=.) \([^()\d]*\)$/, '')).replace(/(?<=\p{L}{4})s$/u, '') || line;
}
