// A screen's table as a script expects it, whatever the interface language.

import type { Cell } from '../../../../shared/domain/files/csv.ts';
import { ENGLISH } from '../../../../shared/i18n/message.ts';
import { currentTranslator, setTranslator } from '../../../../shared/i18n/translate.ts';
import { FIRST_HEADINGS } from '../../../../shared/publish/first-headings.ts';

type Table = readonly (readonly Cell[])[];

export type ScriptTable = keyof typeof FIRST_HEADINGS;

/** The table that `build` makes, under the fixed headings and with its states in English. */
export function forScripts(table: ScriptTable, build: () => Table): Table {
  const shown = currentTranslator();
  setTranslator(ENGLISH);
  try {
    return [FIRST_HEADINGS[table].split(','), ...build().slice(1)];
  } finally {
    setTranslator(shown);
  }
}
