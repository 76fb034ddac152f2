// How the time of an import grows with the size of the document. QUORUM_TOPICS sets the smaller size.

import { strToU8, unzipSync, zipSync } from 'fflate';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { documentBytes, importDocument } from '../shared/import/documents.ts';

const TOPICS = Number(process.env.QUORUM_TOPICS ?? 200);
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
  return results;
}
