// What read-excel-file leaves out: comments, and the 5% that Excel shows where a cell stores 0.05.

import { strFromU8 } from 'fflate';
import { format, isDateFormat, isValidFormat } from 'numfmt';
import { textOfHtml } from './office-package.ts';

const BUILT_IN: readonly [string, string][] = [
  ['9', '0%'],
  ['46', '[h]:mm:ss'],
  ['10', '0.00%'],
];
const NUMBER_CELL = /<c ([^<>]{1,200})>(?:<f\b[^<]*(?:<\/f>)?)?<v>([-\d.E+]{1,30})<\/v>/g;

/** Excel's formats have at most 255 characters. */
const attribute = (tag: string, name: string): string =>
  new RegExp(`\\b${name}="([^"]{0,255})"`).exec(tag)?.[1] ?? '';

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

/** By the names of the sheets. */
export function readComments(
  parts: ReadonlyMap<string, Uint8Array>,
): Map<string, { row: number; column: number; text: string }[]> {
  const baseOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
  const unread = new Map([...parts].map(([path, xml]) => [baseOf(path), xml]));
  // Each part is read once, however many sheets refer to it.
  const take = (name: string, tag: string): string[] => {
    const xml = strFromU8(unread.get(name) ?? new Uint8Array());
    unread.delete(name);
    return xml.split(`<${tag} `).slice(1);
  };
  const targets = (name = '') =>
    new Map(
      take(`${name}.rels`, 'Relationship').map((tag) => [
        attribute(tag, 'Id'),
        baseOf(attribute(tag, 'Target')),
      ]),
    );
  const files = targets('workbook.xml');
  return new Map(
    take('workbook.xml', 'sheet').map((sheet) => {
      const own = [...targets(files.get(attribute(sheet, 'r:id'))).values()].flatMap((name) =>
        take(name, 'comment'),
      );
      const comments = own.map((xml) => {
        const [, letters = '', row = '1'] = /^([A-Z]{1,3})(\d{1,7})$/.exec(attribute(xml, 'ref')) ?? [];
        return {
          row: Number(row),
          column: columnNumber(letters),
          text: textOfHtml(`<${xml}`.replace(/<[^<>]*>/g, '')),
        };
      });
      return [textOfHtml(attribute(sheet, 'name')), comments];
    }),
  );
}
