import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PDFDict, PDFDocument, PDFHexString, PDFName, PDFString } from '@cantoo/pdf-lib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { defaultPublishOptions, type PublishOptions } from '../../shared/publish/publish-options.ts';
import type { RichBlock } from '../../shared/text/rich-text.ts';
import { exported } from '../shared/publish/export-samples.ts';
import {
  day,
  doc,
  emptyRecord,
  item,
  longRecord,
  NOW,
  para,
  sampleRecord,
  table,
} from '../shared/publish/sample-record.ts';
import { fontsOf, infoOf, linesOf, pagesOf, poppler } from './pdf-reading.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-pdf-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function print(name: string, record: MeetingRecord, options: PublishOptions): Promise<string> {
  const path = join(folder, `${name}.pdf`);
  writeFileSync(path, (await exported('pdf', record, options)).bytes);
  return path;
}

const minutes = defaultPublishOptions('minutes', NOW);

test('a long series name leaves the status and its date in one line', async () => {
  const series = 'The Standing Committee on Harbour Maintenance, Berths, Dues and Everything Else';
  const record = emptyRecord({ meta: { ...emptyRecord().meta, series } });
  const [page] = pagesOf(await print('series', record, minutes));
  expect(page).toMatch(/Draft minutes, 11 March 2026/);
});

describe('long minutes', () => {
  let pdf: string;
  beforeAll(async () => {
    pdf = await print('long', longRecord(), minutes);
  });

  test('about twenty pages, under 30 kB a page', () => {
    const pages = pagesOf(pdf).length;
    expect(pages).toBeGreaterThan(15);
    expect(Number(infoOf(pdf).get('File size')?.split(' ')[0]) / pages).toBeLessThan(30_000);
  });

  test('every page says its number, and every page of a day its day', () => {
    const pages = pagesOf(pdf);
    for (const [index, page] of pages.entries())
      expect(page).toContain(`Page ${index + 1} of ${pages.length}`);
    expect(pages[0]).not.toContain('Day 2, Wed 11 Mar');
    const days = pages.map((page) => /Day \d, \w{3} \d+ \w{3}(?!\w)/u.exec(page.split('\n')[0] ?? '')?.[0]);
    expect(days.filter((d) => d === 'Day 2, Wed 11 Mar').length).toBeGreaterThan(3);
    expect(days.filter((d) => d !== undefined)).toEqual(days.filter((d) => d !== undefined).toSorted());
  });

  test('the numbers in the contents are the pages where things are', () => {
    const pages = pagesOf(pdf);
    const contents = linesOf(pdf).filter((line) => line.page === 1);
    for (let d = 1; d <= 3; d += 1) {
      const heading =
        pages.findIndex(
          (page) =>
            new RegExp(`^\\s*${d}\\.3 +Subject ${d}-3`, 'mu').test(page) && !page.includes('Contents'),
        ) + 1;
      const entry = contents.find((line) => line.text.startsWith(`${d}.3 Subject`));
      if (!entry) throw new Error(`The contents have no ${d}.3`);
      const beside = contents
        .filter(
          (line) => Math.abs(line.top - entry.top) < 3 && line.left > entry.left && /^\d+$/u.test(line.text),
        )
        .sort((a, b) => a.left - b.left);
      expect(beside[0]?.text ?? entry.text.match(/ (\d+)$/u)?.[1]).toBe(String(heading));
    }
  });

  test('no heading is the last thing on its page', () => {
    const lines = linesOf(pdf);
    const last = new Map<number, string>();
    for (const line of lines) {
      // The foot of the page is the last line of all.
      if (line.bottom < 782) last.set(line.page, line.text);
    }
    for (const text of last.values()) {
      expect(text).not.toMatch(/^(?:\d\.\d Subject|Day \d|Preparation|Minutes|Decisions|Action items|No\.)/u);
    }
  });

  test('no row of a table is split between pages, and each page repeats the heads', () => {
    const first = pagesOf(pdf).findIndex((page) => /^Action items$/mu.test(page)) + 1;
    const rows = linesOf(pdf).filter((line) => /^A\d+ ?Task|^A\d+$/u.test(line.text) && line.page >= first);
    expect(new Set(rows.map((row) => row.text.split(' ')[0])).size).toBe(24);
    const pages = pagesOf(pdf)
      .slice(first - 1)
      .filter((page) => /^\s+A\d+\s+Task/mu.test(page));
    expect(pages.length).toBeGreaterThan(1);
    for (const page of pages) {
      expect(page).toMatch(/No\. +Action +Assignees +Due +Status +Item/u);
      const body = page
        .slice(page.search(/Due +Status/u))
        .split('\n')
        .slice(1);
      expect(body.find((line) => line.trim() !== '')).toMatch(/^\s*A\d+\s+Task/u);
    }
  });

  test('all actions and decisions are there twice: in the summary and where they were said', () => {
    const text = poppler('pdftotext', '-raw', pdf, '-');
    for (let n = 1; n <= 12; n += 1) {
      expect(text.match(new RegExp(`Task ${n} a:`, 'gu'))).toHaveLength(2);
      expect(text.match(new RegExp(`Rule ${n}:`, 'gu'))).toHaveLength(2);
    }
  });

  test('the bookmarks go from day to item', async () => {
    const document = await PDFDocument.load(await import('node:fs/promises').then((fs) => fs.readFile(pdf)));
    const titles: string[] = [];
    const walk = (node: PDFDict | undefined, depth: number): void => {
      for (let entry = node?.lookupMaybe(PDFName.of('First'), PDFDict); entry; ) {
        const title = entry.lookup(PDFName.of('Title'));
        titles.push('>'.repeat(depth) + (title instanceof PDFHexString ? title.decodeText() : String(title)));
        walk(entry, depth + 1);
        entry = entry.lookupMaybe(PDFName.of('Next'), PDFDict);
      }
    };
    walk(document.catalog.lookupMaybe(PDFName.of('Outlines'), PDFDict), 0);
    const day = titles.findIndex((title) => title.includes('Day 2, Wednesday 11 March'));
    expect(day).toBeGreaterThan(0);
    expect(titles[day + 1]).toMatch(/>2\.1 Subject 2-1: Řehoř and Özlem compared/u);
    expect(titles[day + 1]?.lastIndexOf('>')).toBe((titles[day]?.lastIndexOf('>') ?? 0) + 1);
  });
});

describe('the sample meeting as minutes', () => {
  let pdf: string;
  beforeAll(async () => {
    pdf = await print('sample', sampleRecord(), minutes);
  });

  test('is tagged, with language, title, author and subject', async () => {
    const info = infoOf(pdf);
    expect(info.get('Tagged')).toBe('yes');
    expect(info.get('Title')).toBe('Platform leads, spring review · Draft minutes');
    expect(info.get('Author')).toBe('Tomo Kimura');
    expect(info.get('Subject')).toContain('Phoenix, MST');
    const structure = poppler('pdfinfo', '-struct', pdf);
    for (const tag of ['H1', 'H2', 'H3', 'Table', 'TH', 'TD', 'L', 'LI', 'Link']) {
      expect(structure).toMatch(new RegExp(`^\\s*${tag}\\b`, 'mu'));
    }
    expect(poppler('pdfinfo', '-meta', pdf)).toContain(
      '<dc:title><rdf:Alt><rdf:li xml:lang="x-default">Platform leads',
    );
  });

  test('uses bundled fonts only, none of them as shapes', () => {
    const fonts = fontsOf(pdf);
    expect([...fonts.keys()]).toEqual(
      expect.arrayContaining([
        'inter-400-normal',
        'inter-600-normal',
        'inter-400-italic',
        'noto-sans-mono-400-normal',
      ]),
    );
    for (const [name, kind] of fonts)
      expect(`${name} ${kind}`).toMatch(/^(?:inter|noto-sans)-\S+ CID TrueType$/u);
  });

  test('margin boxes are no part of the text that is read aloud, and every link says where it leads', async () => {
    const structure = poppler('pdfinfo', '-struct-text', pdf);
    expect(structure).toContain('Lyon moves in June.');
    expect(structure).not.toContain('Page 2 of');
    const document = await PDFDocument.load(await import('node:fs/promises').then((fs) => fs.readFile(pdf)));
    const links = document
      .getPages()
      .flatMap((page) =>
        (page.node.Annots()?.asArray() ?? []).map((ref) => document.context.lookup(ref, PDFDict)),
      );
    const words = links.map(
      (link) => link.lookupMaybe(PDFName.of('Contents'), PDFString, PDFHexString)?.decodeText() ?? '',
    );
    expect(words.length).toBeGreaterThan(20);
    expect(words).not.toContain('');
  });

  test('prints where links lead', () => {
    expect(pagesOf(pdf).join('')).toContain('https://calendar.example.org/2026?site=nagoya&x=1');
  });
});

describe('a table in the minutes', () => {
  const before = 'As the figures say:';
  const printed = (name: string, ...tables: readonly RichBlock[]): Promise<string> => {
    const one = item('one', { minutes: doc(para(before), ...tables) });
    return print(name, emptyRecord({ days: [day('d', '2026-03-10', [one])] }), minutes);
  };
  const columns = (count: number, word: (index: number) => string): string[] =>
    Array.from({ length: count }, (_, index) => word(index));

  test('keeps words and figures whole beside long sentences and addresses', async () => {
    const sentence = 'Two large customers came back in the fourth quarter, and the new shop opened early.';
    const pdf = await printed(
      'figures',
      table(
        ['Region', 'Q1', 'Q2', 'Q3', 'Q4', 'Total', 'Comment'],
        ['Switzerland', '12,400', '13,100', '12,950', '14,200', '52,650', sentence],
      ),
      table(['Country', 'Source'], ['Netherlands', `https://example.org/${'a'.repeat(300)}`]),
    );
    const words = poppler('pdftotext', '-raw', pdf, '-').split(/\s+/u);
    for (const word of ['Region', 'Switzerland', '12,400', '52,650', 'Comment', 'Netherlands'])
      expect(words).toContain(word);
  });

  test.each([
    ['of a year', columns(13, (index) => `${index},400`)],
    ['of thirty columns', columns(30, (index) => `${100 + index}`)],
    ['of long words', columns(9, () => 'Responsibilities')],
    ['of more columns than fit', columns(70, (index) => `${100 + index}`)],
  ])('%s fits on the page, and the text around it keeps its size', async (name, row) => {
    const [plain, full] = [await printed('plain', para('')), await printed(name, table(row, row))];
    const size = (pdf: string) => {
      const line = linesOf(pdf).find(({ text }) => text === before);
      return line && line.bottom - line.top;
    };
    expect(size(full)).toBeCloseTo(size(plain) ?? 0, 1);
    const rightMargin = 841.89 - 20 * (72 / 25.4);
    for (const line of linesOf(full)) expect(line.right).toBeLessThan(rightMargin + 1);
    expect(poppler('pdftotext', '-raw', full, '-').split(/\s+/u)).toEqual(expect.arrayContaining(row));
  });
});

describe('copies', () => {
  test('an agenda holds no minutes, in no stream', async () => {
    const pdf = await print('agenda', sampleRecord(), defaultPublishOptions('agenda', NOW));
    const text = pagesOf(pdf).join('\n');
    expect(text).toContain('Count the weeks.');
    expect(text).toMatch(/09:10–09:55 +1\.2 +Holiday calendars/u);
    const all = text + poppler('pdfinfo', '-struct-text', pdf) + poppler('pdfinfo', '-dests', pdf);
    for (const later of ['Everybody introduced', 'cost sheet', 'Lyon has answered', 'decision-1'])
      expect(all).not.toContain(later);
  });

  test('what is left out is in no page, no bookmark and no link', async () => {
    const pdf = await print('cut', sampleRecord(), {
      ...minutes,
      preparation: false,
      days: [...sampleRecord().days.slice(1)].map((d) => d.id),
    });
    const all = [
      pagesOf(pdf).join('\n'),
      poppler('pdfinfo', '-struct-text', pdf),
      poppler('pdfinfo', '-dests', pdf),
      poppler('pdfinfo', '-url', pdf),
    ].join('\n');
    expect(all).toContain('Search index trial');
    for (const secret of [
      'Count the weeks',
      'Slides are attached',
      'calendar.example.org',
      'Welcome',
      'item-1.',
    ]) {
      expect(all).not.toContain(secret);
    }
  });

  test.each([
    ['A4', '595.28 x 841.89'],
    ['Letter', '612 x 792'],
  ] as const)('%s is the size of its paper', async (paper, size) => {
    const pdf = await print(paper, sampleRecord(), { ...minutes, paper });
    expect(infoOf(pdf).get('Page size')).toContain(size);
  });

  test('Arabic, Hebrew, Russian, Greek and symbols come out of bundled fonts and copy as text', async () => {
    const record = sampleRecord();
    const titled = { ...record, meta: { ...record.meta, title: 'Žluťoučký Ελλάς Привет שלום مرحبا → ✓ ☐' } };
    const pdf = await print(
      'scripts',
      { ...titled, people: record.people.filter((p) => p.name !== '山田 花子') },
      minutes,
    );
    const names = [...fontsOf(pdf).keys()];
    expect(names.filter((name) => !/^(?:inter|noto-sans)-/u.test(name))).toEqual([]);
    const text = poppler('pdftotext', '-raw', pdf, '-');
    for (const word of ['Žluťoučký', 'Ελλάς', 'Привет', '→', '✓', '☐']) expect(text).toContain(word);
  });

  test('the same job is the same bytes', async () => {
    const [one, two] = [
      await print('one', sampleRecord(), minutes),
      await print('two', sampleRecord(), minutes),
    ];
    expect(readFileSync(one).equals(readFileSync(two))).toBe(true);
  });
});
