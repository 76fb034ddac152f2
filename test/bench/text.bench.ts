// The text model beside the release's, as ratios. Both built apps are driven only through files and their UI, so nothing
// here depends on how a text is encoded. They take turns, so that a change in machine load affects all alike.
// QUORUM_BENCH_SMOKE=1 only checks that it runs.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { quantile } from '../net/app/key-times.ts';
import { RELEASE, releaseCheckout } from './release.ts';
import {
  importMeeting,
  launch,
  type Subject,
  storedBytes,
  timeEnters,
  timeKeys,
  timeOpening,
  typeMinutes,
} from './text/drive.ts';
import { ITEMS, meetingJson } from './text/meeting.ts';

const SIZE = process.env.QUORUM_BENCH_SMOKE
  ? { items: 2, lines: 5, rounds: 1, keys: 3, typedLines: 4 }
  : { items: 36, lines: 50, rounds: 7, keys: 20, typedLines: 12 };
const GOAL = 1.1;

export async function bench(): Promise<readonly BenchResult[]> {
  const released = releaseCheckout();
  const work = mkdtempSync(join(tmpdir(), 'quorum-text-'));
  const file = join(work, 'meeting.json');
  writeFileSync(file, meetingJson(SIZE.items, SIZE.lines));
  const running: Subject[] = [];
  /** One version imports the meeting; the other then starts on that profile and origin. */
  const start = async (importer: string, measured: string): Promise<Subject> => {
    const profile = join(work, `profile-${running.length}`);
    const first = await launch(importer, profile, 0);
    const meetingUrl = await importMeeting(first.page, file).finally(first.close);
    const subject = { ...(await launch(measured, profile, Number(new URL(meetingUrl).port))), meetingUrl };
    running.push(subject);
    return subject;
  };
  try {
    return await compare(
      await start(released, released),
      await start(ROOT, ROOT),
      await start(released, ROOT),
    );
  } finally {
    await Promise.all(running.map((subject) => subject.close()));
    rmSync(work, { recursive: true, force: true });
  }
}

async function compare(release: Subject, current: Subject, upgraded: Subject): Promise<BenchResult[]> {
  const [sizesBefore, sizes] = [await measureSizes(release), await measureSizes(current)];
  const [before, now, migrated] = [samplesOf(release), samplesOf(current), samplesOf(upgraded)];
  // The first opening fills caches, and upgrades.
  for (const subject of [release, current, upgraded]) await timeOpening(subject, ITEMS.usual);
  for (let round = 0; round < SIZE.rounds; round += 1) {
    for (const { subject, opening, usual, enter, long } of [before, now, migrated]) {
      opening.push(await timeOpening(subject, ITEMS.usual));
      usual.push(...(await timeKeys(subject, ITEMS.usual, SIZE.keys)));
      enter.push(...(await timeEnters(subject, SIZE.keys / 5)));
      long.push(...(await timeKeys(subject, ITEMS.long, SIZE.keys)));
    }
  }
  const growth = ({ long, usual }: Samples): number => median(long) / median(usual);
  return [
    ...beside('keystroke, median', median(before.usual), median(now.usual), 'ms'),
    ...beside('Enter, median', median(before.enter), median(now.enter), 'ms'),
    ...beside('opening, median', median(before.opening), median(now.opening), 'ms'),
    ...beside('stored size, imported', sizesBefore.imported, sizes.imported, 'bytes'),
    ...beside('stored size, typed with corrections', sizesBefore.typed, sizes.typed, 'bytes'),
    figure(`keystroke in an item ten times as long, ${RELEASE}`, growth(before), 'x'),
    figure('keystroke in an item ten times as long', growth(now), 'x', 2),
    figure('upgraded meeting: keystroke, ratio', median(migrated.usual) / median(before.usual), 'x', GOAL),
    figure('upgraded meeting: opening, ratio', median(migrated.opening) / median(before.opening), 'x', GOAL),
    figure('upgraded meeting: keystroke in an item ten times as long', growth(migrated), 'x', 2),
  ];
}

type Samples = { readonly subject: Subject } & Readonly<
  Record<'opening' | 'usual' | 'enter' | 'long', number[]>
>;

const samplesOf = (subject: Subject): Samples => ({ subject, opening: [], usual: [], enter: [], long: [] });
const median = (values: readonly number[]): number => quantile(values, 0.5);

/** `typed` is what the typing alone added. */
async function measureSizes(subject: Subject): Promise<{ imported: number; typed: number }> {
  const imported = await storedBytes(subject, 'Before typing');
  await typeMinutes(subject, ITEMS.empty, SIZE.typedLines);
  return { imported, typed: (await storedBytes(subject, 'After typing')) - imported };
}

function beside(name: string, release: number, current: number, unit: string): BenchResult[] {
  return [
    figure(`${name}, ${RELEASE}`, release, unit),
    figure(name, current, unit),
    figure(`${name}, ratio`, current / release, 'x', GOAL),
  ];
}
