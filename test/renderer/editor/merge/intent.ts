// What people meant by their edits, judged only from what each saw before and after, and whether a merge keeps it.
import type { RichDoc } from '../../../../shared/text/rich-text.ts';
import { type Command, WORD } from './commands.ts';

type Attrs = Readonly<Record<string, unknown>>;
interface Node {
  readonly type: string;
  readonly text?: string;
  readonly attrs?: Attrs;
  readonly content?: readonly Node[];
}

export interface View {
  readonly lines: readonly (readonly string[])[];
  readonly actions: readonly { readonly attrs: Attrs; readonly words: readonly string[] }[];
  /** What is in the text besides whole words. */
  readonly debris: string;
}

export interface Edit {
  readonly who: number;
  readonly command: Command;
  /** The words of the caret's line. */
  readonly at: readonly string[];
  /** What the person saw at first, and after each change that the command made. */
  readonly views: readonly View[];
}

export function viewOf(doc: RichDoc): View {
  const texts: string[] = [];
  const actions: View['actions'][number][] = [];
  const visit = ({ type, attrs = {}, content = [] }: Node) => {
    const from = texts.length;
    if (content.some(({ text }) => text)) texts.push(content.map(({ text }) => text ?? '\n').join(''));
    else content.forEach(visit);
    if (type === 'actionItem') actions.push({ attrs, words: texts[from]?.match(WORD) ?? [] });
  };
  visit(doc);
  return {
    lines: texts.map((text) => text.match(WORD) ?? []),
    actions,
    debris: texts.join('').replace(WORD, '').trim(),
  };
}

const ends = ({ views }: Edit) => [views[0], views.at(-1)] as [View, View];
const wordsIn = ({ lines }: View) => new Set(lines.flat());
const pairsIn = (lines: View['lines']) =>
  lines.flatMap((line) => line.slice(1).map((word, i) => [line[i] ?? '', word] as const));
const inOrder = ({ lines }: View, a: string, b: string) =>
  lines.some((line) => line.includes(a) && line.indexOf(b) > line.indexOf(a));

/** `start` is what all had when they parted; `offered` the versions among which the merge asks people to choose. */
export function violations(
  start: View,
  edits: readonly Edit[],
  merged: View,
  offered: readonly string[],
): string[] {
  return [
    ...checkWords(start, edits, merged, offered.join(' ').match(/w\d+/g) ?? []),
    ...checkSentences(start, edits, merged),
    ...checkActions(start, edits, merged),
  ];
}

/** Each word that nobody deleted is there once, and each deleted word is gone, unless it is in a disputed version. */
function* checkWords(start: View, edits: readonly Edit[], merged: View, disputed: readonly string[]) {
  const expected = new Map(start.lines.flat().map((word) => [word, 1]));
  for (const edit of edits) {
    const [before, after] = ends(edit).map(wordsIn) as [Set<string>, Set<string>];
    for (const word of after) if (!expected.has(word)) expected.set(word, 1);
    for (const word of before) if (!after.has(word) && edit.command.deletes) expected.set(word, 0);
  }
  const all = merged.lines.flat();
  for (const [word, count] of expected) {
    const found = all.filter((other) => other === word).length;
    if (found !== count && !(found < 2 && disputed.includes(word.trim())))
      yield `${word}is there ${found} times, not ${count}`;
  }
  if (merged.debris) yield `broken words: ${merged.debris}`;
}

/**
 * Neighbours at the start, and a typed word and its neighbours, stay in one line and in order, unless someone parted them.
 * A cut between two words may fall anywhere among the words that its maker did not see there.
 */
function* checkSentences(start: View, edits: readonly Edit[], merged: View) {
  const views = [start, ...edits.flatMap((edit) => edit.views)];
  const seenPairs = views.flatMap(({ lines }) => pairsIn(lines));
  const there = wordsIn(merged);
  const required = pairsIn(start.lines);
  const [cutAfter, cutBefore] = [new Set<string>(), new Set<string>()];
  const spread = (word: string, side: 0 | 1, seen: Set<string>, done = new Set([word])) => {
    (side === 0 ? cutAfter : cutBefore).add(word);
    for (const pair of seenPairs) {
      const next = pair[1 - side] ?? '';
      if (pair[side] !== word || done.has(next)) continue;
      (side === 0 ? cutBefore : cutAfter).add(next);
      if (!seen.has(next)) spread(next, side, seen, done.add(next));
    }
  };
  for (const edit of edits) {
    const [before, after] = ends(edit);
    const [had, has] = [wordsIn(before), wordsIn(after)];
    required.push(...pairsIn(after.lines).filter((pair) => pair.some((word) => !had.has(word))));
    if (edit.command.inline) continue;
    const kept = new Set([...had].filter((word) => has.has(word)));
    const pairsOf = ({ lines }: View) => pairsIn(lines.map((line) => line.filter((word) => kept.has(word))));
    // A join makes neighbours only for those who have seen it, and a cut word leaves both of its own.
    const all = edit.views.map((view) => new Set(pairsOf(view).map(String)));
    const changed = edit.views
      .flatMap(pairsOf)
      .filter((pair) => !all.every((pairs) => pairs.has(String(pair))));
    for (const [a, b] of changed) {
      spread(a, 0, kept);
      spread(b, 1, kept);
      // Where a word beside the cut was deleted, its neighbours and its replacement are beside the cut.
      if (!there.has(a)) for (const [x, y] of seenPairs) if (y === a) spread(x, 0, kept);
      if (!there.has(b)) for (const [x, y] of seenPairs) if (x === b) spread(y, 1, kept);
    }
    // Words typed before a line's first word stay with the line's start, which Enter or a cut there may leave behind.
    const [first = ''] = edit.at;
    const isOwn = (view: View) => view.lines.some((line) => line[0] === first);
    if (kept.has(first) && (edit.command.leavesStart || !edit.views.every(isOwn))) spread(first, 1, kept);
  }
  for (const [a, b] of required)
    if (there.has(a) && there.has(b) && !inOrder(merged, a, b) && !(cutAfter.has(a) && cutBefore.has(b)))
      yield `${a}and ${b}were parted`;
}

/** Each action that nobody removed keeps its id, and each field has a value that someone last gave it. */
function* checkActions(start: View, edits: readonly Edit[], merged: View) {
  const find = ({ actions }: View, id: unknown) => actions.filter(({ attrs }) => attrs.id === id);
  const made = edits.flatMap((edit) => {
    const [before, after] = ends(edit);
    // Of two people who reshape one line, one wins.
    const isContested = edits.some(({ who, command }) => who !== edit.who && !command.inline);
    return isContested ? [] : after.actions.filter(({ attrs }) => find(before, attrs.id).length === 0);
  });
  for (const { attrs } of [...start.actions, ...made]) {
    const changes = edits.map((edit) => ends(edit).map((view) => find(view, attrs.id)[0]?.attrs));
    if (changes.some(([before, after]) => before && !after)) continue;
    const found = find(merged, attrs.id);
    if (found.length !== 1) yield `action ${attrs.id} is there ${found.length} times`;
    for (const [name, value] of Object.entries(found[0]?.attrs ?? {})) {
      const written = changes.flatMap(([before, after]) =>
        before && after && `${before[name]}` !== `${after[name]}` ? `${after[name]}` : [],
      );
      if (!(written.length > 0 ? written : [`${attrs[name]}`]).includes(`${value}`))
        yield `action ${attrs.id} has ${name} ${value}`;
    }
  }
}
