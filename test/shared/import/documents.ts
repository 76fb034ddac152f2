// Imports a document and sums up the meeting in a form that tests can compare.

import { readFileSync } from 'node:fs';
import { loadPdf } from '../../../electron/cli/load-pdf.ts';
import { redraw } from '../../../electron/cli/redraw.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import type { ImportedMeeting } from '../../../shared/import/import-page.ts';
import type { OpenedFile } from '../../../shared/import/open-file.ts';
import type { ImportOptions } from '../../../shared/import/recognise/read-record.ts';
import { actionLines, importOptions } from './import-fixture.ts';

export function documentBytes(name: string): Uint8Array {
  return readFileSync(new URL(`../../fixtures/import/${name}`, import.meta.url));
}

export async function importDocument(
  name: string,
  content: string | Uint8Array,
  options: Partial<ImportOptions> = {},
): Promise<OpenedFile> {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  const result = await importFile(name, bytes, { ...importOptions(), ...options }, loadPdf, redraw);
  if (!result.ok) throw new Error(`${result.error.code}: ${result.error.message}`);
  return result.value;
}

export function summaryOf({ record }: ImportedMeeting) {
  const items = agendaItems(record.days).filter(
    ({ title }) => !['Action items', 'Decisions'].includes(title),
  );
  const named = (...kinds: string[]): string[] =>
    record.people.filter(({ kind }) => kinds.includes(kind)).map(({ name }) => name);
  return {
    title: record.meta.title,
    date: record.days[0]?.date,
    people: named('attendee', 'guest'),
    absent: named('absent'),
    items: items.map(({ title }) => title),
    minutes: items.map(({ duration }) => Number.parseInt(duration, 10)),
    actions: actionLines(record),
    decisions: collectRegisters(record).decisions.map(({ text }) => text),
  };
}
