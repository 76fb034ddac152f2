import { describe, expect, test } from 'vitest';
import { Room } from './room.ts';

export const KEY = 110;
export const PAIRS = [
  ['Budget is next', 'Not approved yet'],
  ['Anna will call', 'Agreed to wait'],
  ['The roof leaks', 'The door sticks'],
  ['I agree', 'I do not'],
  ['12 members', '130 euros'],
  ['Monday', 'Friday'],
  ['We pay now', 'We pay now'],
] as const;

/** `|` is where both click, the second of them `late` keys later; without it, they click at the end. */
export async function typeTogether(
  clients: number[],
  line: string,
  phrases: readonly string[],
  lag: number,
  late = 0,
) {
  const room = new Room([line.replace('|', '')], clients);
  const merged = await room.play(
    function* (typist, i) {
      typist.lag = (lag * KEY) / 2 + 1;
      if (line.includes('|')) typist.selectRange(1 + line.indexOf('|'));
      yield i * late * KEY;
      if (!line.includes('|')) typist.selectRange(typist.editor.state.doc.content.size - 1);
      for (const key of phrases[i] ?? '') {
        if (key === '\n') typist.press('Enter');
        else typist.type(key);
        yield KEY;
      }
    },
    (typist) => expect(typist.offered, typist.shown).toEqual([]),
  );
  return merged.marked.join('\n');
}

/** Declares a test for each pair of phrases at each kind of place in a line. */
export function testAtEveryPlace(clients: number[], pairs: readonly (readonly [string, string])[]) {
  describe.each([
    ['Notes.|', ' _', 'Notes. _ _'],
    ['Notes. |', '_', 'Notes. _ _'],
    ['Start| end', ' _', 'Start _ _ end'],
    ['Start |end', '_ ', 'Start _ _ end'],
    ['Yes|', ', _', 'Yes, _, _'],
    ['Notes|', '\n_', 'Notes\n_\n_'],
    ['Start| end', '\n_', 'Start\n_ _ end'],
    ['|', '_', '_\n_'],
  ])('in %j, each types %j', (line, form, result) => {
    test.each(pairs)('%s; %s', async (a, b) => {
      const phrases = [a, b].map((phrase) => form.replace('_', phrase));
      const right = [result.replace('_', a).replace('_', b), result.replace('_', b).replace('_', a)];
      for (const lag of [1, 2, 4, 27])
        expect(await typeTogether(clients, line, phrases, lag), `lag ${lag}`).toBeOneOf(right);
    });
  });
}
