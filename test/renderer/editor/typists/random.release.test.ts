// @vitest-environment happy-dom
// Both halves of rule D69, after every delivery, for two to four people who type key by key on the same lines.
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { undoManagerOf } from '../../../../renderer/editor/undo.ts';
import { knownFaults, LIMITS, type Meeting, playMeetings } from '../corrections/seeds.ts';
import { Room, type Typist } from './room.ts';

const wordsIn = (text: string) => text.match(/[\p{L}\p{N}]+/gu) ?? [];
const lettersIn = (text: string) => [...wordsIn(text).join('')];

function open(meeting: Meeting, lines: readonly string[]) {
  const { seed, pick, log } = meeting;
  const clients = Array.from({ length: 2 + pick(3) }, (_, i) => 1000 + (seed % 2 ? i : -i));
  const room = new Room(lines, clients);
  const any = <T>(list: readonly T[]) => list[pick(list.length)] as T;
  for (const typist of room.typists) typist.lag = any([0, 60, 200, 200, 600, 1500]);
  const note = (typist: Typist, what: string) => {
    const line = [typist.marked.join('¶'), ...typist.offered].join(' | ');
    log.push(`${room.typists.indexOf(typist)} ${what} @${typist.editor.state.selection.head}: ${line}`);
    if (what === 'hears') meeting.merges += 1;
  };
  const wait = () => (pick(25) === 0 ? any([800, 3000, 12_000]) : 60 + pick(120));
  return { room, any, note, wait };
}

function lineEnds({ editor }: Typist) {
  const ends: number[] = [];
  editor.state.doc.forEach((node, pos) => void ends.push(pos + node.nodeSize - 1));
  return ends;
}

const WORDS = 'the The then a and Anna agreed not no now I we will 4 40 400 budget'.split(' ');

// Two lone words typed offline are rival answers, so there everybody types phrases.
test.each([
  ['new words typed live', false],
  ['phrases typed offline', true],
])('D69: %s are all shown, whole and undisputed', LIMITS, (_, isOffline) =>
  playMeetings(
    async (meeting) => {
      const { pick } = meeting;
      const lines = ['Roof leaks', 'Door sticks '];
      const { room, any, note, wait } = open(meeting, lines);
      // Each typist's keys go into a Y.Text of their own.
      const check = (typist: Typist, what: string) => {
        note(typist, what);
        const typed = room.typists.map((_, i) => typist.witness.getText(`${i}`).toString());
        expect(wordsIn(typist.shown).sort().join(' ')).toBe(
          wordsIn([...lines, ...typed].join(' '))
            .sort()
            .join(' '),
        );
        expect(typist.offered).toEqual([]);
      };
      await room.play(
        function* (typist, i) {
          const keys = typist.witness.getText(`${i}`);
          const undo = new Y.UndoManager(keys, { captureTimeout: Number.POSITIVE_INFINITY });
          const steps = () => undoManagerOf(typist.text).undoStack.length;
          const press = (key: string, lead = '') => {
            const before = steps();
            if (key.length > 1) typist.press(key);
            else typist.type(key);
            if (steps() > before) undo.stopCapturing();
            if (key === 'Backspace') keys.delete(keys.length - 1, 1);
            else keys.insert(keys.length, lead + (key === 'Enter' ? '\n' : key));
            check(typist, `[${key}]`);
            return wait();
          };
          for (let phrases = 1 + pick(3); phrases > 0; phrases -= 1) {
            yield pick(1500);
            const comeBack = isOffline && pick(2) === 0 ? room.leave(typist) : null;
            if (pick(6) === 0) room.drop(typist, pick(8000), false);
            typist.selectRange(any(lineEnds(typist)));
            yield pick(2) * pick(400);
            if (pick(5) === 0) yield press('Enter');
            else if (/\S$/.test(typist.editor.state.selection.$head.nodeBefore?.text ?? '')) yield press(' ');
            for (let words = (isOffline ? 2 : 1) + pick(3); words > 0; words -= 1) {
              for (const [at, key] of [...any(WORDS)].entries()) {
                const lead = at === 0 ? ' ' : '';
                if (pick(12) === 0) {
                  yield press('q', lead);
                  yield press('Backspace');
                }
                yield press(key, lead);
              }
              if (words > 1) yield press(!isOffline && pick(8) === 0 ? 'Enter' : ' ');
            }
            comeBack?.();
            if (isOffline || pick(6) > 0) continue;
            typist.editor.commands.undo();
            while (undo.undoStack.length > steps()) undo.undo();
            check(typist, 'undo');
          }
        },
        (typist) => check(typist, 'hears'),
      );
    },
    isOffline ? [500274] : [453, 500056, 810092],
    3,
  ),
);

/** Letters that are each typed once, so that the screen tells which one it shows. */
const ALPHABET = Array.from({ length: 0x500 }, (_, code) => String.fromCharCode(code)).filter((letter) =>
  /[\p{Ll}\p{Lu}]/u.test(letter),
);

test('D69: among corrections, each letter is shown or offered, in a word that somebody wrote', LIMITS, () =>
  playMeetings(
    correctWords,
    [
      504, 589, 660, 20633, 70067, 70715, 90567, 90649, 130585, 130630, 130798, 200551, 300131, 500561,
      920194, 1140143, 1250407,
    ],
    3,
  ),
);

knownFaults(correctWords, { 1030041: 'OPhijkRS', 1030316: 'SMOU' });

async function correctWords(meeting: Meeting): Promise<void> {
  const { pick } = meeting;
  const lines = ['ABC DEFG', 'HIJ'];
  const { room, any, note, wait } = open(meeting, lines);
  let used = 10;
  const start = new Y.Doc();
  start.getText().insert(0, lettersIn(lines.join()).join(''));
  for (const { witness } of room.typists) Y.applyUpdate(witness, Y.encodeStateAsUpdate(start));
  const versionsOf = ({ text }: Typist) =>
    findFindings(text).flatMap(({ versions }) => versions.map(({ parts }) => parts.join('')));
  const onScreen = (typist: Typist) => [typist.shown, ...versionsOf(typist)].join(' ');
  const written = new Set(wordsIn(lines.join()));
  /** Letters typed in front of a word. They may be a new word that has yet to get its space. */
  const inFront = new Set<string>();
  /** Letters of words that somebody split or joined with Enter or Backspace. What another types there meanwhile is shown. */
  const broken = new Set<string>();
  const isWritten = (word: string): boolean =>
    word === '' ||
    written.has(word) ||
    written.has([...word].filter((letter) => !inFront.has(letter)).join('')) ||
    [...written].some((one) => one.endsWith(word) && inFront.has(one.at(-word.length - 1) ?? '')) ||
    (inFront.has(word.charAt(0)) && isWritten(word.slice(1)));
  const check = (typist: Typist, what: string) => {
    note(typist, what);
    const screen = onScreen(typist);
    expect(
      [...typist.witness.getText().toString()].filter((letter) => !screen.includes(letter)),
      'lost',
    ).toEqual([]);
    const invented = wordsIn(typist.shown).filter(
      (word) =>
        !isWritten(word) &&
        ![word, ...written].some(
          (one) => one.includes(word) && [...one].some((letter) => broken.has(letter)),
        ),
    );
    expect(invented, 'invented').toEqual([]);
  };
  await room.play(
    function* (typist) {
      const letters = typist.witness.getText();
      /** Each letter with its undo step. */
      const own = new Map<string, number>();
      const remove = (gone: readonly string[]) => {
        for (const letter of gone) {
          const at = letters.toString().indexOf(letter);
          if (at >= 0) letters.delete(at, 1);
        }
      };
      const press = (key: string) => {
        const { $from, from, to } = typist.editor.state.selection;
        const { doc, schema } = typist.editor.state;
        const start = key === 'Backspace' && from === to ? from - 1 : from;
        const before = $from.parent.textContent.slice(0, $from.parentOffset).split(' ').at(-1) ?? '';
        const [offered, earlier] = [typist.offered.join(), onScreen(typist)];
        const reach = [Math.max(0, start - 2), Math.min(to + 1, doc.content.size)] as const;
        const isOnLetters = ALPHABET.includes(key) || doc.textBetween(start, to).trim() !== '';
        const isOnDispute = isOnLetters && doc.rangeHasMark(...reach, schema.mark('disputed'));
        const after = $from.parent.textContent.slice(to - $from.start()).split(' ')[0] ?? '';
        const isBreak = key === 'Enter' ? before && after : start < $from.start();
        for (const letter of isBreak ? before + after : '') broken.add(letter);
        if (key === 'undo') typist.editor.commands.undo();
        else if (key.length > 1) typist.press(key);
        else typist.type(key);
        const screen = onScreen(typist);
        const gone = (text: string) => lettersIn(text).filter((letter) => !screen.includes(letter));
        const steps = undoManagerOf(typist.text).undoStack.length;
        if (key === 'undo') remove([...own].flatMap(([letter, step]) => (step > steps ? letter : [])));
        else {
          // In a conflict, it acts on one's own version, whichever is shown.
          if (key === 'Backspace')
            remove(
              gone(offered)
                .filter((letter) => own.has(letter))
                .slice(-1),
            );
          remove([...lettersIn(doc.textBetween(start, to)), ...(isOnDispute ? gone(offered) : [])]);
          const meant = key.length === 1 ? before + key + after : '';
          for (const word of wordsIn(`${screen} ${meant}`)) written.add(word);
        }
        if (ALPHABET.includes(key)) {
          letters.insert(0, key);
          own.set(key, steps);
        }
        // Undo puts letters in front of a word just as typing does.
        for (const letter of lettersIn(screen).filter((one) => !earlier.includes(one))) {
          const [left = '', right] =
            wordsIn(screen)
              .find((word) => word.includes(letter))
              ?.split(letter) ?? [];
          const isFirst = [...left].every((one) => inFront.has(one));
          if (isFirst && [...(right ?? '')].some((one) => earlier.includes(one))) inFront.add(letter);
        }
        check(typist, `[${key}]`);
        return wait();
      };
      for (let bursts = 1 + pick(3); bursts > 0; bursts -= 1) {
        yield pick(1500);
        if (pick(5) === 0) room.drop(typist, pick(8000), pick(2) === 0);
        const $end = typist.editor.state.doc.resolve(any(lineEnds(typist)));
        const at = $end.pos - pick(2) * pick($end.parentOffset + 1);
        typist.selectRange(pick(5) === 0 ? Math.max($end.start(), at - pick(6)) : at, at);
        note(typist, `clicks ${typist.editor.state.selection.from}`);
        for (let keys = 1 + pick(8); keys > 0; keys -= 1) {
          const other = any([' ', ' ', ' ', ' ', 'Backspace', 'Backspace', 'Backspace', 'Enter', 'undo']);
          yield press(pick(3) === 0 ? other : (ALPHABET[used++] ?? ''));
        }
      }
    },
    (typist) => check(typist, 'hears'),
  );
}
