// Two editors and a viewer share a series, and press whatever is offered. They also type, go offline, reload, and skip
// time. A walk fails at an error page, an uncaught or logged error, a page that does not open or offers no control, or a dialog
// that Escape does not close. It does not check what the minutes say, and uses no WebRTC.
//   QUORUM_WALKS        How many walks run, from QUORUM_SEED on. QUORUM_WALK_STEPS is the length of each.
//   QUORUM_WALK_REPLAY  A file of steps from dist/walks, to repeat with its seed. Delete lines to narrow a failure down.
//   QUORUM_WALK_BUILD   Another dist/renderer to walk through.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { createChooser, type Step } from './choose.ts';
import { meetNextWeek, openRoom, shareSeries } from './room.ts';
import { createWalker, type Walker } from './walker.ts';

const { QUORUM_SEED = 1, QUORUM_WALKS = 1, QUORUM_WALK_STEPS = 250, QUORUM_WALK_REPLAY } = process.env;
const SEEDS = Array.from({ length: Number(QUORUM_WALKS) }, (_, index) => Number(QUORUM_SEED) + index);
const STEPS = Number(QUORUM_WALK_STEPS);
const FOLDER = join(ROOT, 'dist', 'walks');
let total = 0;

async function walk(walker: Walker, seed: number, made: Step[]): Promise<void> {
  const choose = createChooser(seed);
  for (let number = 0; made.length < STEPS; number++) {
    expect(number - made.length, 'controls that neither mouse nor keyboard reached').toBeLessThan(STEPS);
    const who = choose.person(number);
    const step = { who, ...choose.action(number, await walker.look(who), walker.isOnline(who)) };
    made.push(step);
    if (!(await walker.make(step))) made.pop();
  }
}

async function replay(walker: Walker, file: string, made: Step[]): Promise<void> {
  for (const line of readFileSync(file, 'utf8').trim().split('\n')) {
    const step: Step = JSON.parse(line);
    await walker.look(step.who, 'control' in step ? step.control : undefined);
    made.push(step);
    await walker.make(step);
  }
}

function report(seed: number, made: readonly Step[], hasFailed: boolean): void {
  total += made.length;
  const lines = made.map((step) => JSON.stringify(step)).join('\n');
  const file = join(FOLDER, `${seed}${QUORUM_WALK_REPLAY ? '-replayed' : ''}.jsonl`);
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(file, `${lines}\n`);
  if (hasFailed)
    console.log(
      `${lines}\nRepeat with: QUORUM_SEED=${seed} QUORUM_WALK_REPLAY="${file}" npm test -- random-walk`,
    );
  console.log(
    `Seed ${seed} ${hasFailed ? 'FAILED' : 'passed'} after ${made.length} steps; ${total} steps so far`,
  );
}

// A walk waits for its pages half of the time, so two fill two cores.
vi.setConfig({ maxConcurrency: 2 });

test.concurrent.for(SEEDS)(
  'the random walk of seed %i meets no error page, uncaught error or dead end',
  { timeout: 300_000 + STEPS * 1_000 },
  async (seed, { onTestFinished }) => {
    const made: Step[] = [];
    const room = await openRoom();
    onTestFinished(room.close);
    onTestFinished(({ task }) => report(seed, made, task.result?.state === 'fail'));
    // Seeds take turns: Start now, a planned agenda, the second week.
    const first = await shareSeries(room, seed % 3 === 1);
    const walker = createWalker(room, seed % 3 === 2 ? await meetNextWeek(room, first) : first);
    await (QUORUM_WALK_REPLAY ? replay(walker, QUORUM_WALK_REPLAY, made) : walk(walker, seed, made));
    for (const who of ['Ana', 'Ben', 'Vi'] as const) await walker.look(who);
  },
);
