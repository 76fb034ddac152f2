// Replays a recording of people typing together, in the format of Joseph Gentle's editing-traces, through one editor each.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Editor } from '@tiptap/core';
import { TextSelection } from '@tiptap/pm/state';
import * as Y from 'yjs';

export interface Recording {
  readonly name: string;
  readonly numAgents: number;
  readonly endContent: string;
  readonly txns: readonly {
    agent: number;
    parents: number[];
    patches: [at: number, deleted: number, text: string][];
  }[];
}

export interface Writer {
  readonly doc: Y.Doc;
  readonly editor: Editor;
}

/** The `.json.gz` files in the folder QUORUM_RECORDINGS, or else a made-up recording. */
export function recordings(): Recording[] {
  const folder = process.env.QUORUM_RECORDINGS;
  if (!folder) return [madeUp()];
  const names = readdirSync(folder).filter((name) => name.endsWith('.json.gz'));
  if (names.length === 0) throw new Error(`There is no .json.gz file in ${folder}`);
  return names.map((name) => ({
    ...JSON.parse(gunzipSync(readFileSync(join(folder, name))).toString()),
    name,
  }));
}

/** One types in front of a dash and one behind it, each three keys ahead of what the other has heard. */
function madeUp(): Recording {
  const text = ' The roof leaks, and the door sticks.\nWe pay 4000 now. '.repeat(4);
  const keys = [...text].flatMap((key, i) =>
    [0, 1].map((agent): Recording['txns'][number] => ({
      agent,
      parents: [2 * i - 1 + agent, 2 * i - 6 - agent].map((parent) => Math.max(0, parent)),
      patches: [[i + agent * (1 + Math.max(0, i - 3)), 0, key]],
    })),
  );
  return {
    name: 'made-up typing',
    numAgents: 2,
    endContent: `${text}-${text}`,
    txns: [{ agent: 0, parents: [], patches: [[0, 0, '-']] }, ...keys],
  };
}

export const textIn = ({ editor: { state } }: Writer) =>
  state.doc.textBetween(0, state.doc.content.size, '\n');

/** Yields each edit, to be made by the caller, once its writer has received exactly what they had seen. */
export function* replay<W extends Writer>({ txns }: Recording, writers: readonly W[]) {
  const updates: Uint8Array[][] = [];
  const known = writers.map(() => new Set<number>());
  const catchUp = (agent: number, parents: readonly number[]) => {
    const missing: number[] = [];
    const queue = [...parents];
    for (const i of queue) {
      if (known[agent]?.has(i)) continue;
      known[agent]?.add(i);
      missing.push(i);
      queue.push(...(txns[i]?.parents ?? []));
    }
    const { doc } = writers[agent] as W;
    const news = missing.sort((a, b) => a - b).flatMap((i) => updates[i] ?? []);
    if (news.length > 0)
      Y.transact(doc, () => news.map((update) => Y.applyUpdate(doc, update)), 'network', false);
  };
  for (const [index, { agent, parents, patches }] of txns.entries()) {
    const writer = writers[agent] as W;
    catchUp(agent, parents);
    updates[index] = [];
    const note = writer.doc.on('update', (update) => updates[index]?.push(update));
    for (const [at, deleted, text] of patches) {
      select(writer.editor, at, at + deleted);
      yield { index, writer, edit: () => replace(writer.editor, deleted, text) };
    }
    writer.doc.off('update', note);
    known[agent]?.add(index);
  }
  for (const agent of writers.keys()) catchUp(agent, [...txns.keys()]);
}

/** One character is deleted by Backspace, without being selected. */
function select({ state, view }: Editor, from: number, to: number) {
  const position = (offset: number) => {
    let [line, end] = [0, state.doc.child(0).content.size];
    // The stock binding can lose text, and then has less than the recording counts on.
    while (end < offset && line + 1 < state.doc.childCount) end += state.doc.child(++line).content.size + 1;
    return Math.min(offset, end) + line + 1;
  };
  const selection = TextSelection.create(state.doc, position(to - from === 1 ? to : from), position(to));
  if (!selection.eq(state.selection)) view.dispatch(state.tr.setSelection(selection));
}

function replace({ state: { tr, selection }, view }: Editor, deleted: number, text: string) {
  const { $from, from, to } = selection;
  if (deleted > 0) tr.delete(deleted > 1 ? from : to - ($from.parentOffset > 0 ? 1 : 2), to);
  for (const [i, line] of text.split('\n').entries()) {
    if (i > 0) tr.split(tr.selection.head);
    if (line) tr.insertText(line);
  }
  view.dispatch(tr);
}
