// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import { lineAt } from '../../../../renderer/editor/line-nodes.ts';
import { lineChoices } from '../../../../renderer/editor/typed/line-choices.ts';
import { LINE_FORMS } from '../../../../renderer/editor/typed/line-forms.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { UNKNOWN_FLOOR } from '../../../../shared/domain/voting/quorum.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { ALL_LINE_KINDS } from '../../../../shared/text/line-kinds.ts';
import { Peer, startWith } from '../merge/peer.ts';
import { speak } from '../speak.ts';

/** A Thursday, as in the editor of `Peer`. */
const TODAY = '2026-12-17' as CalendarDate;

const typed = (text: string): Peer => new Peer(startWith([]), 1).type(text);
const kindAt = ({ editor }: Peer): string | undefined => lineAt(editor.state.selection.$from)?.kind;
const offered = ({ editor }: Peer, query: string): string[] =>
  lineChoices(
    { now: () => ({ date: TODAY, time: '11:31' }), newId: () => 'id', floor: () => UNKNOWN_FLOOR },
    editor,
    query,
  ).map(({ id }) => id);

describe.each(['en', 'de', 'fr', 'es'] as const)('in %s', (language) => {
  test.each(ALL_LINE_KINDS)('the shown name of %s converts a line, and Backspace undoes it', async (kind) => {
    await speak(language);
    const label = t(`editor.kind.${kind}`) + (language === 'fr' ? ' : ' : ': ');
    const peer = typed(label);
    expect([kindAt(peer), peer.editor.state.doc.textContent]).toEqual([kind, '']);
    expect(peer.press('Backspace').outline).toEqual([label]);
  });

  test('the slash menu matches the names it shows', async () => {
    await speak(language);
    const [line, action] = [typed(''), typed('a: ')];
    for (const { id, label } of LINE_FORMS) expect(offered(line, t(label))[0]).toBe(id);
    for (const command of ['/table', t('editor.insert.tableCommand')])
      expect(offered(line, command.slice(1))).toEqual(['table']);
    for (const status of ['open', 'in-progress', 'done', 'cancelled'] as const)
      expect(offered(action, t(`common.status.${status}`))).toEqual([status]);
  });
});

test('the slash menu ignores accents and ranks English names last', async () => {
  await speak('de');
  expect(offered(typed(''), 'uber')).toEqual(['heading']);
  expect(offered(typed(''), 'z')).toEqual(['topic', 'quote']);
  expect(offered(typed(''), 'b')).toEqual(['decision', 'image', 'bullets']);
});

test.each([
  ['Décision\u202f: ', 'decision'],
  ['DECISIÓN: ', 'decision'],
  ['tache: ', 'actionItem'],
  ['À : ', undefined],
])('"%s" gives %s', (label, kind) => {
  expect(kindAt(typed(label))).toBe(kind);
});

test.each(['F: Wann?', 'Frage: Wann?', 'Q : Quand ?'])('"a:" below "%s" is an answer', (question) => {
  expect(kindAt(typed(question).press('Enter').type('a: '))).toBeUndefined();
});

const DEADLINES: Readonly<Record<string, readonly string[]>> = {
  '2026-12-18': [
    'bis Freitag',
    'bis morgen',
    'bis spätestens Freitag',
    'fällig am Freitag',
    'bis Ende der Woche',
    'pour vendredi',
    'avant vendredi !',
    'd’ici demain',
    "d'ici à vendredi",
    'au plus tard vendredi',
    'para el viernes',
    'para mañana',
    'antes del viernes',
    'a más tardar el viernes',
  ],
  '2026-12-17': ['bis heute', 'pour aujourd’hui', 'para hoy'],
  '2026-12-19': ['bis übermorgen', 'pour après-demain', 'para pasado mañana'],
  '2026-12-21': ['bis nächsten Montag', 'pour lundi prochain', 'para el próximo lunes'],
  '2026-12-24': ['by next week', 'bis nächste Woche', 'pour la semaine prochaine', 'para la próxima semana'],
  '2026-12-31': ['bis Monatsende', 'avant la fin du mois', 'para fin de mes', 'd’ici 2 semaines'],
  '2027-03-15': [
    'bis zum 15. März',
    'bis 15.3.',
    'bis 15.03.2027',
    'pour le 15 mars',
    'hasta el 15 de marzo',
  ],
};

test.each(Object.entries(DEADLINES).flatMap(([date, phrases]) => phrases.map((phrase) => [phrase, date])))(
  'an action item that ends in "%s" is due %s',
  (phrase, date) => {
    const action = typed(`a: Budget pour Léa ${phrase}`).press('Enter').editor.state.doc.firstChild;
    expect([action?.textContent, action?.attrs.due]).toEqual(['Budget pour Léa', date]);
  },
);

test.each([
  'pour Sam',
  'pour sam',
  'para Domingo',
  'pour 10 minutes',
  'pour deux jours',
  'para 3/4',
  'pour le client',
  'bis Seite 12',
])('"%s" is no deadline', (phrase) => {
  const action = typed(`a: Budget ${phrase}`).press('Enter').editor.state.doc.firstChild;
  expect([action?.textContent, action?.attrs.due]).toEqual([`Budget ${phrase}`, null]);
});

test.each([
  ['de', 'Freitag', 'in 2 Wochen'],
  ['fr', 'vendredi', 'dans 2 semaines'],
  ['es', 'el viernes', 'en 2 semanas'],
] as const)(
  'a date after the slash is read in the interface language, %s',
  async (language, friday, later) => {
    const action = typed('a: ');
    expect(offered(action, friday)).toEqual([]);
    await speak(language);
    expect(offered(action, friday)).toEqual(['due-2026-12-18']);
    expect(offered(action, later)).toEqual(['due-2026-12-31']);
  },
);

test('without voting rules, `/` offers a motion only to somebody who asks for it', async () => {
  await speak('en');
  expect(offered(typed(''), '')).not.toContain('motion');
  expect(offered(typed(''), 'mo')).toEqual(['motion']);
});
