// Tables as text for spreadsheets. A cell that somebody typed never becomes a formula there (OWASP, "CSV injection").

export type Cell = string | number | null;

/** RFC 4180: commas, CRLF, quotes where a cell needs them. */
export function writeCsv(rows: readonly (readonly Cell[])[]): string {
  const cell = (value: Cell) => {
    const text = plain(value);
    return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('');
}

/** What a spreadsheet takes from the clipboard: cells between tabs, a line for each row. */
export function writeCells(rows: readonly (readonly Cell[])[]): string {
  return rows.map((row) => row.map((value) => plain(value).replace(/[\t\r\n]+/g, ' ')).join('\t')).join('\n');
}

/** Numbers are numbers, also negative ones; text that would be read as a formula begins with an apostrophe. */
function plain(value: Cell): string {
  if (typeof value !== 'string') return value === null ? '' : String(value);
  return /^\s*[=+\-@＝＋－＠]|^[\t\r\n]/.test(value) ? `'${value}` : value;
}
