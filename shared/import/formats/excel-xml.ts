// What read-excel-file leaves out: comments, what is hidden, symbol fonts, and the 5% that Excel shows where a cell stores 0.05.

import { decodeXML } from 'entities/decode';
import { escapeUTF8 } from 'entities/escape';
import { strFromU8 } from 'fflate';
import { format, isDateFormat, isValidFormat } from 'numfmt';
import { inFont } from '../../text/symbol-fonts.ts';
import { textOfHtml } from './office-package.ts';

const BUILT_IN: readonly [string, string][] = [
  ['9', '0%'],
  ['46', '[h]:mm:ss'],
  ['10', '0.00%'],
];
const NUMBER_CELL = /<c ([^<>]{1,200})>(?:<f\b[^<]*(?:<\/f>)?)?<v>([-\d.E+]{1,30})<\/v>/g;

/** Excel's formats have at most 255 characters. */
const attribute = (tag: string, name: string): string =>
  new RegExp(`\\b${name}=(["'])(.{0,255}?)\\1`).exec(tag)?.[2] ?? '';

/** Turns each number with a unit in a sheet's XML into the text that Excel shows. */
export function showUnits(styles: string): (sheet: string) => string {
  const codes = new Map(BUILT_IN);
  for (const tag of styles.split('<numFmt ', 1000).slice(1)) {
    const code = textOfHtml(attribute(tag, 'formatCode'));
    if (isValidFormat(code) && (isDateFormat(code) ? /^\[h/ : /[%"\p{Sc}]|^00/u).test(code))
      codes.set(attribute(tag, 'numFmtId'), code);
  }
  const byStyle = (styles.split('<cellXfs')[1] ?? '')
    .split(/<xf\b/)
    .slice(1)
    .map((tag) => codes.get(attribute(tag, 'numFmtId')));
  return (sheet) =>
    sheet.replace(NUMBER_CELL, (cell, tag: string, value: string) => {
      const code = byStyle[Number(attribute(tag, 's'))];
      // Hours within a day read as a time.
      if (!code || (code.startsWith('[h') && Number(value) < 1) || !/^n?$/.test(attribute(tag, 't')))
        return cell;
      const shown = format(code, Number(value), { throws: false })
        .replaceAll('&', '&amp;')
        .replaceAll('<', '&lt;');
      return `<c ${tag.replace('t="n"', '')} t="str"><v>${shown}</v>`;
    });
}

export const columnNumber = (letters: string): number =>
  [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);

/** Gives the words of a cell that are in a symbol font the signs that it draws. */
export function withSigns(xml: string): string {
  return xml.replace(
    /(<rFont val="([^"]*)"\/>(?:<[^<>]*\/>){0,20}<\/rPr><t(?: [^<>]*)?>)([^<]*)/g,
    (_, tags: string, font: string, text: string) =>
      tags + escapeUTF8(inFont(decodeXML(text), font.toLowerCase())),
  );
}

/** Rows and columns count from 1. */
export interface SheetView {
  readonly isHidden: boolean;
  readonly comments: readonly { readonly row: number; readonly column: number; readonly text: string }[];
  hides(row: number, column: number): boolean;
  fontOf(row: number, column: number): string;
}

const MOST_COLUMNS = 16_384;

/** The XML from the attributes of each such element up to the next one. */
const elements = (xml: string, tag: string): string[] =>
  xml.split(new RegExp(`<(?:\\w+:)?${tag}(?=[\\s/>])`)).slice(1);
/** The attributes of each such element. */
const startTags = (xml: string, tag: string): string[] =>
  elements(xml, tag).map((one) => one.split('<', 1)[0] ?? '');
const isCollapsed = (tag: string): boolean => /\s(?:hidden=["'](?:1|true)|(?:ht|width)=["']0["'])/.test(tag);

/** The path of a relationship's target, which starts at the package's root or in the folder of `source`. */
function resolvePath(source: string, target: string): string {
  const steps = target.startsWith('/') ? [] : source.split('/').slice(0, -1);
  for (const step of target.split('/'))
    if (step === '..') steps.pop();
    else if (step !== '' && step !== '.') steps.push(step);
  return steps.join('/');
}

/** In the order of the sheets; `null` for one without cells, such as a chart. */
export function readViews(parts: ReadonlyMap<string, Uint8Array>): (SheetView | null)[] {
  const unread = new Map(parts);
  // Each part is read once, however many sheets refer to it.
  const take = (path: string): string => {
    const xml = strFromU8(unread.get(path) ?? new Uint8Array());
    unread.delete(path);
    return xml;
  };
  const targets = (source: string, type: RegExp) =>
    new Map(
      startTags(take(source.replace(/[^/]*$/, '_rels/$&.rels')), 'Relationship')
        .filter((tag) => type.test(attribute(tag, 'Type')))
        .map((tag) => [attribute(tag, 'Id'), resolvePath(source, attribute(tag, 'Target'))]),
    );
  const files = targets('xl/workbook.xml', /\/worksheet$/);
  const styles = cellStyles(take('xl/styles.xml'));
  return startTags(take('xl/workbook.xml'), 'sheet')
    .filter((sheet) => attribute(sheet, 'name'))
    .map((sheet) => {
      const file = files.get(attribute(sheet, 'id'));
      if (file === undefined) return null;
      const own = [...targets(file, /^/).values()].flatMap((path) => elements(take(path), 'comment'));
      const comments = own.map((xml) => {
        const [, letters = '', row = '1'] = /^([A-Z]{1,3})(\d{1,7})$/.exec(attribute(xml, 'ref')) ?? [];
        return {
          row: Number(row),
          column: columnNumber(letters),
          text: textOfHtml(`<${xml}`.replace(/<[^<>]*>/g, '')),
        };
      });
      const isHidden = /hidden/i.test(attribute(sheet, 'state'));
      return { isHidden, comments, ...readGrid(take(file), styles) };
    });
}

/** `isBlank`: the number format ";;;" shows nothing of a cell. */
function cellStyles(xml: string): { readonly font: string; readonly isBlank: boolean }[] {
  const fonts = elements(xml, 'font').map((font) => attribute(startTags(font, 'name')[0] ?? '', 'val'));
  const blank = startTags(xml, 'numFmt').filter((tag) => attribute(tag, 'formatCode') === ';;;');
  const blankIds = new Set(blank.map((tag) => attribute(tag, 'numFmtId')));
  return startTags(elements(xml, 'cellXfs')[0] ?? '', 'xf').map((tag) => ({
    font: fonts[Number(attribute(tag, 'fontId'))]?.toLowerCase() ?? '',
    isBlank: blankIds.has(attribute(tag, 'numFmtId')),
  }));
}

function readGrid(xml: string, styles: ReturnType<typeof cellStyles>): Pick<SheetView, 'hides' | 'fontOf'> {
  const columns = new Uint8Array(MOST_COLUMNS + 1);
  for (const tag of startTags(xml, 'col').filter(isCollapsed))
    columns.fill(1, Number(attribute(tag, 'min')), Number(attribute(tag, 'max')) + 1);
  const rows = new Set<number>();
  let row = 0;
  for (const tag of startTags(xml, 'row')) {
    row = Number(attribute(tag, 'r')) || row + 1;
    if (isCollapsed(tag)) rows.add(row);
  }
  const cells = new Map(
    startTags(xml, 'c').map((tag) => [
      attribute(tag, 'r').replace(/^[A-Z]+/, (letters) => `${columnNumber(letters)} `),
      styles[Number(attribute(tag, 's'))],
    ]),
  );
  return {
    hides: (y, x) => rows.has(y) || columns[x] === 1 || cells.get(`${x} ${y}`)?.isBlank === true,
    fontOf: (y, x) => cells.get(`${x} ${y}`)?.font ?? '',
  };
}
