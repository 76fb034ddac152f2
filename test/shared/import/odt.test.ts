import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { importDocument, summaryOf } from './documents.ts';
import { allItems } from './import-fixture.ts';
import { odtFile } from './office-files.ts';

const p = (text: string, style = 'Standard'): string => `<text:p text:style-name="${style}">${text}</text:p>`;
const h = (text: string): string => `<text:h text:outline-level="1">${text}</text:h>`;
const row = (...cells: string[]): string =>
  `<table:table-row>${cells.map((cell) => `<table:table-cell>${p(cell)}</table:table-cell>`).join('')}</table:table-row>`;
const list = (attributes: string, ...entries: string[]): string =>
  `<text:list ${attributes}>${entries.map((entry) => `<text:list-item>${entry}</text:list-item>`).join('')}</text:list>`;

const STYLES = `<style:style style:name="Title"/><style:style style:name="P1" style:parent-style-name="Title"/>
<style:style style:name="B"><style:text-properties fo:font-weight="bold"/></style:style>
<style:style style:name="N"><style:text-properties fo:font-weight="normal" style:text-position="super 58%"/></style:style>
<text:list-style style:name="L"><text:list-level-style-number text:level="1" style:num-format="1" style:num-suffix="."/>
<text:list-level-style-number text:level="2" style:num-format="a" style:num-suffix=")" text:display-levels="2"/></text:list-style>`;
const HEAD = p('Repair cafe', 'P1') + p('Date:<text:tab/>2025-02-18<text:line-break/>Present: Mira Oltman');

async function minutesOf(body: string) {
  const { record } = await importDocument('a.odt', odtFile(HEAD + h('Irons') + body, STYLES));
  return allItems(record)[0]?.minutes ?? expect.unreachable();
}

test('title, facts, headings and tables are read, and the footer is reported', async () => {
  const body = `${HEAD}${h('Irons &amp; tips')}${p('Decision: buy<text:s/>two.')}${h('Action items')}
<table:table><table:table-header-rows>${row('Action', 'Owner')}</table:table-header-rows>${row('Order tips', 'Mira Oltman')}</table:table>`;
  const styles = strToU8(
    `<style:master-page><style:footer>${p('Hall 2')}</style:footer></style:master-page>`,
  );
  const opened = await importDocument('no ending', odtFile(body, STYLES, { 'styles.xml': styles }));
  expect(summaryOf(opened)).toMatchObject({
    title: 'Repair cafe',
    date: '2025-02-18',
    people: ['Mira Oltman'],
    items: ['Irons & tips'],
    decisions: ['buy two.'],
    actions: [expect.stringContaining('Mira Oltman: Order tips')],
  });
  expect(opened.report.findings).toContainEqual(expect.objectContaining({ text: 'Hall 2' }));
});

test('bold paragraphs are headings', async () => {
  const body =
    HEAD + p('Irons', 'B') + p('Worn.') + p('<text:span text:style-name="B">Hours</text:span>') + p('Ten.');
  expect(summaryOf(await importDocument('a.odt', odtFile(body, STYLES))).items).toEqual(['Irons', 'Hours']);
});

test('the nearest style decides the look', async () => {
  expect(
    (await minutesOf(p('It is 10<text:span text:style-name="N">6</text:span>.', 'B'))).content,
  ).toMatchObject([
    {
      content: [
        { marks: [{ type: 'bold' }] },
        { text: '6', marks: [{ type: 'superscript' }] },
        { text: '.' },
      ],
    },
  ]);
});

test('lists keep their numbers, also where they go on after a paragraph', async () => {
  const first = list('text:style-name="L" xml:id="x"', p('Tips'), p('Solder') + list('', p('Lead-free')));
  const minutes = await minutesOf(
    first + p('And:') + list('text:style-name="L" text:continue-list="x"', p('Flux')),
  );
  expect(minutes.content).toMatchObject([
    { attrs: { start: 1 } },
    { type: 'paragraph' },
    { attrs: { start: 3 } },
  ]);
  expect(plainText(minutes)).toContain('2.a) Lead-free');
});

test('deleted text and comments are left out; notes and text boxes are kept', async () => {
  const body = `<text:tracked-changes><text:changed-region><text:deletion>${p('Gone')}</text:deletion></text:changed-region></text:tracked-changes>${p(
    `Worn<text:note><text:note-citation>1</text:note-citation><text:note-body>${p('since May')}</text:note-body></text:note>out<office:annotation><dc:creator>Mira</dc:creator>${p('Really?')}</office:annotation>`,
  )}<draw:frame><draw:text-box>${p('Boxed.')}</draw:text-box></draw:frame>`;
  expect(
    plainText(await minutesOf(body))
      .split(/\s+/)
      .join(' '),
  ).toBe('Worn [since May] out Boxed.');
});

test('a file with a password says so', async () => {
  const file = odtFile('', '', { 'META-INF/manifest.xml': strToU8('<manifest:encryption-data/>') });
  await expect(importDocument('a.odt', file)).rejects.toThrow(/^encrypted/);
});
