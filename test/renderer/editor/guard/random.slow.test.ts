// @vitest-environment happy-dom
// Every editing key and toolbar command, with random selections over all kinds of line: alone, and beside a colleague who is
// offline. QUORUM_MEETINGS sets how many meetings are played; QUORUM_SEED the first.
import type { Node } from '@tiptap/pm/model';
import { NodeSelection, TextSelection } from '@tiptap/pm/state';
import { expect, test } from 'vitest';
import { kindOf } from '../../../../renderer/editor/line-nodes.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { clearFormatting } from '../../../../renderer/editor/nodes/marks.ts';
import { toggleNumbering } from '../../../../renderer/editor/nodes/renumber.ts';
import { TABLE_ACTS } from '../../../../renderer/editor/table/tables.ts';
import { LINE_FORMS } from '../../../../renderer/editor/typed/line-forms.ts';
import { beginStep, undoManagerOf } from '../../../../renderer/editor/undo.ts';
import { ALL_LINE_KINDS, LINE_KINDS } from '../../../../shared/text/line-kinds.ts';
import { aim, type Pick, picker } from '../at-random/hands.ts';
import { mayGo } from '../at-random/may-go.ts';
import { twoIn } from '../merge/beside.ts';
import { closeAll, type Peer, sync } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';
import { twoWithFacts } from './facts.ts';

const MEETINGS = Number(process.env.QUORUM_MEETINGS ?? 3);
const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const WORD = /w\d{3}/g;

/**
 * Which lines an act may take the facts of. `covered`: those whose words are all selected. `selected`: those with a selected
 * word, or the caret. `only`: that line, if it is the only one. `start`: as `covered`, and the one that the caret begins.
 */
type Takes = 'nothing' | 'covered' | 'start' | 'only' | 'selected' | 'branch' | 'table';
type Act = readonly [name: string, takes: Takes, run: (peer: Peer, word: () => string) => unknown];

const keys = (takes: Takes, names: string): Act[] =>
  names.split(' ').map((name) => [name, takes, (peer) => peer.press(name)]);
const typing = (takes: Takes, ...texts: string[]): Act[] =>
  texts.map((text) => [`type "${text}"`, takes, (peer) => peer.type(text)]);
const STYLES = ['bullets', 'numbers', 'heading', 'code'];

const ACTS: readonly Act[] = [
  ...keys(
    'covered',
    'Delete Delete Delete Ctrl-Delete Ctrl-Backspace Shift-Backspace Enter Enter Shift-Enter',
  ),
  ...keys('start', 'Backspace Backspace'),
  ...keys('nothing', 'Tab Shift-Tab Alt-Shift-ArrowUp Alt-Shift-ArrowDown Ctrl-b Ctrl-Shift-b'),
  ...keys('only', 'Ctrl-Alt-0 Ctrl-Alt-2 Ctrl-Alt-c Ctrl-Shift-8 Ctrl-Shift-9'),
  ...keys('selected', 'Ctrl-Shift-a Ctrl-Shift-d'),
  ...typing('covered', '# ', '- ', '1. ', '> ', '``` ', '---'),
  ['type a word', 'covered', (peer, word) => peer.type(word())],
  ['cut', 'covered', (peer) => peer.clip('cut')],
  ['copy', 'nothing', (peer) => peer.clip('copy')],
  ['paste', 'covered', (peer) => peer.clip('paste')],
  ['clear formatting', 'nothing', ({ editor }) => clearFormatting(editor)],
  ['numbering', 'nothing', ({ editor }) => editor.commands.command(toggleNumbering)],
  ['Heading 3', 'only', ({ editor }) => editor.commands.setHeading({ level: 3 })],
  ['delete lines', 'branch', ({ editor }) => deleteLines(editor)],
  ...TABLE_ACTS.slice(4).map(({ id, run }): Act => [id, 'table', ({ editor }) => run(editor)]),
  ...LINE_FORMS.map(
    ({ id, make }): Act => [
      id,
      id in LINE_KINDS ? 'selected' : STYLES.includes(id) ? 'only' : id === 'divider' ? 'covered' : 'nothing',
      ({ editor }) => make(editor.chain()).run(),
    ],
  ),
];

interface Line {
  readonly id: string | undefined;
  readonly facts: string;
  readonly from: number;
  readonly to: number;
  /** The end of its last progress note. */
  readonly end: number;
}

function linesOf(doc: Node): Line[] {
  const lines: Line[] = [];
  doc.descendants((node, pos) => {
    if (!node.isTextblock && !kindOf(node)) return true;
    const inset = node.isTextblock ? 1 : 2;
    const to = pos + inset + (node.isTextblock ? node : node.child(0)).content.size;
    const facts = JSON.stringify([kindOf(node), node.attrs]);
    lines.push({ id: node.attrs.id, facts, from: pos + inset, to, end: pos + node.nodeSize - inset });
    return false;
  });
  return lines;
}

const factsOf = ({ editor }: Peer) => linesOf(editor.state.doc).flatMap(({ id, facts }) => (id ? facts : []));
const show = (peer: Peer) => peer.outline.join('¶').replaceAll('\n', '↵');
const any = <T>(list: readonly T[], pick: Pick) => list[pick(list.length)] as T;

/** The facts that must outlast an act at the selection. */
function factsToKeep({ editor }: Peer, takes: Takes): string[] {
  const { doc, selection } = editor.state;
  const { from, empty } = selection;
  const lines = linesOf(doc);
  const within = (margin: number) =>
    lines.filter((line) =>
      selection.ranges.some(
        ({ $from, $to }) => $from.pos + margin <= line.end && line.from + margin <= $to.pos,
      ),
    );
  const [touched, inner] = [within(0), within(1)];
  const isCovered = (line: Line) =>
    // One key deletes the only letter.
    selection.ranges.some(({ $from, $to }) => $from.pos <= line.from && line.to <= $to.pos) ||
    (line.to - line.from <= 1 && touched.includes(line));
  const mayLose = (line: Line): boolean => {
    if (takes === 'branch' || takes === 'table') return mayGo(takes, editor).has(line.id ?? '');
    if (takes === 'selected') return (inner.length > 0 ? inner : touched).includes(line);
    if (takes === 'only')
      return inner.length === 0 ? touched[0] === line : inner.length === 1 && inner[0] === line;
    if (takes === 'nothing') return false;
    return isCovered(line) || line.from === line.to || (takes === 'start' && empty && from === line.from);
  };
  return lines.flatMap((line) => (line.id && !mayLose(line) ? line.facts : []));
}

function select(peer: Peer, pick: Pick): string {
  aim(peer.editor, any(['caret', 'caret', 'words', 'lines', 'lines'] as const, pick), pick);
  const { doc, selection } = peer.editor.state;
  const { from, to } = selection;
  const words = (start: number, end: number) => doc.textBetween(start, end, '¶');
  return `${words(0, from).slice(-6)}[${words(from, to)}]${words(to, doc.content.size).slice(0, 6)}`;
}

/** Runs an act as a step of its own, and checks that it takes no other facts than it may. */
async function perform(peer: Peer, [, takes, run]: Act, word: () => string) {
  const kept = factsToKeep(peer, takes);
  const isText = peer.editor.state.selection instanceof TextSelection;
  beginStep(peer.editor.state);
  run(peer, word);
  // The editor takes what happens within one task for one act.
  await Promise.resolve();
  const left = factsOf(peer);
  const lost = kept.filter((facts) => !left.includes(facts));
  if (lost.length > 0) throw new Error(`Lost: ${lost}`);
  expectShown(peer);
  const { selection } = peer.editor.state;
  // The next letter would replace it.
  if (isText && selection instanceof NodeSelection && !selection.node.isLeaf)
    throw new Error('A whole line got selected');
}

function wordSource() {
  let count = 100;
  return () => `w${++count} `;
}

async function playAlone(pick: Pick, log: string[]) {
  const word = wordSource();
  const [peer] = twoWithFacts(word);
  expect(new Set(factsOf(peer).map((facts) => JSON.parse(facts)[0]))).toEqual(new Set(ALL_LINE_KINDS));
  for (const act of ACTS) {
    const selection = select(peer, pick);
    const [before, { doc }] = [factsOf(peer), peer.editor.state];
    log.splice(0, 2, show(peer), `${act[0]} at ${selection}`);
    await perform(peer, act, word).finally(() => log.splice(2, 1, show(peer)));
    // Most edits are undone, so that the text keeps its lines.
    const hasLost = before.some((facts) => !factsOf(peer).includes(facts));
    if (peer.editor.state.doc.eq(doc) || (!hasLost && pick(3) === 0)) continue;
    peer.editor.commands.undo();
    expect(factsOf(peer), 'one Undo restores the facts').toEqual(expect.arrayContaining(before));
  }
}

/** In the text, or in a version of a conflict. */
const wordsOf = (peer: Peer): string[] => [show(peer), ...peer.offered].join().match(WORD) ?? [];

function missing(peer: Peer, words: readonly string[]): string[] {
  const shown = wordsOf(peer);
  return words.filter((one) => !shown.includes(one));
}

const WAYS = ['undo', 'undo', 'redo'] as const;

const atStart = (peer: Peer) => peer.selectRange(peer.editor.state.selection.$head.start());
const atEnd = (peer: Peer) => peer.selectRange(peer.editor.state.selection.$head.end());

/** Every way in which the caret's line becomes an action item. */
const TO_ACTION: readonly Act[] = [
  ...ACTS.filter(([name]) => name === 'actionItem' || name === 'Ctrl-Shift-a'),
  [
    'new line',
    'selected',
    (peer, word) => atEnd(peer).press('Enter').type(word()).editor.commands.convertLine('actionItem'),
  ],
  ['label', 'selected', (peer) => atStart(peer).type('a: ')],
  ['label, taken back', 'selected', (peer) => atStart(peer).type('[] ').press('Backspace')],
  [
    'reading',
    'selected',
    (peer) => atEnd(atEnd(atStart(peer).type('Action - ')).type('by Friday')).press('Enter'),
  ],
];

/** The chair uses every command. The colleague types and undoes, mostly offline, and often in the chair's line. */
async function playApart(pick: Pick, log: string[]) {
  const word = wordSource();
  const peers =
    pick(3) === 0 ? twoWithFacts(word) : twoIn([word() + word(), '', `- ${word()}`, `@ ${word()}`]);
  const [chair, colleague] = peers;
  if (pick(4) > 0) colleague.offline();
  const caretOf = ({ editor }: Peer) => editor.state.selection.head;
  /** The words that the colleague typed, by undo step. */
  const steps = { undo: [] as string[][], redo: [] as string[][] };
  const typed = new Set<string>();
  let hasPasted = false;
  /** The colleague's words that they have not undone, and those that the chair has removed. */
  const [standing, removed] = [new Set<string>(), new Set<string>()];

  async function chairActs(): Promise<string> {
    const before = wordsOf(chair);
    const way = pick(4) === 0 && any(WAYS, pick);
    const isToAction = pick(2) === 0;
    const act = any(isToAction ? TO_ACTION : ACTS, pick);
    const place = way
      ? ''
      : isToAction || pick(2) === 0
        ? goNear(chair, caretOf(colleague))
        : select(chair, pick);
    if (way) chair.editor.commands[way]();
    else await perform(chair, act, word);
    const gone = missing(chair, before);
    // Undoing a paste, or the choice of one version, takes that copy of the words away.
    if (way === 'undo' && !hasPasted)
      expect(
        gone.filter((one) => typed.has(one)),
        'Undo took words',
      ).toEqual([]);
    if (!way && isToAction) expect(gone, 'a conversion took words').toEqual([]);
    hasPasted ||= !way && act[0] === 'paste';
    for (const one of gone) removed.add(one);
    return way || `${act[0]} at ${place}`;
  }

  async function colleagueActs(): Promise<string> {
    const before = wordsOf(colleague);
    const way = pick(3) === 0 && any(WAYS, pick);
    const words = way ? (steps[way].pop() ?? null) : [word(), word(), word()].map((one) => one.trim());
    if (!words) return `has nothing to ${way}`;
    const place = way || pick(3) === 0 ? '' : goNear(colleague, caretOf(chair) + pick(2) * pick(40));
    const isNewLine = !way && pick(4) === 0;
    if (way) colleague.editor.commands[way]();
    else {
      if (!colleague.editor.state.selection.empty) goNear(colleague, caretOf(colleague));
      const { undoStack } = undoManagerOf(colleague.text);
      const { length } = undoStack;
      const type = () => (isNewLine ? colleague.press('Enter') : colleague).type(`${words.join(' ')} `);
      await perform(colleague, ['', 'covered', type], word);
      while (undoStack.length > steps.undo.length + 1 && undoStack.length > length) steps.undo.push([]);
      steps.redo = [];
    }
    steps[way === 'undo' ? 'redo' : 'undo'].push(words);
    for (const one of words) {
      typed.add(one);
      standing[way === 'undo' ? 'delete' : 'add'](one);
    }
    const gone = missing(colleague, before).filter(
      (one) => (!typed.has(one) || standing.has(one)) && !removed.has(one),
    );
    expect(gone, 'words of another step went').toEqual([]);
    return way || `types ${words}${isNewLine ? ' after Enter' : ''} at ${place}`;
  }

  log.push(show(chair));
  for (let step = 1; step <= 20; step += 1) {
    const peer = any(peers, pick);
    log.push(peer === chair ? 'chair' : 'colleague');
    const name = await (peer === chair ? chairActs() : colleagueActs());
    log.push(`${log.pop()} ${name}: ${show(peer)}`);
    await Promise.resolve();
    if (pick(5) > 0 && step < 20) continue;
    sync(...peers);
    log.push(`sync: ${chair.marked.join('¶')}`);
    expect(colleague.content).toEqual(chair.content);
    for (const one of peers) expectShown(one);
    const lost = missing(chair, [...standing]).filter((one) => !removed.has(one));
    expect(lost, 'words went that nobody deleted').toEqual([]);
  }
}

/** Puts the caret between the words nearest to `pos`, and returns their line. */
function goNear(peer: Peer, pos: number): string {
  const places: number[] = [];
  peer.editor.state.doc.descendants((node, start) => {
    if (!node.isTextblock) return;
    const text = node.textBetween(0, node.content.size, '', '\n');
    places.push(start + 1, ...[...text.matchAll(/ /g)].map(({ index }) => start + index + 2));
  });
  const [near = 0] = places.sort((a, b) => Math.abs(a - pos) - Math.abs(b - pos));
  const { parent, parentOffset } = peer.selectRange(near).editor.state.selection.$head;
  return `"${parent.textContent}" at ${parentOffset}`;
}

test.each([
  ['no fact goes unless its line is deleted or converted, and one Undo restores it', playAlone],
  ['no word goes beside a colleague who types and undoes offline', playApart],
])('%s', { timeout: 60_000 + MEETINGS * 5000 }, async (_, play) => {
  const faults: string[] = [];
  for (let seed = FIRST; seed < FIRST + MEETINGS; seed += 1) {
    const log: string[] = [];
    await play(picker(seed), log).catch(({ message }) =>
      faults.push([`Seed ${seed}: ${message}`, ...log.slice(-12)].join('\n')),
    );
    closeAll();
    // Pending timers would keep every closed editor alive.
    await new Promise((resolve) => setTimeout(resolve));
  }
  expect(faults.join('\n\n')).toBe('');
});
