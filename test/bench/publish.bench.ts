// The command line's PDF beside the release's: whole processes, in turn, on the sample meeting and on ten times its days.
// QUORUM_BENCH_MEETING names another meeting to use; QUORUM_BENCH_QUICK makes one run of the sample alone.
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { type Bench, type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { addDays } from '../../shared/domain/calendar/zones.ts';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { pagesOf } from '../cli/pdf-reading.ts';
import { REPORT_MEMORY } from './peak-memory.ts';
import { releaseCheckout } from './release.ts';

const RELEASE = 'd4c33b5c';
export const BENCH_MEETING =
  process.env.QUORUM_BENCH_MEETING ?? join(ROOT, 'renderer/features/library/sample-meeting.json');

export const bench: Bench = async () => {
  const release = releaseCheckout(RELEASE);
  const folder = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
  try {
    const [sample, tenfold] = [join(folder, 'sample.json'), join(folder, 'tenfold.json')];
    const page = join(folder, basename(BENCH_MEETING));
    copyFileSync(BENCH_MEETING, page);
    convert(ROOT, page, sample);
    writeFileSync(tenfold, JSON.stringify(repeated(JSON.parse(readFileSync(sample, 'utf8')), 10)));
    if (process.env.QUORUM_BENCH_QUICK) return compare('sample', page, 1, release);
    return [
      ...compare('sample', page, 5, release, 1),
      ...compare('ten times the sample', tenfold, 3, release),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
};

function compare(
  name: string,
  input: string,
  runs: number,
  release: string,
  goal = 1.2,
): readonly BenchResult[] {
  const [oldPdf, newPdf] = [`${input}.old.pdf`, `${input}.new.pdf`];
  const pairs = Array.from({ length: runs }, () => ({
    before: convert(release, input, oldPdf),
    now: convert(ROOT, input, newPdf),
  }));
  const median = (side: 'before' | 'now', unit: 'seconds' | 'megabytes' = 'seconds'): number =>
    pairs.map((pair) => pair[side][unit]).sort((a, b) => a - b)[runs >> 1] ?? Number.NaN;
  const memory = median('now', 'megabytes') / median('before', 'megabytes');
  return [
    figure(`PDF, ${name}: ${RELEASE}, ${pagesOf(oldPdf).length} pages`, median('before'), 's'),
    figure(`PDF, ${name}: now, ${pagesOf(newPdf).length} pages`, median('now'), 's'),
    figure(`PDF, ${name}: time relative to ${RELEASE}`, median('now') / median('before'), 'ratio', goal),
    figure(`PDF, ${name}: memory relative to ${RELEASE}`, memory, 'ratio', 1.2),
    figure(`PDF, ${name}: peak memory`, Math.max(...pairs.map(({ now }) => now.megabytes)), 'MB', 500),
  ];
}

/** Runs what the launcher of an installed copy runs. */
export function convert(
  checkout: string,
  input: string,
  output: string,
): { seconds: number; megabytes: number } {
  const started = performance.now();
  const args = ['--import', REPORT_MEMORY, join(checkout, 'dist/cli/main.js'), 'convert', input, output];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (status !== 0) throw new Error(stderr);
  return { seconds: (performance.now() - started) / 1000, megabytes: (Number(stdout) * 1024) / 1e6 };
}

/** Each copy has texts of its own: Typst would lay out equal paragraphs only once. */
export function repeated(record: MeetingRecord, times: number): MeetingRecord {
  const copyOf = (copy: number): MeetingRecord['days'] =>
    JSON.parse(JSON.stringify(record.days), (key, value) => {
      if (copy === 0 || value === null) return value;
      if (key === 'date') return addDays(value, copy * 7);
      return key === 'id' || key === 'text' ? `${value}-${copy}` : value;
    });
  return { ...record, days: Array.from({ length: times }, (_, copy) => copyOf(copy)).flat() };
}
