import { expect, test } from 'vitest';
import { looksLikeName } from '../../../shared/grammar/names.ts';
import { summaryOf } from './documents.ts';
import { importText } from './import-fixture.ts';

const LONG = [
  'María de los Ángeles Fernández-Villaverde',
  'María de las Mercedes Fernández de la Vega Sanz de Santamaría',
  'Maria do Carmo Pereira da Silva e Costa',
  'Anna Maria van den Berg',
  'Valéry Giscard d’Estaing',
  'Layla bint Omar al-Rashid',
];
const minutes = (people: string, text = 'Talk.') =>
  `# Board minutes\n\nDate: 4 March 2026\n\n${people}\n\n## Roof\n\n${text}\n`;

test.each([...LONG, 'Jan van den Berg', 'João do Rio'])(
  '%s attends, wherever the list has the name',
  (name) => {
    for (const names of [[name], [name, 'Bo Ek'], ['Ann Lee', name, 'Bo Ek']])
      for (const list of [` ${names.join(', ')}`, `\n${names.join(', ')}`, `\n\n- ${names.join('\n- ')}`])
        for (const file of ['a.md', 'a.txt'])
          expect(summaryOf(importText(file, minutes(`Present:${list}`))).people, file + list).toEqual(names);
  },
);

test.each(LONG)('%s can be absent, and have an action item', (name) => {
  const text = minutes(`Present: Ann Lee, Bo Ek\n\nApologies: ${name}`, `Action: ${name} to call the roofer`);
  const { absent, actions } = summaryOf(importText('a.md', text));
  expect(absent).toEqual([name]);
  expect(actions).toEqual([expect.stringMatching(new RegExp(`${name}.*call the roofer`))]);
  expect(actions[0]).not.toContain(' to call');
});

test.each([
  'Aprobación de los Presupuestos',
  'Rapport d’Activité',
  'What do Ann Lee',
  'Todos los Miembros de la Junta',
  'María habló de los Presupuestos Generales',
  'Ann Lee do Budget Report',
  'Thanks to Ann Lee and the Garden Club',
])('"%s" is no name', (text) => {
  expect(looksLikeName(text)).toBe(false);
});

test('a sentence in a list of people is nobody', () => {
  const text = minutes('Present: Ann Lee, Bo Ek, el resto de los vecinos de Santa Ana llegó tarde');
  expect(summaryOf(importText('a.md', text)).people).toEqual(['Ann Lee', 'Bo Ek']);
});
