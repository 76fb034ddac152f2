// How the time of an import grows with the size of the document, what refusing a file costs, and how storing an archive
// compares with reading it. QUORUM_TOPICS sets the smaller size, and QUORUM_FILES the size of the archive.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { startApp } from '../e2e/support/app.ts';
import { documentBytes, importDocument } from '../shared/import/documents.ts';
import { OVER_LIMIT } from '../shared/import/over-limit.ts';
import { REPORT_MEMORY } from './peak-memory.ts';

const TOPICS = Number(process.env.QUORUM_TOPICS ?? 200);
const FILES = Number(process.env.QUORUM_FILES ?? 358);
const CLI = fileURLToPath(new URL('../../electron/cli/main.ts', import.meta.url));
const PROSE =
  'The harbour master reported on the state of the moorings and the cost of their repair. '.repeat(4);
const ACTION = 'Action: Ann Lee to get a quote by 2025-04-01';

const repeat = (count: number, topic: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => topic(index)).join('\n');

const DOCUMENTS: Readonly<Record<string, (topics: number) => string | Uint8Array>> = {
  md: (topics) => `# Board\n\n${repeat(topics, (i) => `## Berth ${i}\n\n${PROSE}\n\n- ${ACTION}\n`)}`,
  html: (topics) => `<h1>Board</h1>${repeat(topics, (i) => `<h2>Berth ${i}</h2><p>${PROSE}<p>${ACTION}`)}`,
  csv: (topics) => `Topic,Duration,Notes\n${repeat(topics, (i) => `Berth ${i},5,${PROSE}`)}`,
  docx: (topics) => {
    const paragraph = (text: string, style = ''): string =>
      `<w:p><w:r><w:rPr>${style}</w:rPr><w:t>${text}</w:t></w:r></w:p>`;
    const body = repeat(
      topics,
      (i) => paragraph(`Berth ${i}`, '<w:b/>') + paragraph(PROSE) + paragraph(ACTION),
    );
    const xml = `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>${body}</w:body></w:document>`;
    return zipSync({
      ...unzipSync(documentBytes('13-word-minutes.docx')),
      'word/document.xml': strToU8(xml),
    });
  },
};

/** The median of five runs, in milliseconds. */
async function time(name: string, content: string | Uint8Array): Promise<number> {
  const times: number[] = [];
  for (let run = 0; run < 5; run += 1) {
    const start = performance.now();
    await importDocument(name, content);
    times.push(performance.now() - start);
  }
  return times.sort((a, b) => a - b)[2] ?? Number.NaN;
}

export async function bench(): Promise<readonly BenchResult[]> {
  const results: BenchResult[] = [];
  for (const [format, make] of Object.entries(DOCUMENTS)) {
    const small = await time(`a.${format}`, make(TOPICS));
    const large = await time(`a.${format}`, make(TOPICS * 10));
    results.push(
      figure(`import ${format}, ${TOPICS * 10} topics`, large, 'ms'),
      figure(`import ${format}, ten times the size`, large / small, 'times', 10),
    );
  }
  return [...results, ...(await archive()), ...refusals()];
}

/** The slowest and the largest process of the command line, for each file ending. */
function refusals(): BenchResult[] {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-bench-'));
  try {
    const runs = Object.entries(OVER_LIMIT).map(([name, make]) => {
      writeFileSync(join(folder, name), make(process.env.QUORUM_BENCH_QUICK ? 1 : 10));
      const args = ['--import', REPORT_MEMORY, CLI, 'convert', join(folder, name), join(folder, 'out.json')];
      const start = performance.now();
      const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
      if (status !== 2) throw new Error(`${name} was not refused: ${stderr}`);
      return { name, seconds: (performance.now() - start) / 1000, megabytes: (Number(stdout) * 1024) / 1e6 };
    });
    return [...new Set(runs.map(({ name }) => extname(name)))].flatMap((ending) => {
      const own = runs.filter(({ name }) => name.endsWith(ending));
      return [
        figure(`refuse ${ending}: time`, Math.max(...own.map(({ seconds }) => seconds)), 's', 10),
        figure(
          `refuse ${ending}: peak memory`,
          Math.max(...own.map(({ megabytes }) => megabytes)),
          'MB',
          500,
        ),
      ];
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Weekly minutes in Markdown, in the built app. */
async function archive(): Promise<BenchResult[]> {
  const files = Array.from({ length: FILES }, (_, week) => {
    const date = new Date(Date.UTC(2018, 0, 1 + 7 * week)).toISOString().slice(0, 10);
    const topics = repeat(
      10,
      (i) => `## Berth ${i}\n\n${`${PROSE}\n\n`.repeat(3)}- Action: Ann Lee to get quote ${week}.${i}\n`,
    );
    return [`${date}.md`, strToU8(`# Board ${date}\n\nPresent: Ann Lee, Bo Ek\n\n${topics}`)];
  });
  const buffer = Buffer.from(zipSync(Object.fromEntries(files)));
  const app = await startApp();
  try {
    const page = await app.open();
    page.setDefaultTimeout(600_000);
    const chooser = page.waitForEvent('filechooser');
    await page
      .getByRole('button', { name: /^Import/ })
      .first()
      .click();
    await (await chooser).setFiles({ name: 'minutes.zip', mimeType: 'application/zip', buffer });
    const start = performance.now();
    const button = page.locator('button:enabled', { hasText: `Import ${FILES} meetings` });
    await button.waitFor();
    const reading = performance.now() - start;
    const url = page.url();
    await button.click();
    const clicked = performance.now();
    await page.waitForURL((now) => now.href !== url);
    const storing = performance.now() - clicked;
    return [
      figure(`archive of ${FILES} files: reading`, reading, 'ms'),
      figure(`archive of ${FILES} files: storing`, storing, 'ms'),
      figure('archive: storing, to reading', storing / reading, 'times', 3),
    ];
  } finally {
    await app.close();
  }
}
