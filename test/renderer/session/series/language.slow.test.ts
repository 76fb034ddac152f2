import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { defaultChoices } from '../../../../renderer/session/series/next-defaults.ts';
import { addMeeting } from '../../../../renderer/session/series/occurrences.ts';
import { planNext } from '../../../../renderer/session/series/plan-next.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Language } from '../../../../shared/domain/language.ts';
import type { Publication } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { isReviewItem } from '../../../../shared/domain/series/standing.ts';
import { thaw } from '../../../../shared/domain/versions/frozen.ts';
import { loadTranslator } from '../../../../shared/i18n/load-translator.ts';
import { ENGLISH } from '../../../../shared/i18n/message.ts';
import { setTranslator } from '../../../../shared/i18n/translate.ts';
import { meetingLanguage } from '../../../../shared/publish/labels/meeting-language.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../../shared/publish/published.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import { testPage } from '../test-session.ts';
import { date, NEWS, rewrite, startDesk, weekly } from './desk.ts';

beforeEach(() => void testPage());

const GERMAN = 'Der Plan ist fertig und wird mit allen geteilt.';
const IN_GERMAN = ['de', 'Stand der Aufgaben'];

async function startSeries(shown: Language) {
  setTranslator(await loadTranslator(shown));
  onTestFinished(() => setTranslator(ENGLISH));
  const desk = await startDesk('2026-10-27');
  const first = await desk.open(await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27'))));
  const series = await setRepeat(
    desk.services,
    first,
    parseRecurrence('2026-10-27/weekly/1'),
    new Set([NEWS]),
  );
  await first.dispose();
  return {
    desk,
    first: first.id,
    add: (on: string) => addMeeting(desk.services, series, date(on)),
    note: (id: MeetingId, ...lines: readonly string[]) =>
      desk.edit(id, (doc) =>
        rewrite(doc, NEWS, () =>
          lines.map((text) => ({ type: 'paragraph', content: [{ type: 'text', text }] })),
        ),
      ),
    /** The language of the labels for a Spanish reader, and the review's title. */
    labels: async (id: MeetingId) => {
      const record = await desk.library.read(id);
      return [meetingLanguage(record, 'es'), agendaItems(record.days).find(isReviewItem)?.title];
    },
  };
}

test.each(['en', 'fr'] as const)(
  'German minutes give German next meetings in an app set to %s',
  async (shown) => {
    const { desk, first, add, note, labels } = await startSeries(shown);
    await note(first, GERMAN);
    for (const on of ['2026-11-03', '2026-11-10', '2026-11-17']) {
      const id = await add(on);
      expect(await labels(id)).toEqual(IN_GERMAN);
      await note(id, 'Nichts Neues');
    }
    const open = await desk.open(first);
    const choices = defaultChoices(readRecord(open.doc), null, [], date('2026-12-01'));
    expect(
      await labels(await planNext(desk.services, open, { ...choices, dates: [date('2026-12-02')] })),
    ).toEqual(IN_GERMAN);
  },
);

test('a series has its planner’s language until its minutes show another', async () => {
  const { first, add, note, labels } = await startSeries('de');
  expect(await labels(await add('2026-11-03'))).toEqual(IN_GERMAN);
  await note(first, 'The plan is ready and will be shared.');
  expect(await labels(await add('2026-11-10'))).toEqual(['en', 'Review of action items']);
});

test('a language that was chosen for one meeting does not repeat', async () => {
  const { desk, first, add, note, labels } = await startSeries('en');
  await note(first, GERMAN);
  const second = await add('2026-11-03');
  await note(second, 'Bonjour');
  await desk.edit(second, (doc) => {
    editMeta(doc, { language: 'fr' });
    return true;
  });
  expect(await labels(await add('2026-11-10'))).toEqual(IN_GERMAN);
});

const LONG_ENGLISH = [
  'The supplier will send the new offer to the board by the end of the week.',
  'We have to check that this is in line with the budget for the year.',
  'It is not clear from the report that the tests are complete.',
];

test.each([
  ['fr', 'Revue des actions', ['Budget validé', 'Le site avance', 'Relancer Paul', 'Devis reçu', 'RAS']],
  ['de', 'Stand der Aufgaben', ['Budget geprüft', 'Das Angebot fehlt', 'Paul fragen']],
  ['es', 'Revisión de tareas', ['Falta el informe', 'Llamar a Pablo']],
] as const)('a series in %s keeps its language beside longer English lines', async (shown, review, lines) => {
  const { first, add, note, labels } = await startSeries(shown);
  setTranslator(ENGLISH);
  await note(first, ...lines, ...LONG_ENGLISH);
  expect((await labels(first))[0]).toBe(shown);
  for (const on of ['2026-11-03', '2026-11-10', '2026-11-17']) {
    const id = await add(on);
    await note(id, ...lines, ...LONG_ENGLISH);
    expect(await labels(id)).toEqual([shown, review]);
  }
});

test('an English series is English for every reader, until nearly all lines are in another language', async () => {
  const { first, add, note, labels } = await startSeries('en');
  expect((await labels(await add('2026-11-03')))[0]).toBe('en');
  await note(first, 'Ask the bank', GERMAN, GERMAN);
  expect((await labels(first))[0]).toBe('en');
  await note(first, 'Ask the bank', ...Array<string>(5).fill(GERMAN));
  expect((await labels(first))[0]).toBe('de');
});

test('a version stores the resulting language, and the series’ language is no amendment', async () => {
  const { desk, first } = await startSeries('fr');
  const record = await desk.library.read(first);
  const options = defaultPublishOptions('minutes', desk.services.now());
  const version = { id: 'v1', ...freezeVersion(record, { by: 'Ana', options }) } as Publication;
  expect(thaw(version)?.record.meta.language).toBe('fr');
  expect(latestPublished({ ...record, publications: [version] })?.isAmended).toBe(false);
});
