// What an export adds to the words of a motion: nothing that those words say already, and nothing that is unknown.

import type { MeetingRecord } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { plainText } from '../../domain/registers/registers.ts';
import { type MotionWords, motionWords } from '../../domain/voting/motion-words.ts';
import { personNamed } from '../../grammar/known-name.ts';
import { type MotionText, moversIn, readMotionText, sentenceStarts } from '../../grammar/motion-text.ts';
import { mapBlocks } from '../../text/map-blocks.ts';
import type { MotionNode, RichBlock, RichDoc } from '../../text/rich-text.ts';
import { predates } from '../revisions.ts';
import type { Context } from './context.ts';

/** `beside` are sentences that are printed with the motion. */
export function statedMotion(
  { attrs }: MotionNode,
  wording: string,
  context: Context,
  beside: readonly string[] = [],
): MotionWords {
  const { language, nameOf, record } = context;
  if (predates('statedFacts', context)) return motionWords(attrs, language, nameOf, wording);
  const said = [...sentencesIn(wording).filter((sentence) => !isAboutOther(sentence)), ...beside].map(
    moversIn,
  );
  const [mover = null, seconder = null] = (['mover', 'seconder'] as const).map((role) =>
    said.some((names) => names[role] && personNamed(names[role], record.people)?.id === attrs[role])
      ? null
      : attrs[role],
  );
  return motionWords({ ...attrs, mover, seconder }, language, nameOf, wording, true);
}

/** "Accept the changes proposed by Ann" does not say who moved it. */
const isAboutOther = (sentence: string): boolean =>
  /\p{L}(?<!\b(?:was|motion)) (?:proposed|made) by (?!.*second)/iu.test(sentence);

function sentencesIn(text: string): readonly string[] {
  return text
    .split('\n')
    .flatMap((line) => sentenceStarts(line).map((from, i, all) => line.slice(from, all[i + 1]).trim()));
}

const LEAD_IN = /(?::|\bit was)$/;
const neighbours = new WeakMap<MeetingRecord, ReadonlyMap<string, readonly string[]>>();

/** The sentences directly around a motion that only say who moved or seconded it. */
export function moverSentences({ attrs }: MotionNode, { record }: Context): readonly string[] {
  const all =
    neighbours.get(record) ??
    new Map(agendaItems(record.days).flatMap(({ prep, minutes }) => [prep, minutes].flatMap(byMotion)));
  neighbours.set(record, all);
  return all.get(attrs.id) ?? [];
}

function byMotion(text: RichDoc): [string, readonly string[]][] {
  const lines: RichBlock[] = [];
  mapBlocks(text, (line) => {
    lines.push(line);
    return line;
  });
  // A line that speaks of seconding makes the grammar accept the short forms, such as "Bo seconds".
  const read = (sentence: string): MotionText | null => readMotionText(sentence, 'seconded', () => true);
  return lines.flatMap((line, at) => {
    if (line.type !== 'motion') return [];
    const before = sentencesIn(plainText(lines[at - 1] ?? []))
      .slice(-1)
      .filter((sentence) => LEAD_IN.test(sentence));
    const after = lines
      .slice(at + 1, at + 4)
      .flatMap((next) => (next.type === 'paragraph' ? sentencesIn(plainText(next)) : null));
    const end = after.findIndex(
      (sentence) =>
        sentence === null || LEAD_IN.test(sentence) || (read(sentence)?.hasWording && read(sentence)?.mover),
    );
    const own = after.slice(0, end < 0 ? undefined : end).flatMap((sentence) => sentence ?? []);
    return [[line.attrs.id, [...before, ...own].filter((sentence) => read(sentence)?.hasWording === false)]];
  });
}
