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
import { type BundledPage, bundlePage } from './support/bundled-page.ts';

let bundled: BundledPage;
let page: Page;
/** Whatever was fetched, run or refused. */
let noticed: string[];

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/editor/page');
});
afterAll(async () => {
  await bundled?.close();
});
beforeEach(async () => {
  page = await bundled.browser.newPage();
  await page.goto(bundled.url);
  await field().click();
  noticed = [];
  page.on('request', (request) => noticed.push(request.url()));
  page.on('pageerror', (error) => noticed.push(String(error)));
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) noticed.push(message.text());
  });
  page.on('dialog', (dialog) => noticed.push(dialog.message()));
});
afterEach(async () => {
  await page.close();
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

describe('what comes from', () => {
  test.each(['confluence', 'google-docs', 'word', 'excel', 'google-sheets'])('%s', async (app) => {
    const folder = new URL('../fixtures/clipboard/', import.meta.url);
    await paste('text/html', readFileSync(new URL(`${app}.clip`, folder), 'utf8'));
    const result = outline((await pasted()).content as readonly Part[]);
    await expect(result).toMatchFileSnapshot(fileURLToPath(new URL(`${app}.txt`, folder)));
  });

  test('a task of Confluence keeps whose it is and when it is due, as far as they are known here', async () => {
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

  test('plain text keeps its lists, tasks and columns', async () => {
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

  test('a bullet says what an empty decision is, and whole lines stand below it', async () => {
    const decision = '<div data-decision="" data-id="d9">Pay</div>';
    await page.keyboard.type('d: ');
    await paste('text/html', '<ul data-pm-slice="3 3 []"><li><p>Keep it</p></li></ul>');
    await page.keyboard.press('ArrowLeft');
    await paste('text/html', decision.replace('div', 'div data-pm-slice="0 0 []"'));
    const result = outline((await pasted()).content as readonly Part[]);
    expect(result).toBe('decision: Keep it\ndecision: Pay\n');
  });

  test('behind a table one goes on below it, in the words that stood behind the caret', async () => {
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

  test('a sheet fills the cells of a table from where the caret is', async () => {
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
  '<p data-pm-slice=\'0 0 ["orderedList",{"start":{"a":1}},"listItem",null]\'>w12</p>',
  '<template><img src="https://remote.example/j"></template><noscript><img src="https://remote.example/k"></noscript>',
];

test('nothing that is pasted runs, loads or leads to where it may not', async () => {
  for (const vector of VECTORS) {
    await paste('text/html', vector);
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.press('Enter');
  }
  const text = await pasted();
  expect(JSON.stringify(text)).not.toMatch(/remote\.example|javascript:|onerror/);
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

test('any HTML gives a text as the schema wants it, with every word', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(anyHtml, { minLength: 1, maxLength: 5 }), async (nodes) => {
      let count = 0;
      const html = nodes.join('').replace(/(?<=[ ])w(?=[ ])/g, () => `word${++count}.`);
      await page.evaluate(() => {
        const { text, Y } = window.peer;
        text.delete(0, text.length);
        text.insert(0, [new Y.XmlElement('paragraph')]);
      });
      await paste('text/html', html);
      const words = plainText(await pasted());
      for (let i = 1; i <= count; i++) expect(words).toContain(`word${i}.`);
    }),
    { numRuns: 150 },
  );
});
