// Finds who speaks in a paragraph: "Mara: ..." at its start, known people only. The editor marks the name, and exports print it bold.

import { type Named, readName } from './known-name.ts';

/** A name, then a colon; what follows is said by them. */
const HEAD = /^[^:\n]{1,60}(?=:(?:\s|$))/;

/** Gives the length of the speaker's name in the unformatted words that open a paragraph, or 0. */
export type SpeakerLength = (words: string) => number;

export function speakersAmong(people: readonly Named[]): SpeakerLength {
  const lengths = new Map<string, number>();
  return (words) => {
    const head = HEAD.exec(words)?.[0];
    if (head === undefined) return 0;
    const length = lengths.get(head) ?? (readName(head, 0, people)?.end === head.length ? head.length : 0);
    lengths.set(head, length);
    return length;
  };
}
