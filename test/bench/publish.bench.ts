// The command line's PDF and import beside the release's: whole processes, in turn, on the sample meeting and on ten times it.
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
import { RELEASE, releaseCheckout } from './release.ts';

const GOAL = 1.05;
export const BENCH_MEETING =
  process.env.QUORUM_BENCH_MEETING ?? join(ROOT, 'renderer/features/library/sample-meeting.json');

export const bench: Bench = async () => {
  const release = releaseCheckout();
  const folder = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
  try {
    const [sample, tenfold] = [join(folder, 'sample.json'), join(folder, 'tenfold.json')];
    const page = join(folder, basename(BENCH_MEETING));
    copyFileSync(BENCH_MEETING, page);
    // The release would refuse a newer format.
    convert(release, page, sample);
    writeFileSync(tenfold, JSON.stringify(repeated(JSON.parse(readFileSync(sample, 'utf8')), 10)));
    const text = markdownOf(page, join(folder, 'readable.md'));
    const runs = process.env.QUORUM_BENCH_QUICK ? 1 : 5;
    const notes = join(folder, 'notes.md');
    copyFileSync(join(ROOT, 'docs/example/notes.md'), notes);
    const once = [
      ...comparePdf('sample', page, runs, release),
      ...compareImport('sample', text, join(folder, 'once'), runs, release),
    ];
    if (process.env.QUORUM_BENCH_QUICK) return once;
    return [
      ...once,
      ...comparePdf('one page of notes', notes, runs, release),
      ...comparePdf('ten times the sample', tenfold, 3, release),
      ...compareImport('ten times the sample', `${text}\n`.repeat(10), join(folder, 'ten'), 3, release),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
};

type Run = ReturnType<typeof convert>;

/** The meeting as a page that has to be recognised, which JSON is not. */
function markdownOf(page: string, scratch: string): string {
  if (/\.(?:md|txt)$/.test(page)) return readFileSync(page, 'utf8');
  convert(ROOT, page, scratch, '--readable');
  return readFileSync(scratch, 'utf8');
}

function comparePdf(name: string, input: string, runs: number, release: string): readonly BenchResult[] {
  const [oldPdf, newPdf] = [`${input}.old.pdf`, `${input}.new.pdf`];
  const pairs = Array.from({ length: runs }, () => ({
    before: convert(release, input, oldPdf),
    now: convert(ROOT, input, newPdf),
  }));
  return [
    ...compare(`PDF, ${name}`, pairs),
    figure(`PDF, ${name}: pages in ${RELEASE}`, pagesOf(oldPdf).length, 'pages'),
    figure(`PDF, ${name}: pages now`, pagesOf(newPdf).length, 'pages'),
    figure(`PDF, ${name}: peak memory`, Math.max(...pairs.map(({ now }) => now.megabytes)), 'MB', 500),
  ];
}

/** The page is a `.txt` file, so the time includes telling that it is Markdown. */
function compareImport(
  name: string,
  text: string,
  path: string,
  runs: number,
  release: string,
): readonly BenchResult[] {
  writeFileSync(`${path}.txt`, text);
  const pairs = Array.from({ length: runs }, () => ({
    before: convert(release, `${path}.txt`, `${path}.old.json`),
    now: convert(ROOT, `${path}.txt`, `${path}.new.json`),
  }));
  return compare(`import, ${name}`, pairs);
}

function compare(name: string, pairs: readonly { before: Run; now: Run }[]): readonly BenchResult[] {
  const median = (side: 'before' | 'now', unit: keyof Run): number =>
    pairs.map((pair) => pair[side][unit]).sort((a, b) => a - b)[pairs.length >> 1] ?? Number.NaN;
  const ratio = (unit: keyof Run): number => median('now', unit) / median('before', unit);
  return [
    figure(`${name}: ${RELEASE}`, median('before', 'seconds'), 's'),
    figure(`${name}: now`, median('now', 'seconds'), 's'),
    figure(`${name}: time relative to ${RELEASE}`, ratio('seconds'), 'ratio', GOAL),
    figure(`${name}: memory relative to ${RELEASE}`, ratio('megabytes'), 'ratio', GOAL),
  ];
}

/** Runs what the launcher of an installed copy runs. */
export function convert(
  checkout: string,
  input: string,
  output: string,
  ...options: readonly string[]
): { seconds: number; megabytes: number } {
  const started = performance.now();
  const args = ['--import', REPORT_MEMORY, join(checkout, 'dist/cli/main.js'), 'convert', input, output];
  const { status, stdout, stderr } = spawnSync(process.execPath, [...args, ...options], { encoding: 'utf8' });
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
