// A cell stores 0.05 where Excel shows 5%, and read-excel-file gives only what is stored.

import { format, isDateFormat, isValidFormat } from 'numfmt';
import { textOfHtml } from './office-package.ts';

const PERCENT: readonly [string, string][] = [
  ['9', '0%'],
  ['10', '0.00%'],
];
const NUMBER_CELL = /<c ([^<>]{1,200})>(?:<f\b[^<]*(?:<\/f>)?)?<v>([-\d.E+]{1,30})<\/v>/g;

/** Excel's formats have at most 255 characters. */
const attribute = (tag: string, name: string): string =>
  new RegExp(`\\b${name}="([^"]{0,255})"`).exec(tag)?.[1] ?? '';

/** Turns each number with a unit in a sheet's XML into the text that Excel shows. */
export function showUnits(styles: string): (sheet: string) => string {
  const codes = new Map(PERCENT);
  for (const tag of styles.split('<numFmt ', 1000).slice(1)) {
    const code = textOfHtml(attribute(tag, 'formatCode'));
    if (/[%"\p{Sc}]/u.test(code) && isValidFormat(code) && !isDateFormat(code))
      codes.set(attribute(tag, 'numFmtId'), code);
  }
  const byStyle = (styles.split('<cellXfs')[1] ?? '')
    .split(/<xf\b/)
    .slice(1)
    .map((tag) => codes.get(attribute(tag, 'numFmtId')));
  return (sheet) =>
    sheet.replace(NUMBER_CELL, (cell, tag: string, value: string) => {
      const code = byStyle[Number(attribute(tag, 's'))];
      if (!code || !/^n?$/.test(attribute(tag, 't'))) return cell;
      const shown = format(code, Number(value), { throws: false })
        .replaceAll('&', '&amp;')
        .replaceAll('<', '&lt;');
      return `<c ${tag.replace('t="n"', '')} t="str"><v>${shown}</v>`;
    });
}
