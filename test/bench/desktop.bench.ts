// The desktop app against an empty Electron window and the last release, in alternating launches. QUORUM_ROUNDS sets how many of each.
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { installedElectron } from '../../build/scripts/electron-binary.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { AS_USER, testsOnSpareElectron } from '../../build/scripts/spare-electron.ts';
import { ENGLISH } from '../../shared/i18n/message.ts';
import { type StagedApp, stageApp } from '../doubles/stage-app.ts';
import { RELEASE, releaseCheckout } from './release.ts';

const ROUNDS = Number(process.env.QUORUM_ROUNDS ?? 5);
/** Long enough for the work that the app defers at start. */
const SETTLE_MS = 6_000;

const EMPTY = [{ selector: 'h1' }];
const RUNNING = [
  { selector: 'button', text: ENGLISH.format('desktop.command.run-pause') },
  { selector: '[contenteditable="true"]' },
];
const START_SAMPLE = [
  { selector: 'button', text: 'sample meeting', click: true },
  { selector: 'nav a[href$="/run"]', click: true },
  { selector: 'aside button', text: 'Start', click: true },
  // At weekends the sample is planned for Monday.
  {
    selector: '[role$="dialog"] button',
    text: ENGLISH.format('run.otherDate.confirm'),
    click: true,
    optional: true,
  },
  ...RUNNING,
];
const RESUME = [{ selector: 'main a[href*="/run"]', click: true }, ...RUNNING];

interface Sample {
  readonly ms: number;
  readonly megabytes: number;
  readonly electron: string;
}

/** The command that starts Electron. The spare one first prints the time, once its virtual display is up. */
function electronCommand(): readonly string[] | null {
  const installed = installedElectron();
  if ('path' in installed) return [installed.path];
  const spare = testsOnSpareElectron();
  if (!spare || 'missing' in spare) return null;
  return [
    ...AS_USER,
    'xvfb-run',
    '-a',
    '-s',
    '-screen 0 1440x900x24',
    'sh',
    '-c',
    'date +%s%3N; exec "$0" "$@"',
    join(spare.dist, 'electron'),
  ];
}

function median(samples: readonly Sample[], of: 'ms' | 'megabytes'): number {
  return samples.map((sample) => sample[of]).sort((a, b) => a - b)[samples.length >> 1] ?? Number.NaN;
}

async function stageWithProbe(checkout: string): Promise<StagedApp> {
  const app = await stageApp(join(checkout, 'dist', 'renderer'), checkout);
  cpSync(join(import.meta.dirname, 'desktop', 'probe.mjs'), join(app.folder, 'probe.mjs'));
  return app;
}

export const bench: Bench = async () => {
  const [program, ...args] = electronCommand() ?? [];
  if (!program) {
    console.error('Skipped: the desktop benchmark needs Electron.');
    return [];
  }
  const released = await stageWithProbe(releaseCheckout());
  const current = await stageWithProbe(ROOT);
  const launch = (steps: readonly object[], app = current): Sample => {
    const probe = join(app.folder, 'probe.mjs');
    const isEmpty = steps === EMPTY;
    const QUORUM_PROBE = JSON.stringify({ isEmpty, steps, settleMs: SETTLE_MS });
    const calledAt = Date.now();
    const output = execFileSync(
      program,
      [...args, probe, '--lang=en-US', `--user-data-dir=${join(app.folder, isEmpty ? 'empty' : 'quorum')}`],
      {
        encoding: 'utf8',
        stdio: 'pipe',
        env: { ...process.env, QUORUM_PROBE, QUORUM_DHT_BOOTSTRAP: 'off' },
      },
    );
    const { usableAt, ...sample } = JSON.parse(/^\{.*/m.exec(output)?.[0] ?? '');
    return { ...sample, ms: usableAt - Number(/^\d+$/m.exec(output)?.[0] ?? calledAt) };
  };
  try {
    // The first launches create the profiles, and do not count.
    const { electron } = launch(EMPTY);
    launch(START_SAMPLE);
    launch(START_SAMPLE, released);
    const before: Sample[] = [];
    const empty: Sample[] = [];
    const quorum: Sample[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      empty.push(launch(EMPTY));
      before.push(launch(RESUME, released));
      quorum.push(launch(RESUME));
    }
    return [
      figure(`desktop: launch, empty window of Electron ${electron}`, median(empty, 'ms'), 'ms'),
      figure('desktop: launch to a usable Home', median(quorum, 'ms'), 'ms'),
      figure('desktop: launch, against the empty window', median(quorum, 'ms') / median(empty, 'ms'), 'x', 2),
      figure(`desktop: launch to a usable Home, ${RELEASE}`, median(before, 'ms'), 'ms'),
      figure(`desktop: launch, against ${RELEASE}`, median(quorum, 'ms') / median(before, 'ms'), 'x', 1.05),
      figure(
        `desktop: a running meeting, memory against ${RELEASE}`,
        median(quorum, 'megabytes') / median(before, 'megabytes'),
        'x',
        1.05,
      ),
      figure('desktop: working sets, empty window', median(empty, 'megabytes'), 'MB'),
      figure(
        'desktop: a running meeting adds',
        median(quorum, 'megabytes') - median(empty, 'megabytes'),
        'MB',
        150,
      ),
    ];
  } finally {
    current.remove();
    released.remove();
  }
};
