// @vitest-environment happy-dom
// Two people remove, convert, move and undo what the other's caret is in, and their edits arrive some steps late.
// QUORUM_MEETINGS sets how many meetings they play; QUORUM_SEED the first.
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { toPlace } from '../../../../renderer/editor/binding/shown.ts';
import { TABLE_ACTS } from '../../../../renderer/editor/table/tables.ts';
import { asOneStep, undoManagerOf } from '../../../../renderer/editor/undo.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { containersOf } from '../../../../shared/text/flatten.ts';
import { textOf } from '../../../../shared/text/runs.ts';
import { aim, type Pick, picker } from '../at-random/hands.ts';
import { PICTURE, pasteTable, table, twoIn } from './beside.ts';
import { COMMANDS, type Command, goAnywhere, placesOf } from './commands.ts';
import { closeAll, type Peer, sync } from './peer.ts';
import { expectShown } from './perform.ts';

const MEETINGS = Number(process.env.QUORUM_MEETINGS ?? 10);
const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const STEPS = 50;

const ACTS: [string, Command['run']][] = [
  ...Object.entries(COMMANDS).flatMap(([name, { inline, run }]): typeof ACTS =>
    inline ? [] : [[name, run]],
  ),
  ...Array.from({ length: 6 }, (): typeof ACTS => [
    ['deleteLine', COMMANDS.deleteLine?.run as Command['run']],
    ['changeTable', (peer, _, pick) => TABLE_ACTS[[0, 2, 5, 6, 6, 7][pick(6)] ?? 0]?.run(peer.editor)],
  ]).flat(),
  ['pasteTable', (peer, word) => pasteTable(peer, [word(), word()], [word(), ''])],
  ...['Backspace', 'Delete'].map((key): (typeof ACTS)[0] => [
    `select lines, ${key}`,
    (peer, _, pick) => {
      aim(peer.editor, 'lines', pick);
      peer.press(key);
    },
  ]),
];

const linesOf = ({ text }: Peer) =>
  layoutOf(text).lines.map(({ spans, segments, fields }) => ({
    words: textOf(spans).match(/w\d+/g) ?? ([] as string[]),
    ids: segments.map(({ id }) => id),
    cell: containersOf(fields)
      .findLast((one) => typeof one !== 'string')
      ?.slice(0, 3)
      .join(),
  }));
type Line = ReturnType<typeof linesOf>[number];

function caretLine(peer: Peer): Line | undefined {
  const { doc, selection } = peer.editor.state;
  return linesOf(peer)[toPlace({ layout: layoutOf(peer.text), doc }, selection.head)?.line ?? -1];
}

const overlap = (some: string[], others: string[]) => some.some((one) => others.includes(one));

/** The line that a person chose, followed through a colleague's edits by its words. */
class Choice {
  readonly #peer: Peer;
  #line: Line | undefined;
  /** The words that were on other lines. */
  #others: string[] = [];

  constructor(peer: Peer) {
    this.#peer = peer;
    this.#take(caretLine(peer));
  }

  #take(line: Line | undefined) {
    this.#line = line;
    this.#others = linesOf(this.#peer).flatMap(({ words }) =>
      overlap(words, line?.words ?? []) ? [] : words,
    );
  }

  follow() {
    const line = caretLine(this.#peer);
    if (line && this.#isChosen(line, line.words))
      this.#take({ ...line, words: [...line.words, ...(this.#line?.words ?? [])] });
  }

  #isChosen({ ids, cell }: Line, words: string[]) {
    const chosen = this.#line;
    if (!chosen || overlap(words, chosen.words)) return true;
    if (cell !== chosen.cell) return false;
    if (cell && words.length === 0) return true;
    return (overlap(ids, chosen.ids) || chosen.ids.length === 0) && !overlap(words, this.#others);
  }

  allows(word: string) {
    const line = linesOf(this.#peer).find(({ words }) => words.includes(word));
    // Typing on in a conflict continues one's own version, which may be the one in the margin.
    if (!line) return this.#peer.offered.some((version) => version?.includes(word));
    const company = line.words.filter((other) => other !== word);
    const isOwnLine = company.length === 0 && (!line.cell || line.cell === this.#line?.cell);
    return isOwnLine || this.#isChosen(line, company);
  }
}

/** Mostly into the colleague's line, as far as it has arrived. */
function approach(peer: Peer, colleague: Peer, pick: Pick) {
  const { head } = colleague.editor.state.selection;
  const [near] = placesOf(peer).sort((a, b) => Math.abs(a - head) - Math.abs(b - head));
  if (near !== undefined && pick(4) > 0) peer.selectRange(near);
  else goAnywhere(peer, pick);
}

async function play(seed: number, log: string[]) {
  const pick = picker(seed);
  let count = 0;
  const word = () => `w${++count} `;
  const lines = (...signs: string[]) => signs.map((sign) => sign + word() + word());
  const peers = twoIn(
    lines('', '- ', '  - ', '- '),
    table([word(), word(), word()], [word(), '', `${word()}/- ${word()}`]),
    lines('@ ', 'M '),
    PICTURE,
    lines('1 ', '1 ', '! ', ''),
  );
  const people = peers.map((peer) => {
    goAnywhere(peer, pick);
    return { peer, choice: new Choice(peer), inbox: [] as { at: number; update: Uint8Array }[] };
  });
  for (let step = 0; step < STEPS; step += 1) {
    const who = pick(2);
    const [me, other] = [people[who], people[1 - who]] as [(typeof people)[0], (typeof people)[0]];
    const { peer, inbox } = me;
    const note = (what: string) =>
      log.push(`${who} ${what}: ${peer.outline.join('¶').replaceAll('\n', '↵')}`);
    while (inbox[0] && inbox[0].at <= step) {
      // Several edits may arrive as one.
      const updates = inbox.splice(0, inbox[1] && inbox[1].at <= step ? 1 + pick(2) : 1);
      Y.applyUpdate(peer.doc, Y.mergeUpdates(updates.map(({ update }) => update)));
      me.choice.follow();
      if (!inbox[0] || inbox[0].at > step) note('receives');
    }
    if (placesOf(peer).length === 0) continue;
    const at = step + (seed % 4) * pick(3);
    const send = peer.doc.on('update', (update) => other.inbox.push({ at, update }));
    const kind = pick(10);
    let isChoice = true;
    if (kind < 4) {
      const [typed, { selection }] = [word(), peer.editor.state];
      asOneStep(peer.editor.state, () => peer.type(typed));
      note(`types ${typed}`);
      if (selection.empty)
        expect(me.choice.allows(typed.trim()), 'a word joined a line that its writer did not choose').toBe(
          true,
        );
    } else if (kind < 6) {
      const way = pick(4) ? 'undo' : 'redo';
      const steps = () => undoManagerOf(peer.text)[`${way}Stack`].length;
      const [before, { doc }] = [steps(), peer.editor.state];
      peer.editor.commands[way]();
      note(way);
      expect(before - steps(), 'one press took several steps').toBe(Math.min(before, 1));
      isChoice = peer.editor.state.doc !== doc;
    } else {
      approach(peer, other.peer, pick);
      const [name, act] = (kind < 9 && ACTS[pick(ACTS.length)]) || ['places the caret'];
      asOneStep(peer.editor.state, () => act?.(peer, word, pick));
      note(`${name}, in ${caretLine(peer)?.words}`);
    }
    // The editor takes what happens within one task for one act.
    await Promise.resolve();
    peer.doc.off('update', send);
    if (isChoice) me.choice = new Choice(peer);
  }
  sync(...peers);
  expect(peers[0].content).toEqual(peers[1].content);
  for (const peer of peers) expectShown(peer);
}

test('D66, D180: one press takes one step, and no word joins a line that its writer did not choose', {
  timeout: 60_000 + MEETINGS * 5000,
}, async () => {
  const faults: string[] = [];
  for (let seed = FIRST; seed < FIRST + MEETINGS; seed += 1) {
    const log: string[] = [];
    await play(seed, log).catch(({ message }) =>
      faults.push([`Seed ${seed}: ${message}`, ...log.slice(-8)].join('\n')),
    );
    closeAll();
    // Pending timers would keep every closed editor alive.
    await new Promise((resolve) => setTimeout(resolve));
  }
  expect(faults.join('\n\n')).toBe('');
});
