// The editor binding beside the stock y-tiptap binding, in Node on happy-dom, so without layout and painting. The two take
// turns key by key. QUORUM_RECORDINGS names a folder of recorded typing.
import { Window } from 'happy-dom';
import * as Y from 'yjs';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { quantile } from '../net/app/key-times.ts';
import { type Recording, recordings, replay, type Writer } from '../renderer/editor/typists/recordings.ts';
import type { Open } from './text/bindings.ts';
import { sentence } from './text/meeting.ts';

const WORDS = Array.from({ length: 270 }, (_, i) => sentence(i))
  .join(' ')
  .split(' ');

export async function bench(): Promise<readonly BenchResult[]> {
  const window = new Window();
  const page = {
    window,
    document: window.document,
    getComputedStyle: window.getComputedStyle.bind(window),
    getSelection: () => null,
  };
  Object.assign(globalThis, page);
  try {
    const { quorum, stock } = await import('./text/bindings.ts');
    const both = [quorum, stock];
    return [
      ...recordings().flatMap((one) =>
        beside(`a local key in ${one.name}, mean`, timeRecording(both, one), 'ms', 1.2),
      ),
      ...beside('a second writer’s key in 5,000 words, median', timeLongText(both, 0), 'ms', 3),
      ...beside('the same, split into 50 lines', timeLongText(both, 49), 'ms', 3),
      ...beside('a paragraph of 50 writers', both.map(bytesOfCrowd), 'bytes', 4),
    ];
  } finally {
    await window.happyDOM.close();
    for (const name of Object.keys(page)) Reflect.deleteProperty(globalThis, name);
  }
}

function beside(
  name: string,
  [own = 0, stock = 0]: readonly number[],
  unit: string,
  goal: number,
): BenchResult[] {
  return [
    figure(name, own, unit),
    figure(`${name}, stock`, stock, unit),
    figure(`${name}, ratio`, own / stock, 'x', goal),
  ];
}

function time(act: () => void): number {
  const start = performance.now();
  act();
  return performance.now() - start;
}

function type({ editor: { view } }: Writer, text: string): void {
  view.dispatch(view.state.tr.insertText(text));
}

function timeRecording(bindings: readonly Open[], recording: Recording): number[] {
  const runs = bindings.map((open) => {
    const writers = Array.from({ length: recording.numAgents }, () => open());
    return { writers, edits: replay(recording, writers), total: 0 };
  });
  const { length } = recording.txns.flatMap(({ patches }) => patches);
  for (let i = 0; i < length; i += 1)
    for (const run of runs) {
      const { value } = run.edits.next();
      if (value) run.total += time(value.edit);
    }
  for (const { editor } of runs.flatMap(({ writers }) => writers)) editor.destroy();
  return runs.map(({ total }) => total / length);
}

function timeLongText(bindings: readonly Open[], splits: number): number[] {
  const text = WORDS.slice(0, 5000).join(' ');
  const runs = bindings.map((open) => {
    const first = open();
    type(first, text);
    for (let i = splits; i > 0; i -= 1)
      first.editor.view.dispatch(first.editor.state.tr.split(Math.floor((i * text.length) / (splits + 1))));
    const writer = open(first);
    first.editor.destroy();
    writer.editor.commands.setTextSelection(Math.floor(0.51 * text.length));
    return { writer, times: [] as number[] };
  });
  for (const key of text.slice(0, 600))
    for (const { writer, times } of runs) times.push(time(() => type(writer, key)));
  for (const { writer } of runs) writer.editor.destroy();
  return runs.map(({ times }) => quantile(times, 0.5));
}

/** Each opens the document in turn, and types three more words. */
function bytesOfCrowd(open: Open): number {
  let writer = open();
  for (let i = 0; i < 50; i += 1) {
    writer.editor.commands.setTextSelection(writer.editor.state.doc.content.size - 1);
    for (const key of ` ${WORDS.slice(3 * i, 3 * i + 3).join(' ')}`) type(writer, key);
    writer.editor.destroy();
    writer = open(writer);
  }
  writer.editor.destroy();
  return Y.encodeStateAsUpdate(writer.doc).length;
}
