import { expect, test } from 'vitest';
import { versionTitle } from '../../../../renderer/features/history/version-words.ts';
import { publishedName } from '../../../../renderer/session/meeting/versions.ts';
import { WORDING } from '../../../../renderer/session/meeting/wording.ts';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { moveItem } from '../../../../shared/doc/commands/items.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { compareRecords } from '../../../../shared/domain/compare/compare-records.ts';
import type { EventId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { createScene, date, newId, present } from '../../../shared/doc/peers.ts';
import { speak } from '../../editor/speak.ts';

test.each([
  ['published', 'version 12', 'Als Version 12 veröffentlicht'],
  ['saved', 'Web page', 'Als Webseite gespeichert'],
  ['saved', 'Quorum file', 'Als Quorum-Datei gespeichert'],
  ['saved', 'ODT', 'Als ODT gespeichert'],
  ['saved', '', 'Als Datei gespeichert'],
  ['good', 'a newer Quorum changed it', 'Letzte intakte Version vor der Reparatur'],
  ['named', 'version 12', 'version 12'],
] as const)('a %s version stored as "%s" is shown as "%s"', async (why, name, title) => {
  await speak('de');
  expect(versionTitle({ why, name })).toBe(title);
});

test('the stored name of a publication does not depend on the language', async () => {
  await speak('es');
  expect(publishedName(2)).toBe('version 2');
});

test('changes to a one-day meeting are translated and mention no days or blocks', async () => {
  await speak('de');
  const { doc, day, item } = createScene();
  const budget = item({ title: 'Budget' });
  const before = readRecord(doc);
  editDay(doc, day, { date: date('2026-03-11') });
  moveItem(doc, budget, { block: present(addBlock(doc, newId, day, { title: '' })) });
  appendRunEvent(doc, { id: newId() as EventId, at: 1 as Instant, by: '', type: 'end' });
  expect(compareRecords(before, readRecord(doc), WORDING)).toMatchObject([
    { place: 'Datum', after: '11. März 2026' },
    { place: 'Abschnitte', after: 'Unbenannter Abschnitt' },
    { place: 'Budget', after: 'In: Unbenannter Abschnitt', moved: true },
    { place: 'Timer', after: 'Meeting beendet' },
  ]);
});
