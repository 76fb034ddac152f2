// The running head and the links' footnotes, read from the positions of the PDF's text.

import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { expect, test } from 'vitest';
import type { MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { ended } from './ended-meeting.ts';
import { exported } from './export-samples.ts';
import { bullets, day, doc, item, link, para, text } from './sample-record.ts';

interface Piece {
  readonly text: string;
  /** Of the baseline, in points from the top. */
  readonly y: number;
  readonly size: number;
}

async function pagesOf(items: RecordItem[], options: Partial<PublishOptions> = {}): Promise<Piece[][]> {
  const record: MeetingRecord = { ...ended(), run: [], next: [], days: [day('d', '2026-03-11', items)] };
  const task = getDocument({
    data: new Uint8Array((await exported('pdf', record, options)).bytes),
    verbosity: 0,
  });
  const pdf = await task.promise;
  const pages: Piece[][] = [];
  for (let number = 1; number <= pdf.numPages; number += 1) {
    const page = await pdf.getPage(number);
    const pieces = (await page.getTextContent()).items.flatMap((each) =>
      'str' in each && each.str.trim()
        ? { text: each.str, y: (page.view[3] ?? 0) - each.transform[5], size: each.height }
        : [],
    );
    pages.push(pieces);
  }
  await task.destroy();
  return pages;
}

const headOf = (page: readonly Piece[]): string =>
  page.flatMap(({ text, y }) => (y < 50 ? text : [])).join('');
const talk = (word: string, count: number) =>
  doc(...Array.from({ length: count }, () => para(`About ${word}.`)));

test('the running head names the item at the top of each page, but not by a confidential title', async () => {
  const pages = await pagesOf(
    [
      item('a', { title: 'Roof', minutes: talk('roof', 60) }),
      item('b', { title: 'Dismissal', confidential: true, minutes: talk('staff', 60) }),
      item('c', { title: `1a) ${'Gutters and '.repeat(20)}`, minutes: talk('gutters', 60) }),
    ],
    { confidential: true },
  );
  const heads = { roof: /^1 Roof$/, staff: /^2 Confidential item$/, gutters: /^1a\) Gutters and .{40,70}…$/ };
  const topics = pages.map(
    (page) => /About (\w+)/.exec(page.map(({ text }) => text).join(' '))?.[1] as keyof typeof heads,
  );
  expect(new Set(topics.slice(1)).size).toBe(3);
  expect(pages.map(headOf)).toEqual(
    topics.map((topic, at) => (at === 0 ? '' : expect.stringMatching(heads[topic]))),
  );
});

test.for([3, 12, 400])(
  'with %i addresses, each page has the notes of its own links, once and legibly',
  async (count) => {
    let seed = Number(process.env.QUORUM_SEED ?? 1) + count;
    const below = (limit: number): number => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % limit;
    };
    const linked = () => {
      const paper = below(count);
      return [
        ' and ',
        text(
          `paper${paper}x`,
          link(`https://example.org/${paper}/${paper % 7 === 6 ? 'long/'.repeat(30) : ''}`),
        ),
      ];
    };
    const line = (): RichBlock =>
      para('We read it '.repeat(1 + below(25)), ...Array.from({ length: below(4) }, linked).flat());
    const lines = (): RichBlock[] => Array.from({ length: 25 }, line);
    const cell = () => ({ type: 'tableCell', content: [line()] }) as const;
    const texts: RichBlock[][] = [
      lines(),
      [bullets(...[...lines(), ...lines()].map((each) => ({ type: 'listItem', content: [each] }) as const))],
      [{ type: 'blockquote', content: lines() }],
      [
        {
          type: 'table',
          attrs: { header: false },
          content: lines().map(() => ({ type: 'tableRow', content: [cell(), cell()] })),
        },
      ],
    ];
    const pages = await pagesOf(
      texts.map((blocks, at) => item(`i${at}`, { title: 'Papers', minutes: doc(...blocks) })),
    );
    expect(pages.length).toBeGreaterThan(5);
    for (const page of pages) {
      const words = page.map(({ text }) => text).join(' ');
      const marks = [...words.matchAll(/paper(\d+)x\s+(\d+)/g)].map(
        ([, paper, number]) => `${number} ${paper}`,
      );
      const notes = [...words.matchAll(/(\d+)\s+https:\/\/example\.org\/(\d+)/g)].map(
        ([, number, paper]) => `${number} ${paper}`,
      );
      expect(notes.toSorted()).toEqual([...new Set(marks)].toSorted());
      const addresses = page.filter(({ text }) => text.includes('https:'));
      const lastLine = Math.max(...page.filter(({ size }) => size > 8.5).map(({ y }) => y));
      expect(addresses.filter(({ y, size }) => y < lastLine + 8 || size < 6.5)).toEqual([]);
      expect(new Set(addresses.map(({ y }) => Math.round(y))).size).toBe(addresses.length);
    }
  },
);
