// Tables as text for spreadsheets. A cell that somebody typed never becomes a formula there (OWASP, "CSV injection").

export type Cell = string | number | null;

export interface CsvDialect {
  readonly separator: ',' | ';';
  readonly decimal: string;
}

export const COMMAS: CsvDialect = { separator: ',', decimal: '.' };

/** What spreadsheets expect in a locale: semicolons where numbers have a decimal comma, and in Switzerland and Liechtenstein. */
export function csvDialectOf(locale: string): CsvDialect {
  try {
    const hasComma = new Intl.NumberFormat(locale).format(0.5).includes(',');
    if (hasComma) return { separator: ';', decimal: ',' };
    return /^(?:CH|LI)$/.test(new Intl.Locale(locale).region ?? '') ? { ...COMMAS, separator: ';' } : COMMAS;
  } catch {
    return COMMAS;
  }
}

/**
 * A spreadsheet that expects another separator ignores the quotes around a cell, and starts a new one at that separator or at a
 * line break. This finds the formulas that it would read there.
 */
const INNER_FORMULA = /[,;\t\r\n](?="*(?: *[=＝]|[+\-@＋－＠]))/g;

/** RFC 4180: CRLF, and quotes where a cell needs them. */
export function writeCsv(
  rows: readonly (readonly Cell[])[],
  { separator, decimal }: CsvDialect = COMMAS,
): string {
  const cell = (value: Cell) => {
    if (typeof value === 'number') return String(value).replace('.', decimal);
    const text = plain(value).replace(INNER_FORMULA, (sign) => (sign === separator ? sign : `${sign}'`));
    return /["\r\n]/.test(text) || text.includes(separator) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return rows.map((row) => `${row.map(cell).join(separator)}\r\n`).join('');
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
