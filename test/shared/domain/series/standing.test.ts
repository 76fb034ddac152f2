import { expect, test } from 'vitest';
import type { ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import {
  occurrenceRecord,
  reviewItemOf,
  standingRecord,
  withStanding,
} from '../../../../shared/domain/series/standing.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { at, day, emptyRecord, item, NOW } from '../../publish/sample-record.ts';

const how = { seriesId: 's' as MeetingId, name: 'Weekly', language: 'en', createdAt: NOW } as const;
const meeting = (kind: 'round' | 'break' | 'topic') =>
  emptyRecord({ days: [day('d', '2026-10-27', [item('first', { kind, start: at(9), duration: '15' })])] });
const starts = ({ days }: MeetingRecord) => agendaItems(days).map(({ id, start }) => `${id} ${start}`);

test.each(['round', 'break', 'topic'] as const)(
  'a review that goes before a %s takes over its start',
  (kind) => {
    const series = standingRecord(meeting(kind), { ...how, repeats: () => true });
    expect(starts(series)).toEqual(['review 540', 'first null']);
  },
);

test.each(['round', 'topic'] as const)('a %s repeats only once it is chosen', (kind) => {
  const series = standingRecord(meeting(kind), { ...how, repeats: () => false });
  expect(starts(series)).toEqual(['review 540']);
  expect(starts(withStanding(series, meeting(kind), 'first' as ItemId, true))).toEqual([
    'review 540',
    'first null',
  ]);
});

const titled = (...titles: readonly string[]) =>
  emptyRecord({
    days: [
      day(
        'd',
        '2026-10-27',
        titles.map((title, index) => item(`own${index}`, { title })),
      ),
    ],
  });
const repeated = (record: MeetingRecord, repeats = false) =>
  agendaItems(standingRecord(record, { ...how, repeats: () => repeats }).days);

test.each([
  ...[
    'Action Item Review',
    '3. Review last week’s action items',
    'Outstanding actions',
    'Follow-up on to-dos',
    'Matters arising',
  ],
  ...['Offene Aufgaben', 'Aufgaben aus der letzten Sitzung', 'Pendenzen', 'Überprüfung der To-dos'],
  ...['Suivi des actions', 'Point sur les tâches en cours', 'Actions de la réunion précédente'],
  ...['Seguimiento de acciones', 'Tareas pendientes', 'Repaso de las tareas de la reunión anterior'],
])('the team’s own "%s" is the review', (title) => {
  const items = repeated(titled('News', title));
  expect([items.length, reviewItemOf(items)?.title]).toEqual([1, title]);
});

test.each([
  ...[
    'Action items',
    'Review new action items',
    'GitHub Actions review',
    'Task force update',
    'Budget review',
    'Review',
  ],
  ...[
    'Aufgaben verteilen',
    'Stand der Dinge',
    'Cours des actions',
    'Revue de presse',
    'Compra de acciones',
    '',
  ],
])('"%s" is no review', (title) => {
  expect(repeated(titled(title)).map(({ id }) => id)).toEqual(['review']);
});

test('an agenda that has both reviews keeps both, and its action items where they were', () => {
  const items = repeated(titled('Action Item Review', 'Review of action items'), true);
  expect([items.length, reviewItemOf(items)?.id]).toEqual([2, 'own1']);
});

test('the review takes no start from an item that others come before', () => {
  const items = [item('news', { duration: '5' }), item('talk', { start: at(11), duration: '20' })];
  const record = emptyRecord({ days: [day('d', '2026-10-27', items)] });
  expect(repeated(record, true).map(({ start }) => start)).toEqual([null, null, 660]);
});

const atNine = (...titles: readonly string[]) => {
  const items = titles.map((title, index) =>
    item(`own${index}`, { title, duration: '5', start: index === 0 ? at(9) : null }),
  );
  return emptyRecord({ days: [day('d', '2026-10-27', items)] });
};
const seriesOf = (record: MeetingRecord, repeats = true) =>
  standingRecord(record, { ...how, repeats: () => repeats });

test.each([
  ...['Welcome', '1. Welcome and goals', 'Chair’s opening remarks', 'Call to Order', 'Roll call', 'Check-in'],
  ...['Welcome & introductions', 'Apologies for absence', 'Agenda bashing', 'Approval of the agenda'],
  ...[
    'Administrivia: scribe, agenda',
    'Opening (5 min)',
    'I. Meeting called to order',
    'Welcome to new members',
  ],
  ...['Begrüßung', 'TOP 1: Eröffnung der Sitzung', 'Begrüssung durch den Vorsitzenden', 'Vorstellungsrunde'],
  ...['Feststellung der Beschlussfähigkeit', 'Genehmigung des Protokolls der letzten Sitzung'],
  ...['Accueil et objectifs', 'Ouverture de la séance', 'Mot de bienvenue', 'Adoption de l’ordre du jour'],
  ...['Bienvenida y objetivos', 'Apertura de la sesión', 'Pase de lista', 'Aprobación del orden del día'],
])('the review follows the opening "%s"', (title) => {
  expect(starts(seriesOf(atNine(title, 'Budget')))).toEqual(['own0 540', 'review null', 'own1 null']);
});

test.each([
  ...['Budget', 'Opening hours', 'Welcome pack for volunteers', 'Introduction to Rust', 'Job opening', ''],
  ...['Check-in desk staffing', 'Approval of the budget', 'Budget and welcome', 'Agenda for the summer fair'],
  ...[
    'Eröffnung der Filiale',
    'Begrüßungsgeld',
    'Ouverture du magasin',
    'Page d’accueil',
    'Apertura de cuentas',
  ],
])('the review goes before "%s", which is no opening', (title) => {
  expect(starts(seriesOf(atNine(title, 'Budget')))).toEqual(['review 540', 'own0 null', 'own1 null']);
});

test('the review follows all the openings at the top, also where they have no time', () => {
  const items = repeated(titled('Call to order', 'Roll call', 'Budget', 'Introductions'), true);
  expect(items.map(({ id }) => id)).toEqual(['own0', 'own1', 'review', 'own2', 'own3']);
});

test('items that are made to repeat one by one stand around the review as if they had repeated at once', () => {
  const source = atNine('Welcome', 'Budget');
  for (const ids of [
    ['own0', 'own1'],
    ['own1', 'own0'],
  ] as ItemId[][]) {
    const series = ids.reduce((so, id) => withStanding(so, source, id, true), seriesOf(source, false));
    expect(starts(series)).toEqual(starts(seriesOf(source)));
  }
});

test('an item that the team put before the review stays there when it is made to repeat', () => {
  const items = [
    item('news', { title: 'News', start: at(9) }),
    item('review', { title: 'Review of action items' }),
  ];
  const source = emptyRecord({ days: [day('d', '2026-10-27', items)] });
  const series = withStanding(seriesOf(source, false), source, 'news' as ItemId, true);
  expect(starts(series)).toEqual(['news 540', 'review null']);
});

test('a series that has its review second keeps it there, so that every release makes the same meeting', () => {
  const items = [
    item('news', { title: 'News', start: at(9) }),
    item('review', { title: 'Review of action items' }),
  ];
  const series = emptyRecord({ days: [day('d', '2026-10-27', items)] });
  const made = occurrenceRecord(how.seriesId, series, '2026-11-03' as CalendarDate, NOW);
  expect(starts(made)).toEqual(['news 540', 'review null']);
});
