// Small OpenDocument and PDF files, written by hand.

import { strToU8, zipSync } from 'fflate';

export function odtFile(body: string, styles = '', others: Record<string, Uint8Array> = {}): Uint8Array {
  const content = `<?xml version="1.0"?><office:document-content><office:automatic-styles>${styles}</office:automatic-styles><office:body><office:text>${body}</office:text></office:body></office:document-content>`;
  return zipSync({ 'content.xml': strToU8(content), ...others });
}

/** A line of a page: its text, its distance from the top, and its type. */
export function pdfLine(text: string, y: number, size = 11, font: 'Plain' | 'Bold' = 'Plain'): string {
  return `BT /${font} ${size} Tf 72 ${792 - y} Td (${text}) Tj ET\n`;
}

/** Each page is its content stream, or a stream in Latin-1 with the entries of its dictionary. */
export function pdfFile(pages: readonly (string | readonly [string, string])[], trailer = ''): Uint8Array {
  const font = (name: string): string =>
    `<</Type/Font/Subtype/Type1/BaseFont/${name}/Encoding/WinAnsiEncoding>>`;
  const objects = [
    '<</Type/Catalog/Pages 2 0 R>>',
    `<</Type/Pages/Count ${pages.length}/Kids[${pages.map((_, i) => `${5 + 2 * i} 0 R`).join(' ')}]/MediaBox[0 0 612 792]/Resources<</Font<</Plain 3 0 R/Bold 4 0 R>>>>>>`,
    font('Helvetica'),
    font('Helvetica-Bold'),
    ...pages.flatMap((page, i) => {
      const [stream, entries] = typeof page === 'string' ? [page, ''] : page;
      return [
        `<</Type/Page/Parent 2 0 R/Contents ${6 + 2 * i} 0 R>>`,
        `<</Length ${stream.length}${entries}>>\nstream\n${stream}\nendstream`,
      ];
    }),
  ];
  let file = '%PDF-1.7\n';
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
  for (const [i, object] of objects.entries()) {
    table += `${String(file.length).padStart(10, '0')} 00000 n \n`;
    file += `${i + 1} 0 obj\n${object}\nendobj\n`;
  }
  const end = `trailer\n<</Size ${objects.length + 1}/Root 1 0 R${trailer}>>\nstartxref\n${file.length}\n%%EOF`;
  return Buffer.from(file + table + end, 'latin1');
}

/** A number is given with its style: 1 for percent, 2 for pounds, 3 for hours, 4 for four digits. */
export function excelFile(
  sheets: (string | [number, number])[][][],
  others: Record<string, string> = {},
): Uint8Array {
  const each = <T>(all: T[], xml: (one: T, n: number) => string) =>
    all.map((one, i) => xml(one, i + 1)).join('');
  const cell = (value: string | [number, number]) =>
    typeof value === 'string'
      ? `t="inlineStr"><is><t>${value}</t></is>`
      : `s="${value[1]}"><v>${value[0]}</v>`;
  const types = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const parts: Record<string, string> = {
    'xl/workbook.xml': `<workbook xmlns:r="${types}"><sheets>${each(sheets, (_, n) => `<sheet name="S${n}" sheetId="${n}" r:id="s${n}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${each(sheets, (_, n) => `<Relationship Id="s${n}" Type="${types}/worksheet" Target="worksheets/sheet${n}.xml"/>`)}<Relationship Id="st" Type="${types}/styles" Target="styles.xml"/></Relationships>`,
    'xl/styles.xml':
      '<styleSheet><numFmts><numFmt numFmtId="165" formatCode="&quot;£&quot;#,##0.00"/><numFmt numFmtId="166" formatCode="0000"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="9"/><xf numFmtId="165"/><xf numFmtId="46"/><xf numFmtId="166"/></cellXfs></styleSheet>',
    ...others,
  };
  for (const [i, rows] of sheets.entries())
    parts[`xl/worksheets/sheet${i + 1}.xml`] =
      `<worksheet><sheetData>${each(rows, (row, y) => `<row r="${y}">${each(row, (value, x) => `<c r="${' ABCDEFG'[x]}${y}" ${cell(value)}</c>`)}</row>`)}</sheetData></worksheet>`;
  return zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])));
}
