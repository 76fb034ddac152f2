import { extname } from 'node:path';
import type { FileFilter } from 'electron';
import type { MessageKey } from '../../shared/i18n/message.ts';
import { t } from '../../shared/i18n/translate.ts';
import { IMPORT_EXTENSIONS } from '../../shared/import/import-formats.ts';

const FILTERS: ReadonlyMap<string, MessageKey> = new Map([
  ['quorum', 'desktop.filter.quorum'],
  ['md', 'desktop.filter.md'],
  ['html', 'desktop.filter.html'],
  ['json', 'desktop.filter.json'],
  ['pdf', 'desktop.filter.pdf'],
  ['docx', 'desktop.filter.docx'],
  ['ics', 'desktop.filter.ics'],
  ['csv', 'desktop.filter.csv'],
  ['txt', 'desktop.filter.txt'],
]);

export const openFilters = (): FileFilter[] => [
  { name: t('desktop.filter.supported'), extensions: [...IMPORT_EXTENSIONS] },
  { name: t('desktop.filter.all'), extensions: ['*'] },
];

/** The save dialog's filter for a proposed name. Without a known extension there is none to insist on. */
export function filtersFor(name: string): FileFilter[] {
  const extension = extname(name).slice(1).toLowerCase();
  const label = FILTERS.get(extension);
  return label === undefined ? [] : [{ name: t(label), extensions: [extension] }];
}
