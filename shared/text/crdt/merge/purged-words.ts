// A version of a conflict can hold a word that a colleague has corrected since, and whose old characters are purged.
// Leaving those out would show 400 for 4000, so the version gets the word as the colleague corrected it.

import { type Char, type Edit, LOST } from '../model.ts';
import { type Range, type Sequence, sumOf } from './sequence.ts';

const isLost = ({ ghost, text }: Char): boolean => ghost === 'erased' && text === LOST;

export function withWholeWords(
  sequence: Sequence,
  [from, to]: Range,
  version: readonly Char[],
): readonly Char[] {
  if (!version.some(isLost) || version.some(({ ghost }) => ghost === 'virtual')) return version;
  const mayBeDigit = (char?: Char): boolean => char !== undefined && (isLost(char) || /\d/.test(char.text));
  const parts: (readonly Char[])[] = [];
  let [first, start] = [0, from];
  for (const [at, char] of version.entries()) {
    const isInFigure = mayBeDigit(version[at - 1]) && mayBeDigit(version[at + 1]);
    if (!char.marker && (/\S/.test(char.text) || isInFigure)) continue;
    const end = sequence.chars.indexOf(char, start);
    parts.push(corrected(sequence, [start, end], version.slice(first, at)), [char]);
    [first, start] = [at + 1, end + 1];
  }
  return [...parts, corrected(sequence, [start, to], version.slice(first))].flat();
}

/** A word of which nobody's whole form can be read any more is left out, unless it has characters that nobody deleted. */
function corrected(sequence: Sequence, range: Range, word: readonly Char[]): readonly Char[] {
  const { history, scope } = sequence;
  const deletionsOf = (char: Char): Edit[] => history.hiders(char, scope);
  const [lost, left] = [word.filter(isLost), word.filter((char) => !isLost(char))];
  const purges = new Set(lost.flatMap(deletionsOf));
  if (
    purges.size === 0 ||
    left.length === 0 ||
    left.some((char) => char.ghost || deletionsOf(char).length === 0)
  )
    return word;
  const later = sequence.chars
    .slice(...range)
    .flatMap(deletionsOf)
    .filter(({ isPurged }) => !isPurged);
  for (const purge of purges) {
    // The corrector's screen is read as it was before their next deletion in this word.
    const view = history.viewOf(purge);
    const form = sumOf(sequence, range, {
      has: () => false,
      sees: (op) =>
        scope.sees(op) &&
        view.sees(op) &&
        !later.some(
          ({ client, clock }) => client === purge.client && op.client === client && op.clock >= clock,
        ),
    });
    if (!form.some(isLost)) return form;
  }
  return lost;
}
