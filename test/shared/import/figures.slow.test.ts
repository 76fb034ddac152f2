// Imported words and figures say the same in every export.
// QUORUM_FIGURES=500 is the long run.

import { Document, HeadingLevel, type ILevelsOptions, Packer, Paragraph, TextRun } from 'docx';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { collectRegisters, plainText } from '../../../shared/domain/registers/registers.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { textLines } from '../../../shared/text/text-lines.ts';
import { expectInExports } from '../publish/expect-figures.ts';
import { exportedText, minuted, reopen } from '../publish/export-samples.ts';
import { point } from '../publish/sample-record.ts';
import { anyLines, asHtml, asText, type Line, meant, SEED } from '../text/figures.ts';
import { HTML_FIGURES } from '../text/html-figures.ts';
import { importDocument, summaryOf } from './documents.ts';
import { allItems, NOW } from './import-fixture.ts';

const page = (body: string) =>
  `<h1>Board minutes</h1><p>Date: 10 March 2026</p><h2>Plan</h2>${body}<h2>Rent</h2><p>Paid.</p>`;
const markdown = (body: string) =>
  `# Board minutes\n\nDate: 10 March 2026\n\n## Plan\n\n${body}\n\n## Rent\n\nPaid.\n`;
const imported = async (name: string, content: string | Uint8Array) =>
  (await importDocument(name, content)).record;

function word(children: readonly Paragraph[], lists: Readonly<Record<string, ILevelsOptions[]>>) {
  const heading = (text: string) => new Paragraph({ text, heading: HeadingLevel.HEADING_1 });
  const head = [
    new Paragraph({ text: 'Board minutes', heading: HeadingLevel.TITLE }),
    new Paragraph('Date: 10 March 2026'),
  ];
  return Packer.toBuffer(
    new Document({
      numbering: { config: Object.entries(lists).map(([reference, levels]) => ({ reference, levels })) },
      sections: [
        { children: [...head, heading('Plan'), ...children, heading('Rent'), new Paragraph('Paid.')] },
      ],
    }),
  );
}

/** A list goes on, also past a paragraph, for as long as its numbers do. */
function asWord(lines: readonly Line[]) {
  const lists: Record<string, ILevelsOptions[]> = {};
  let [reference, last] = ['', Number.NaN];
  const paragraphs = lines.map(({ number, runs }, index) => {
    const children = runs.map(
      ({ text, tag }) =>
        new TextRun({
          text,
          superScript: tag === 'sup',
          subScript: tag === 'sub',
          ...(tag === 'u' && { underline: {} }),
          ...(tag === 'mark' && { highlight: 'green' }),
        }),
    );
    if (number === null) return new Paragraph({ children });
    if (number !== last + 1) {
      reference = `list${index}`;
      lists[reference] = [{ level: 0, format: 'decimal', text: '%1.', start: number }];
    }
    last = number;
    return new Paragraph({ children, numbering: { reference, level: 0 } });
  });
  return word(paragraphs, lists);
}

// In Markdown, backticks are code.
const withoutBackticks = (lines: readonly Line[]) => !asText(lines).includes('`');

test.each([
  ['minutes.html', anyLines(true), (lines: readonly Line[]) => page(asHtml(lines))],
  [
    'minutes.md',
    anyLines(true).filter(withoutBackticks),
    (lines: readonly Line[]) => markdown(asText(lines)),
  ],
  ['minutes.txt', anyLines(false), (lines: readonly Line[]) => markdown(asText(lines))],
  ['minutes.docx', anyLines(true), asWord],
])(
  'any lines of %s keep their words and figures',
  async (name, any, write) => {
    await fc.assert(
      fc.asyncProperty(any, async (lines) =>
        expectInExports(await imported(name, await write(lines)), meant(lines)),
      ),
      { seed: SEED, numRuns: Number(process.env.QUORUM_FIGURES ?? 15) },
    );
  },
  600_000,
);

describe('numbers', () => {
  const textOf = (record: MeetingRecord) => {
    const [plan] = allItems(record);
    return [...(plan?.prep.content ?? []), ...(plan?.minutes.content ?? [])];
  };

  test.each([
    ['1. a L0\n1. b L1', ['1. a L0', '2. b L1']],
    ['1. März L0\n1. April L1', ['1. März L0', '1. April L1']],
    ['1. a L0\n2. Action: Ann to call\n3. c L1', ['1. a L0', '3. c L1']],
    ['007. Bond L0', ['007. Bond L0']],
  ])('in the Markdown %j', async (body, lines) => {
    await expectInExports(await imported('minutes.md', markdown(body)), lines);
  });

  test.each([
    ['<ol reversed><li>a L0<li>b L1</ol>', ['2. a L0', '1. b L1']],
    ['<ol type="a" start="2"><li>x L0<li>y L1</ol>', ['b. x L0', 'c. y L1']],
    ['<ol style="list-style-type:upper-roman" start="9"><li>x L0</ol>', ['IX. x L0']],
    ['<ol><li>a L0<li><li>c L1</ol>', ['1. a L0', '3. c L1']],
  ])('in %s', async (body, lines) => {
    await expectInExports(await imported('minutes.html', page(body)), lines);
  });

  test("Word's outline numbers and letters stay in the text", async () => {
    const entry = (text: string, level: number) =>
      new Paragraph({ text, numbering: { reference: 'rules', level } });
    const rules: ILevelsOptions[] = [
      { level: 0, format: 'decimal', text: '%1.', start: 4 },
      { level: 1, format: 'decimal', text: '%1.%2' },
      { level: 2, format: 'lowerLetter', text: '(%3)' },
    ];
    const file = await word(
      [0, 1, 1, 2, 2, 0, 1].map((level, index) => entry(`x L${index}`, level)),
      { rules },
    );
    const labels = ['4.', '4.1', '4.2', '(a)', '(b)', '5.', '5.1'];
    await expectInExports(
      await imported('minutes.docx', file),
      labels.map((label, index) => `${label} x L${index}`),
    );
  });

  test('dates are not made into a list, and keep their day in a title', async () => {
    const dates = '3. März Abgabe\n4. März Prüfung';
    expect(textOf(await imported('a.md', markdown(dates))).map(({ type }) => type)).not.toContain(
      'orderedList',
    );
    for (const name of ['a.md', 'a.txt'])
      for (const above of ['', '# Termine\n\n## Agenda\n\n', '# Termine\n\n']) {
        const json = writeMeetingJson(await imported(name, `${above}3. März Abgabe\n17. März Prüfung\n`));
        expect(json).toMatch(/"3\. März Abgabe|-03-03/);
        expect(json).toMatch(/17\. März Prüfung|-03-17/);
      }
  });

  test('an agenda entry may begin with a month', async () => {
    const file = await importDocument(
      'a.md',
      '# Board\n\n## Agenda\n\n1. Welcome\n2. May minutes\n3. Budget\n',
    );
    expect(summaryOf(file).items).toEqual(['Welcome', 'May minutes', 'Budget']);
  });

  test('an empty entry does not renumber the next in an export', async () => {
    const content = [
      point('a L0'),
      { type: 'listItem', content: [{ type: 'paragraph' }] } as const,
      point('c L1'),
    ];
    await expectInExports(minuted({ type: 'orderedList', attrs: { start: 1 }, content }), [
      '1. a L0',
      '3. c L1',
    ]);
  });
});

describe('superscript and subscript without formatting', () => {
  const html = page(
    '<p>Decision: Cap at 10<sup>6</sup> t CO<sub>2</sub>, 2<sup>k+1</sup> by the 3<sup>rd</sup></p>',
  ).replace('Plan', 'Plan 10<sup>-3</sup>');
  const plain = 'Cap at 10⁶ t CO₂, 2^(k+1) by the 3rd';

  test('in registers, history, CSV, mail, titles and the calendar', async () => {
    const record = await imported('minutes.html', html);
    const mail = summarize(redact(record, defaultPublishOptions('minutes', NOW)));
    expect(collectRegisters(record).decisions.map(({ text }) => text)).toEqual([plain]);
    expect(allItems(record).flatMap(({ minutes }) => textLines(minutes, String))[0]?.words).toContain(plain);
    expect(await exportedText('csv', record, { what: 'decisions' })).toContain(plain);
    expect(mail.text).toContain(plain);
    expect(mail.html + mail.markdown).toMatch(/10<sup>6<\/sup>[\s\S]*10<sup>6<\/sup>/);
    expect(await exportedText('ics', record)).toContain('Plan 10⁻³');
  });

  test.each(HTML_FIGURES)('%s reads %s', async (body, text) => {
    const [plan] = allItems(await imported('minutes.html', page(body)));
    expect(plan && plainText(plan.prep) + plainText(plan.minutes)).toBe(text);
  });

  test('the marks survive a trip through JSON', async () => {
    const record = await imported('minutes.html', html);
    const reopened = reopen('a.json', Buffer.from(writeMeetingJson(record))).record;
    expect(allItems(reopened).map(({ minutes }) => plainText(minutes))).toContain(plain);
  });
});

describe('structure within minutes', () => {
  const minutes = async (body: string) =>
    allItems(await imported('a.md', markdown(body))).flatMap(({ minutes }) => minutes.content);

  test.each([
    'Motion text | Moved by | Seconded by | Status',
    'Motion | Mover | Seconder | Result',
    'Moción | Propuesta por | Secundada por | Resultado',
  ])('the headings “%s” are no motion', async (headings) => {
    const blocks = await minutes(`| ${headings} |\n|-|-|-|-|\n| Mend it | Ann Lee | Bo Ek | Carried |`);
    expect(JSON.stringify(blocks)).not.toContain('"motion"');
    expect(plainText(blocks)).toContain(headings.split(' | ')[1]);
  });

  test('a third level below an action item stays below its point', async () => {
    const blocks = await minutes(
      'Next steps:\n\n- Call the bank\n  - fees\n    - monthly\n      - net\n  - loans',
    );
    const notes = blocks.flatMap((block) => (block.type === 'actionItem' ? block.content.slice(1) : []));
    expect(
      notes.map(({ content = [] }) => content.map((part) => ('text' in part ? part.text : '\n')).join('')),
    ).toEqual(['fees\n– monthly\n– – net', 'loans']);
  });
});
