// What other apps put on the clipboard, pasted into the editor in a real Chromium under the app's own policy.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { plainText } from '../../shared/domain/registers/registers.ts';
import { readRichText } from '../../shared/text/crdt/read/read-rich-text.ts';
import type { RichDoc } from '../../shared/text/rich-text.ts';
import { checkRichDoc } from '../../shared/text/rich-text-check.ts';
import { expectInExports } from '../shared/publish/expect-figures.ts';
import { minuted } from '../shared/publish/export-samples.ts';
import { anyLines, asHtml, asText, asWordClipboard, meant, SEED } from '../shared/text/figures.ts';
import { HTML_FIGURES } from '../shared/text/html-figures.ts';
import { type BundledPage, bundleProductionPage } from './support/bundled-page.ts';

let bundled: BundledPage;
let page: Page;
/** Whatever was fetched, run or refused. */
let noticed: string[] = [];

beforeAll(async () => {
  bundled = await bundleProductionPage('test/renderer/editor/page');
  page = await bundled.browser.newPage();
  page.on('request', (request) => noticed.push(request.url()));
  page.on('pageerror', (error) => noticed.push(String(error)));
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) noticed.push(message.text());
  });
  page.on('dialog', (dialog) => noticed.push(dialog.message()));
});
afterAll(async () => {
  await bundled?.close();
});
beforeEach(async () => {
  await page.goto(bundled.url);
  await field().click();
  noticed = [];
});
afterEach(() => {
  expect(noticed).toEqual([]);
});

const field = () => page.getByRole('textbox', { name: 'Minutes' });

function paste(type: 'text/html' | 'text/plain', data: string): Promise<void> {
  return field().evaluate(
    (element, [format, content]) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData(format, content);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    },
    [type, data] as const,
  );
}

/** The text, which has to be as the schema wants it. */
async function pasted(): Promise<RichDoc> {
  const update = await page.evaluate(() => Array.from(window.peer.Y.encodeStateAsUpdate(window.peer.doc)));
  const doc = new Y.Doc();
  Y.applyUpdate(doc, new Uint8Array(update));
  const { doc: text, unknown } = readRichText(doc.getXmlFragment('minutes'));
  expect(unknown).toEqual([]);
  expect(checkRichDoc(text)).toEqual({ ok: true, value: text });
  return text;
}

function clear(): Promise<void> {
  return page.evaluate(() => {
    const { text, Y } = window.peer;
    text.delete(0, text.length);
    text.insert(0, [new Y.XmlElement('paragraph')]);
  });
}

const shown = async (): Promise<string> => outline((await pasted()).content as readonly Part[]);

interface Part {
  readonly type: string;
  readonly attrs?: object;
  readonly text?: string;
  readonly marks?: readonly { readonly type: string; readonly attrs?: object }[];
  readonly content?: readonly Part[];
}

/** One line for each line of the text, below what it stands in. */
function outline(parts: readonly Part[], indent = ''): string {
  return parts
    .map(({ type, attrs = {}, content = [] }) => {
      const facts = Object.entries(attrs).filter(([name, value]) => name !== 'id' && value && String(value));
      const head = `${indent}${[type, ...facts.map(([name, value]) => `${name}=${value}`)].join(' ')}`;
      const isLine = content.length === 0 || content.some((part) => part.text !== undefined);
      return isLine
        ? `${head}: ${content.map(run).join('')}\n`
        : `${head}\n${outline(content, `${indent}  `)}`;
    })
    .join('');
}

function run({ type, text, marks = [] }: Part): string {
  const names = marks.map((mark) => [mark.type, ...Object.values(mark.attrs ?? {})].join(' '));
  return type === 'hardBreak' ? '\\' : names.length === 0 ? (text ?? '') : `[${names.join(', ')}: ${text}]`;
}

describe('pasted content', () => {
  test.each(['confluence', 'google-docs', 'word', 'excel', 'google-sheets'])(
    'from %s is kept',
    async (app) => {
      const folder = new URL('../fixtures/clipboard/', import.meta.url);
      await paste('text/html', readFileSync(new URL(`${app}.clip`, folder), 'utf8'));
      const result = outline((await pasted()).content as readonly Part[]);
      await expect(result).toMatchFileSnapshot(fileURLToPath(new URL(`${app}.txt`, folder)));
    },
  );

  test('keeps the assignee and due date of a Confluence task, where they are known', async () => {
    const task = (words: string) => `<li data-inline-task-id="1"><span>${words}</span></li>`;
    const user = (name: string) =>
      `<a class="confluence-userlink" href="https://wiki.example.org/x">${name}</a>`;
    await paste(
      'text/html',
      `<ul class="inline-task-list">${[
        task(`${user('Jonas Lindqvist')} books the test <time datetime="2026-03-16">16 Mar 2026</time>`),
        task(`Ask ${user('Jonas Lindqvist')} first`),
        task(`${user('Somebody Else')} pays`),
      ].join('')}</ul>`,
    );
    expect(
      outline((await pasted()).content as readonly Part[]),
    ).toBe(`actionItem assignees=p2 due=2026-03-16 status=open
  paragraph: books the test
actionItem assignees=p2 status=open
  paragraph: Ask [link https://wiki.example.org/x: Jonas Lindqvist] first
actionItem status=open
  paragraph: [link https://wiki.example.org/x: Somebody Else] pays
`);
  });

  test('keeps the lists, tasks and columns of plain text', async () => {
    await paste('text/plain', 'Racks:\n- four\n  1. here\n  2. there\n- [x] ordered\n- [ ] paid\nand so on');
    await page.keyboard.press('Enter');
    await paste('text/plain', 'Site\tRacks\nLyon\t4');
    const result = outline((await pasted()).content as readonly Part[]);
    expect(result).toBe(`paragraph: Racks:
bulletList
  listItem
    paragraph: four
    orderedList start=1
      listItem
        paragraph: here
      listItem
        paragraph: there
actionItem status=done
  paragraph: ordered
actionItem status=open
  paragraph: paid
paragraph: and so on
table
  tableRow
    tableCell
      paragraph: Site
    tableCell
      paragraph: Racks
  tableRow
    tableCell
      paragraph: Lyon
    tableCell
      paragraph: 4
paragraph: 
`);
  });

  test('fills an empty decision with a bullet’s text, and puts whole lines below it', async () => {
    const decision = '<div data-decision="" data-id="d9">Pay</div>';
    await page.keyboard.type('d: ');
    await paste('text/html', '<ul data-quorum-copy data-pm-slice="3 3 []"><li><p>Keep it</p></li></ul>');
    await page.keyboard.press('ArrowLeft');
    await paste('text/html', decision.replace('div', 'div data-quorum-copy data-pm-slice="0 0 []"'));
    const result = outline((await pasted()).content as readonly Part[]);
    expect(result).toBe('decision: Keep it\ndecision: Pay\n');
  });

  test('leaves the caret below a pasted table, before the text that followed it', async () => {
    const sheet = '<table><tr><td>a</td><td>b</td></tr><tr><td>c</td><td>4</td></tr></table>';
    await paste('text/html', sheet);
    await page.keyboard.type('This was agreed.');
    await page.keyboard.press('ArrowLeft');
    await paste('text/html', sheet);
    await page.keyboard.type('!');
    const { content } = await pasted();
    expect(content.map((part) => (part.type === 'table' ? 'table' : plainText(part)))).toEqual([
      'table',
      'This was agreed',
      'table',
      '!.',
    ]);
  });

  test('from a spreadsheet fills a table’s cells, starting at the caret', async () => {
    await page.keyboard.type('/table');
    await page.keyboard.press('Enter');
    await page.keyboard.type('kept');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    await paste('text/html', '<table><tr><td>a</td><td>b</td></tr><tr><td>c</td><td>d</td></tr></table>');
    const [table] = (await pasted()).content;
    const rows =
      table?.type === 'table' ? table.content.map((row) => row.content.map((cell) => plainText(cell))) : [];
    expect(rows).toEqual([
      ['kept', '', 'a', 'b'],
      ['', '', 'c', 'd'],
      ['', '', '', ''],
    ]);
  });

  test('from a column replaces the values there, and a blank cell keeps the rest in their rows', async () => {
    await page.keyboard.type('/table');
    await page.keyboard.press('Enter');
    await paste('text/html', '<table><tr><td>0<td>x<tr><td>1<td>a<tr><td>2<td>b<tr><td>3<td>c</table>');
    await paste('text/html', '<table><tr><td>6<tr><td>7<tr><td><tr><td>9</table>');
    await page.keyboard.type('/delete row');
    await page.keyboard.press('Enter');
    const [table] = (await pasted()).content;
    const rows = table?.type === 'table' ? table.content : [];
    expect(rows.map((row) => row.content.map((cell) => plainText(cell)).join())).toEqual([
      '7,a,',
      ',b,',
      '9,c,',
    ]);
  });
});

/** Each case in the same page: what is done, and the outline that comes of it. */
async function expectEach(
  act: (input: string) => Promise<void>,
  cases: readonly (readonly [string, string])[],
) {
  for (const [input, result] of cases) {
    await clear();
    await act(input);
    expect.soft(await shown(), input).toBe(`${result}\n`);
  }
}

const numbered = (start: number, ...items: string[]) =>
  [`orderedList start=${start}`, ...items.map((item) => `  listItem\n    paragraph: ${item}`)].join('\n');
const pasteHtml = (html: string) => paste('text/html', html);
const type = (text: string) => page.keyboard.type(text);

describe('Markdown', () => {
  const pasteText = (text: string) => paste('text/plain', text);
  const SOURCE = '## Racks\n**four** more';

  test('is pasted as what it stands for', async () => {
    await pasteText(
      '## Racks\r\na_b_c, 2*3*4, <name>\nDecision: buy four\n\n| Site | Racks |\n|---|---|\n| **Lyon** | 4 |\n\n3. x\n7. y\n\n```\n  # a *b*\n```\n- [x] ordered',
    );
    await page.keyboard.type('!');
    expect(await shown()).toBe(`heading level=2: Racks
paragraph: a_b_c, 2*3*4, <name>
decision: buy four
table header=true
  tableRow
    tableCell
      paragraph: Site
    tableCell
      paragraph: Racks
  tableRow
    tableCell
      paragraph: [bold: Lyon]
    tableCell
      paragraph: 4
orderedList start=3
  listItem
    paragraph: x
orderedList start=7
  listItem
    paragraph: y
codeBlock:   # a *b*
actionItem status=done
  paragraph: ordered!
`);
  });

  test('leaves other text alone, and a table that would lose a cell', async () => {
    const texts = ['# of guests\n    a_b_c <name> \\\\host\\*\n> 50 &amp;', '| a |\n|---|\n| b | lost |'];
    await expectEach(
      pasteText,
      texts.map((text) => [text, text.replace(/^/gm, 'paragraph: ')] as const),
    );
  });

  test('reads lines under a heading as it does without one', async () => {
    for (const text of [
      '- a\nAction: call\nBob: hi',
      '• a\n\t◦ b\n• c',
      '1. a\n  - b\n    - c\n2. d\na. e\nb. f',
      'Thanks\n--\nJo',
      'ann\nbob',
    ]) {
      await clear();
      await pasteText(`H\n${text}`);
      const plain = (await shown()).trimEnd().replace('paragraph', 'heading level=2');
      await expectEach(pasteText, [[`## H\n${text}`, plain]]);
    }
  });

  test.each([
    ['## H\n- Action: call\n  the bank', 'actionItem status=open\n  paragraph: call the bank'],
    ['| a | b |\n|---|---|\n| 1 | 2 |\nDecision: go', '\ndecision: go'],
    ['---\nlang: en\n---\n## H', 'paragraph: lang: en'],
    ['## H\n```\n• a\nb: c\n--\n```', 'codeBlock: • a\nb: c\n--\n'],
  ])('reads %j', async (text, part) => {
    await pasteText(text);
    expect(await shown()).toContain(part);
  });

  test('stays plain with Shift', async () => {
    await page.keyboard.down('Shift');
    await pasteText(SOURCE);
    await page.keyboard.up('Shift');
    expect(plainText(await pasted())).toBe(SOURCE);
  });

  test('keeps its words, lists and the keys after them when the parser cannot load', async () => {
    await page.route(/markdown-html/, (route) => route.abort());
    await page.reload();
    await field().click();
    await pasteText(SOURCE);
    await type(' now');
    expect(plainText(await pasted())).toBe('## Racks\nfour more now');
    await expectEach(pasteText, [['1. a\n2. b', numbered(1, 'a', 'b')]]);
    await page.unrouteAll();
    await page.reload();
    await field().waitFor();
    noticed = [];
  });

  test('ends a typed code block at the second fence', async () => {
    await type('```\nx ```\n```\nafter');
    expect((await pasted()).content.map((block) => [block.type, plainText(block)])).toEqual([
      ['codeBlock', 'x ```'],
      ['paragraph', 'after'],
    ]);
  });
});

describe('pasting keeps the meaning', () => {
  test.each([
    ['plain text', 'text/plain', false, asText],
    ['a web page', 'text/html', true, asHtml],
    ['Word', 'text/html', true, asWordClipboard],
  ] as const)('of any lines pasted from %s, through to the exports', async (_, format, withMarks, write) => {
    await fc.assert(
      fc.asyncProperty(anyLines(withMarks), async (lines) => {
        await clear();
        await paste(format, write(lines));
        await expectInExports(minuted(...(await pasted()).content), meant(lines));
      }),
      { seed: SEED, numRuns: Number(process.env.QUORUM_FIGURES ?? 12) },
    );
  });

  const SIGNS = [
    '5 * 6 * 7',
    '2*3*4',
    '2 *3*4',
    '2 *x*3',
    '2 **3**4',
    'a_b_c',
    '_a_b',
    '__init__',
    '~5 ~~ 6 ~~ 7',
    'it`s Ann`s',
    '*.md or *.*',
    '> 50',
    '+ 3 guests',
    '17. März',
    '1. März Abgabe',
    '2026. A year',
    '01. x',
  ];
  test.each([
    ['typed', type],
    ['pasted', (text: string) => paste('text/plain', text)],
  ])('of signs and dates that are %s', async (_, act) => {
    await expectEach(act, [
      ...SIGNS.map((text) => [text, `paragraph: ${text}`] as const),
      ['3. März Abgabe\n17. März Prüfung', 'paragraph: 3. März Abgabe\nparagraph: 17. März Prüfung'],
      ['**40** _so_, (`a*b`)', 'paragraph: [bold: 40] [italic: so], ([code: a*b])'],
    ]);
  });

  test('a typed number goes on with the list above', async () => {
    await type('1. a\n\nso\n2. b');
    await expect.poll(shown).toBe(`${numbered(1, 'a')}\nparagraph: so\n${numbered(2, 'b')}\n`);
  });

  test('of numbers in pasted HTML', async () => {
    await expectEach(pasteHtml, [
      ['<ol type="a" start="2"><li>x</li><li><p>y</p></li></ol>', 'paragraph: b. x\nparagraph: c. y'],
      ['<ol reversed><li>x</li><li>y</li></ol>', `${numbered(2, 'x')}\n${numbered(1, 'y')}`],
      ['<ol start="4"><li><h2>x</h2></li><li>y</li></ol>', numbered(4, 'x', 'y')],
      [
        '<ol><li>x</li><li>☐ y</li><li>z</li></ol>',
        `${numbered(1, 'x')}\nactionItem status=open\n  paragraph: y\n${numbered(3, 'z')}`,
      ],
      ['<p style="mso-list:l0 level1"><span style="mso-list:Ignore">2.1</span>x</p>', 'paragraph: 2.1 x'],
    ]);
  });

  test.each(['See', '1. one\n'])('of a list pasted after typing %j', async (before) => {
    await type(before);
    await paste('text/plain', '7. x L0\n8. y L1');
    await expectInExports(minuted(...(await pasted()).content), ['7. x L0', '8. y L1']);
  });

  test('of what is copied from the middle of a list', async () => {
    await pasteHtml('<ol start="4"><li>a</li><li>b</li><li>10<sup>6</sup></li></ol>');
    const copied = await field().evaluate(async (element) => {
      const [, second, third] = element.querySelectorAll('li p');
      const selected = new Promise((done) =>
        document.addEventListener('selectionchange', done, { once: true }),
      );
      if (second && third) getSelection()?.setBaseAndExtent(second, 0, third, 2);
      await selected;
      const clipboardData = new DataTransfer();
      element.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
      return [clipboardData.getData('text/plain'), clipboardData.getData('text/html')];
    });
    expect(copied).toEqual(['5. b\n6. 10⁶', expect.stringMatching(/start="5".*10<sup>6<\/sup>/)]);
  });

  test('of figures in formulas, code, raised text and form fields', async () => {
    const read: string[] = [];
    for (const [html] of HTML_FIGURES) {
      await clear();
      await paste('text/html', html);
      read.push(plainText(await pasted()).trim());
    }
    expect(read).toEqual(HTML_FIGURES.map(([, text]) => text));
  });

  test('of marks, emoji and lines in pasted HTML', async () => {
    await expectEach(pasteHtml, [
      [
        '<span style="background-color:#ffff00;vertical-align:baseline">a</span><span style="background-color: rgb(255, 255, 255)">b</span>',
        'paragraph: [highlight: a]b',
      ],
      [
        '<a href="https://a.example/"><span style="text-decoration:underline">a</span></a>',
        'paragraph: [link https://a.example/: a]',
      ],
      [
        '<math><msup><mn>10</mn><mn>6</mn></msup><mo>+</mo><mfrac><mn>1</mn><mn>2</mn></mfrac></math>',
        'paragraph: 10⁶+(1/2)',
      ],
      [
        '<table><tr><td><table><tr><td>10<sup>6</sup></td><td>t</td></tr></table></td></tr></table>',
        'paragraph: 10[superscript: 6] | t',
      ],
      [
        'Plan <img alt=":x:" src="https://remote.example/274c@2x.png"> <img alt=":shipit:"><img alt="👍">',
        'paragraph: Plan ❌ :shipit:👍',
      ],
      [
        '<div>no<span class="c-mrkdwn__br" data-stringify-type="paragraph-break"></span>40</div>',
        'paragraph: no\\40',
      ],
      ['<span style="white-space: pre-wrap">10\n20</span>', 'paragraph: 10\\20'],
      [
        '<span style="display:block">10</span><span style="display:block">20</span>',
        'paragraph: 10\nparagraph: 20',
      ],
      [
        '1<div>2</div>3<dl><dt>4</dt><dt>5</dt></dl><details open><summary>6</summary>7</details>',
        [1, 2, 3, 4, 5, 6, 7].map((n) => `paragraph: ${n}`).join('\n'),
      ],
      [
        '<ul><li><div>1</div><div>2</div></li></ul>',
        'bulletList\n  listItem\n    paragraph: 1\n    paragraph: 2',
      ],
      ['<h2><div>1</div><div>2</div></h2>', 'heading level=2: 1\nparagraph: 2'],
      ['<div data-task-state="TODO">1<p>2</p></div>', 'actionItem status=open\n  paragraph: 1 2'],
    ]);
    expect(await page.evaluate(() => window.peer.warnings)).toEqual([]);
  });

  test('embedded pictures are kept, the others are named, and one undo takes it all back', async () => {
    await pasteHtml(
      '<p>10<img alt="Chart" src="data:image/png;base64,AAAA/on4AAA=">20</p><p>30<img src="https://remote.example/plan.png?x">40<img src="file:///C:/clip.png" alt="Logo"><img src="https://remote.example/p.gif" width=1 height=1></p>',
    );
    await expect
      .poll(shown)
      .toBe('paragraph: 10\nimage file=file1 alt=Chart: \nparagraph: 20\nparagraph: 30 40 [Logo]\n');
    expect(await page.evaluate(() => [window.peer.stored, window.peer.warnings])).toEqual([
      [[...Buffer.from('AAAA/on4AAA=', 'base64')]],
      [expect.stringMatching(/^2 images .*: plan\.png, Logo\./)],
    ]);
    await page.keyboard.press('ControlOrMeta+z');
    await expect.poll(shown).toBe('paragraph: \n');
  });

  test('typing after a paste that ends in a picture keeps the picture', async () => {
    await pasteHtml('<p>a</p><img src="data:image/png;base64,AAAA">');
    await expect.poll(shown).toContain('image');
    await type('b');
    await expect.poll(shown).toBe('paragraph: a\nimage file=file1: \nparagraph: b\n');
  });

  test('the four marks have keys and menu entries', async () => {
    for (const key of ['u', 'Shift+Y', '.', 'Shift+Comma']) {
      await page.keyboard.press(`ControlOrMeta+${key}`);
      await type('x');
    }
    await page.getByRole('button', { name: 'Headings and formatting' }).click();
    await page.getByRole('menuitemcheckbox', { name: 'Subscript', checked: true }).click();
    await expect.poll(() => field().evaluate((element) => element === document.activeElement)).toBe(true);
    await type('y');
    await expect
      .poll(shown)
      .toBe(
        'paragraph: [underline: x][underline, highlight: x][underline, highlight, superscript: x][underline, highlight, subscript: x][underline, highlight: y]\n',
      );
  });
});

describe('copied content is pasted', () => {
  const pasteText = (text: string) => paste('text/plain', text);
  const lines = (...texts: string[]) => texts.map((text) => `paragraph: ${text}`).join('\n');
  const bullets = (...items: string[]) => numbered(1, ...items).replace('orderedList start=1', 'bulletList');
  const table = (...rows: string[][]) =>
    [
      'table',
      ...rows.flatMap((cells) => [
        '  tableRow',
        ...cells.map((cell) => `    tableCell\n${lines(...cell.split('\n')).replace(/^/gm, '      ')}`),
      ]),
      lines(''),
    ].join('\n');
  const LETTERED = `${numbered(1, 'Roof')}\n    paragraph: a. Mend\n    paragraph: b. Replace\n  listItem\n    paragraph: Dues`;

  test('from Word, with its changes accepted and its list whole', async () => {
    const item = (label: string, words: string) =>
      `<p style='mso-list:\nl0 level1'><span style='mso-list:\r\nIgnore'>${label}</span>${words}</p>`;
    const change = (tag: string, words: string) => `<${tag} cite="mailto:Ann">${words}</${tag}>`;
    await expectEach(pasteHtml, [
      [item('1.', 'a') + item('2.', change('del', 'b')) + item('2.', 'c'), numbered(1, 'a', 'c')],
      [`<p>Budget ${change('del', '2026')}${change('ins', '2027')}</p>`, lines('Budget 2027')],
    ]);
  });

  test('from a list whose bullets are typed, with one bullet for each item', async () => {
    const bullet = (words: string) => `bulletList\n  listItem\n    paragraph: ${words}`;
    const list = (item: string) => `<ul style="list-style-type: none"><li>${item}</li></ul>`;
    await expectEach(pasteHtml, [
      [list('• Roof'), bullet('Roof')],
      [list('<p> <span>◦</span>&nbsp;Roof • Gutters</p>'), bullet('Roof • Gutters')],
      [list('- 500 euros'), bullet('- 500 euros')],
    ]);
  });

  test('from Confluence’s editor, as action items and decisions', async () => {
    await pasteHtml(
      `<div data-node-type="actionList" data-pm-slice="2 2 []"><div data-task-state="DONE"><span data-mention-id="7">@Mara Okafor</span> pays <span data-node-type="date" data-timestamp="1773619200000"></span></div></div><ol data-node-type="decisionList" style="list-style: none"><li data-decision-state="DECIDED">Keep it</li></ol>`,
    );
    expect(await shown()).toBe(
      'actionItem assignees=p1 due=2026-03-16 status=done\n  paragraph: pays\ndecision: Keep it\n',
    );
  });

  test('unchanged from our own editor, while "Decision:" from another editor makes a decision', async () => {
    const copy = (attributes: string) => `<p ${attributes} data-pm-slice="1 1 []">Decision: go</p>`;
    await expectEach(pasteHtml, [
      [copy('data-quorum-copy data-new'), lines('Decision: go')],
      [copy(''), 'decision: go'],
      [copy('data-local-id="1"'), 'decision: go'],
    ]);
  });

  test('with a pointer in each place that a merged cell covers, and a notice', async () => {
    await expectEach(pasteHtml, [
      ['<table><tr><td colspan=2>Frame<tr><td colspan=2>only</table>', lines('Frame', 'only')],
      ['<table><tr><td colspan=2><td>a<tr><td>b<td>c<td>d</table>', table(['', '', 'a'], ['b', 'c', 'd'])],
    ]);
    expect(await page.evaluate(() => window.peer.warnings)).toEqual([]);
    await expectEach(pasteHtml, [
      [
        '<table><tr><td>a<td colspan=2>900<td rowspan=0>7<tr><td>b</table>',
        table(['a', '900', '←', '7'], ['b', '', '', '↑']),
      ],
    ]);
    expect(await page.evaluate(() => window.peer.warnings)).toEqual([expect.stringMatching(/^Merged cells/)]);
  });

  test('with a tick that is a cell’s value', async () => {
    await expectEach(pasteHtml, [['<table><tr><td>Paid<td><p>✓</p></table>', table(['Paid', '✓'])]]);
  });

  test('with a third level below a lettered one', async () => {
    await pasteHtml('<ol><li>Roof<ol type=a><li>Mend<ol type=i><li>Tiles</ol><li>Replace</ol></ol>');
    expect(await page.locator('li li').allTextContents()).toEqual(['i. Tiles']);
  });

  test('with the letters of its sub-points', async () => {
    await expectEach(pasteHtml, [['<ol><li>Roof<ol type=a><li>Mend<li>Replace</ol><li>Dues</ol>', LETTERED]]);
    await expectEach(pasteText, [
      ['1. Roof\na. Mend\nb. Replace\n2. Dues', LETTERED],
      ['## H\n1. Roof\n  a. Mend\n  b. Replace\n2. Dues', `heading level=2: H\n${LETTERED}`],
    ]);
  });

  test.each([
    ['typed', type],
    ['pasted', pasteText],
  ])('with the signs of a sum that is %s', async (_, act) => {
    await expectEach(act, [
      ...['1200\n- 500\n= 700', 'Income: € 90\n- 40 rent\n- € 5 tea', 'Balance\n- 500\nso far'].map(
        (text) => [text, lines(...text.split('\n'))] as const,
      ),
      ['Budget 2027\n- 3 new hires', `${lines('Budget 2027')}\n${bullets('3 new hires')}`],
      ['Rooms\n* 500', `${lines('Rooms')}\n${bullets('500')}`],
    ]);
  });

  test('with the sign of a figure in a cell or in Markdown', async () => {
    await expectEach(pasteText, [
      ['- 500\tRent\n- 20\tTea', table(['- 500', 'Rent'], ['- 20', 'Tea'])],
      ['## H\n1200\n- 500\n+ 20', `heading level=2: H\n${lines('1200', '- 500', '+ 20')}`],
    ]);
    await clear();
    await type('/table\n- 500');
    expect(await shown()).toContain('tableCell\n      paragraph: - 500\n');
  });

  test('as a table from a spreadsheet’s plain text', async () => {
    await expectEach(pasteText, [
      ['a\t1\r\nb\t\r\n\t3\r\n', table(['a', '1'], ['b', ''], ['', '3'])],
      ['"two\nlines"\t"a ""b"""\n5" pipe\t4', table(['two\nlines', 'a "b"'], ['5" pipe', '4'])],
      ['1.\ta\n2.\tb', numbered(1, 'a', 'b')],
      ['\ta\n\tb', lines('\ta', '\tb')],
    ]);
  });

  test('with the indents of code, and the address of a file as text', async () => {
    await expectEach(pasteHtml, [
      [
        '<div style="font-family: Menlo, monospace; white-space: pre"><div><span>if a:</span></div><br><div><span>&nbsp; </span>b()</div></div>',
        'codeBlock: if a:\n\n  b()',
      ],
      ['<p>x</p><p><span style="white-space:pre-wrap">  a  b</span></p>', lines('x', '\u00a0\u00a0a b')],
      ['<a href="file:///S:/Plan.xlsx">the plan</a>', lines('the plan (file:///S:/Plan.xlsx)')],
      ['<a href="file:///S:/Plan.xlsx">S:/Plan.xlsx</a>', lines('S:/Plan.xlsx')],
      ['<a href="file:///C:/Temp/a.htm#_Toc1">Roof</a>', lines('Roof')],
    ]);
  });

  test('only within the size limits, and a refused paste leaves the selected text', async () => {
    await type('kept');
    await page.keyboard.press('ControlOrMeta+a');
    await pasteHtml('<p>a</p>'.repeat(100_000));
    await pasteHtml(`<table>${'<tr><td colspan=1000>a<td>b'.repeat(51)}</table>`);
    await pasteHtml(`<style>${'.a { display: block }'.repeat(100_000)}</style>a`);
    await pasteText('a\tb\n'.repeat(25_001));
    expect(await shown()).toBe('paragraph: kept\n');
    expect(await page.evaluate(() => window.peer.refusal())).toBe('text');
  });
});

/** The vectors of the design's page on documents, section 4, and relatives. */
const VECTORS = [
  '<script>alert(1)</script>',
  '<img src=x onerror=alert(1)>',
  '<img src="https://remote.example/pixel.png" srcset="https://remote.example/2x.png 2x">',
  '<svg onload=alert(1)><a xlink:href="javascript:alert(1)"><text>w</text></a></svg>',
  '<math><mtext><table><mglyph><style><!--</style><img title="--&gt;&lt;img src=1 onerror=alert(1)&gt;">',
  '<a href="javascript:alert(1)">w1</a>',
  '<a href=" java&#10;script:alert(1)">w2</a>',
  '<a href="data:text/html,<script>alert(1)</script>">w3</a>',
  '<a href="file:///etc/passwd">w4</a>',
  '<a href="//remote.example/">w5</a>',
  '<a href="\\\\remote.example\\share">w6</a>',
  '<iframe src="https://remote.example/"></iframe>',
  '<object data="https://remote.example/"></object><embed src="https://remote.example/">',
  '<link rel=stylesheet href="https://remote.example/a.css"><meta http-equiv=refresh content="0;url=https://remote.example/">',
  '<base href="https://remote.example/">',
  '<style>@import "https://remote.example/b.css"; p { background: url(https://remote.example/c) }</style>',
  '<p style="background:url(https://remote.example/d);position:fixed">w7</p>',
  '<video poster="https://remote.example/e" src="https://remote.example/f" autoplay></video>',
  '<input type=image src="https://remote.example/g"><form action="https://remote.example/h"><button>w8</button></form>',
  '<table background="https://remote.example/i"><tr><td>w9</td><td>w10</td></tr></table>',
  '<div data-decision data-id="x&quot; onmouseover=alert(1)" id="root">w11</div>',
  '<img src="data:image/svg+xml,<svg onload=alert(1)>">',
  '<p data-quorum-copy data-pm-slice=\'0 0 ["orderedList",{"start":{"a":1}},"listItem",null]\'>w12</p>',
  '<template><img src="https://remote.example/j"></template><noscript><img src="https://remote.example/k"></noscript>',
];

test('pasted HTML runs no script, loads nothing and keeps no unsafe link', async () => {
  for (const vector of VECTORS) {
    await paste('text/html', vector);
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.press('Enter');
  }
  const text = await pasted();
  expect(JSON.stringify(text)).not.toMatch(/\/remote\.example|"href"|javascript:|onerror/);
  const words = plainText(text);
  for (let i = 1; i <= 12; i++) expect(words).toContain(`w${i}`);
});

/** HTML of any shape; each `w` becomes a word of its own. */
const anyHtml = fc.letrec<{ node: string }>((tie) => {
  const inside = fc.array(tie('node'), { maxLength: 4 }).map((nodes) => nodes.join(''));
  const tags =
    'p div span ul ol li table thead tbody tr td th caption a b i s em code pre blockquote h1 h4 h6 section dl dt dd label center font time';
  const attributes = fc.constantFrom(
    '',
    ' href="https://ok.example/"',
    ' href="javascript:alert(1)"',
    ' style="font-weight:700"',
    ' colspan="3" rowspan=2',
    ' class="MsoListParagraph" style="mso-list:l0 level2 lfo1"',
    ' data-inline-task-id="1" class="checked"',
    ' role="checkbox" aria-checked="true"',
    ' data-task-state="TODO"',
    ' data-decision-state="DECIDED"',
    ' onclick=alert(1)',
    ' data-action-item data-status="?"',
    ' data-remark="poll" data-settled',
    ' start="-4"',
  );
  return {
    node: fc.oneof(
      { depthSize: 'medium', withCrossShrink: true },
      fc.constantFrom(
        ' w ',
        ' w ',
        '<br>',
        '<hr>',
        '<input type=checkbox checked>',
        '☐ w ',
        '<img src=x alt=y>',
        '\n',
      ),
      fc
        .tuple(fc.constantFrom(...tags.split(' ')), attributes, inside)
        .map(([tag, attribute, content]) => `<${tag}${attribute}>${content}</${tag}>`),
    ),
  };
}).node;

test('any pasted HTML gives text that fits the schema and has every word', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(anyHtml, { minLength: 1, maxLength: 5 }), async (nodes) => {
      let count = 0;
      const html = nodes.join('').replace(/(?<=[ ])w(?=[ ])/g, () => `word${++count}.`);
      await clear();
      await paste('text/html', html);
      const words = plainText(await pasted());
      for (let i = 1; i <= count; i++) expect(words).toContain(`word${i}.`);
    }),
    { seed: SEED, numRuns: 150 },
  );
});
