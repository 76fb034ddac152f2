// Random lines full of figures, written as other programs write them, and what a reader sees of them. The readers here use
// none of Quorum's code. A mark is shown as `tag{words}`.

import fc from 'fast-check';
import { type DefaultTreeAdapterTypes, parse } from 'parse5';

export type Tag = 'sup' | 'sub' | 'u' | 'mark';
export interface Line {
  readonly number: number | null;
  readonly runs: readonly { readonly text: string; readonly tag?: Tag }[];
}

export const SEED = Number(process.env.QUORUM_SEED ?? 1);

const WORDS = [
  'März Abgabe',
  'Budget',
  '5 * 6 * 7',
  '2*3*4',
  'a_b_c',
  '~5 to ~10',
  '1,500.50',
  '2**8',
  'it`s Ann`s',
];
const words = fc.constantFrom(...WORDS).map((text) => [{ text }]);
const marked = fc.constantFrom<Line['runs']>(
  [{ text: '10' }, { text: '6', tag: 'sup' }],
  [{ text: '2' }, { text: 'k+1', tag: 'sup' }],
  [{ text: 'H' }, { text: '2', tag: 'sub' }, { text: 'O' }],
  [{ text: 'never', tag: 'u' }],
  [{ text: '40' }, { text: '00', tag: 'mark' }],
);

export function anyLines(withMarks: boolean): fc.Arbitrary<Line[]> {
  const line = fc.record({
    step: fc.constantFrom(null, 1, 1, 1, 0, 2, 14, -1),
    parts: fc.array(withMarks ? fc.oneof(words, marked) : words, { minLength: 1, maxLength: 3 }),
  });
  return fc.array(line, { minLength: 1, maxLength: 6 }).map((lines) => {
    // Never 1: in Markdown, "1." before every line means counting.
    let number = 8;
    return lines.map(({ step, parts }, index) => {
      number += step ?? 0;
      return {
        number: step === null ? null : number,
        runs: [...parts.flatMap((runs) => [...runs, { text: ' ' }]), { text: `L${index}` }],
      };
    });
  });
}

const spell = ({ runs }: Line, wrap: (tag: Tag, text: string) => string) =>
  runs.map(({ text, tag }) => (tag ? wrap(tag, text) : text)).join('');
const prefix = ({ number }: Line) => (number === null ? '' : `${number}. `);
const inTags = (tag: Tag, text: string) => `<${tag}>${text}</${tag}>`;

export const meant = (lines: readonly Line[]): string[] =>
  lines.map((line) => prefix(line) + spell(line, (tag, text) => `${tag}{${text}}`));

/** Markdown, or plain text where there are no marks. */
export const asText = (lines: readonly Line[]): string =>
  lines.map((line) => prefix(line) + spell(line, inTags)).join('\n\n');

export function asHtml(lines: readonly Line[]): string {
  return lines
    .map((line, index) => {
      const [before, text] = [lines[index - 1]?.number ?? null, spell(line, inTags)];
      if (line.number === null) return `<p>${text}</p>`;
      const open = before === null ? `<ol start="${line.number}">` : '';
      const value = before === null || before + 1 === line.number ? '' : ` value="${line.number}"`;
      return `${open}<li${value}>${text}</li>${(lines[index + 1]?.number ?? null) === null ? '</ol>' : ''}`;
    })
    .join('');
}

const STYLES = {
  sup: 'vertical-align:super',
  sub: 'vertical-align:sub',
  u: 'text-decoration:underline',
  mark: 'background:yellow;mso-highlight:yellow',
};

export function asWordClipboard(lines: readonly Line[]): string {
  return lines
    .map((line) => {
      const text = spell(line, (tag, words) => `<span style='${STYLES[tag]}'>${words}</span>`);
      return line.number === null
        ? `<p class=MsoNormal>${text}<o:p></o:p></p>`
        : `<p style='mso-list:l0 level1 lfo1'><span style='mso-list:Ignore'>${line.number}.<span>&nbsp; </span></span>${text}</p>`;
    })
    .join('\n');
}

/** Only the generated lines, which end in "L" and their index. */
const generated = (lines: readonly string[]) =>
  lines.map((line) => line.replace(/\s+/g, ' ').trim()).filter((line) => / L\d$/.test(line));

export function seenInHtml(html: string): string[] {
  const read = (node: DefaultTreeAdapterTypes.Node): string => {
    if ('value' in node) return node.value.replaceAll('\n', ' ');
    if (!('childNodes' in node) || node.nodeName === 'head') return '';
    if (node.nodeName === 'ol' && 'attrs' in node) {
      const start = Number(node.attrs.find(({ name }) => name === 'start')?.value ?? 1);
      const items = node.childNodes.filter(({ nodeName }) => nodeName === 'li');
      return items.map((item, index) => `\n${start + index}. ${read(item).trim()}\n`).join('');
    }
    const inner = node.childNodes.map(read).join('');
    if (node.nodeName in STYLES) return `${node.nodeName}{${inner}}`;
    return /^(?:p|li|div|br|h\d)$/.test(node.nodeName) ? `\n${inner}\n` : inner;
  };
  return generated(read(parse(html)).split('\n'));
}

const RUN_MARKS = { sup: '"superscript"', sub: '"subscript"', u: '<w:u ', mark: '<w:highlight ' };

export function seenInDocx(parts: Readonly<Record<string, string>>): string[] {
  const next = new Map<string, number>();
  const lines = (parts['word/document.xml'] ?? '').split('</w:p>').map((paragraph) => {
    const runs = paragraph.split('</w:r>').map((run) => {
      const text =
        (run.includes('<w:br/>') ? '\n' : '') +
        (/<w:t[ >][^<]*?>?([^<>]*)</.exec(run.replace(' xml:space="preserve"', ''))?.[1] ?? '');
      const tag = Object.entries(RUN_MARKS).find(([, sign]) => run.includes(sign))?.[0];
      return tag ? `${tag}{${text}}` : text;
    });
    const id = /<w:numId w:val="(\d+)"/.exec(paragraph)?.[1];
    const numbering = parts['word/numbering.xml'] ?? '';
    const rules = new RegExp(`<w:num w:numId="${id}"><w:abstractNumId w:val="(\\d+)"`).exec(numbering)?.[1];
    const format = new RegExp(`w:abstractNumId="${rules}".*?<w:numFmt w:val="(\\w+)"`).exec(numbering)?.[1];
    if (id === undefined || format !== 'decimal') return runs.join('');
    const start = new RegExp(`<w:num w:numId="${id}".*?<w:startOverride w:val="(\\d+)"`).exec(numbering);
    const number = next.get(id) ?? Number(start?.[1]);
    next.set(id, number + 1);
    return `${number}. ${runs.join('')}`;
  });
  return generated(lines.flatMap((line) => line.split('\n')));
}
