import { expect, test } from 'vitest';
import { exportedText, minuted } from './export-samples.ts';
import { para } from './sample-record.ts';

const minutesAt = (label: string, value: string, details = '') =>
  exportedText('html', {
    ...minuted(para('Notes')),
    logistics: [{ id: 'w', kind: 'place', label, value, details }] as never,
  });

test.each([
  '12 Pin Oak Drive',
  '4711 PIN OAK DR, Austin',
  '12 pin oak lane',
  'Rue du Pin 12, 1200 Genève',
  'Pin Mill, Ipswich',
  'Ten Pin Bowling',
])('%s is a place, and the minutes name it', async (place) => {
  const page = await minutesAt('Place', place);
  expect(page).toContain(place);
  expect(page).not.toMatch(/dial-in/i);
});

test.each([
  ['PIN', '4711'],
  ['Pin', 'Oak4711'],
  ['Pin', 'Secret'],
  ['Door', 'Pin 4711'],
  ['Door', 'pin for the gate is 4711'],
  ['Door', '4711 is the pin'],
  ['Door', 'Pin Code 4711'],
  ['Door', 'Pin Eingang 4711'],
  ['Door', 'Pin Main Street: 4711'],
  ['Door', 'PIN for the drive is 4711'],
  ['Place', '12 Pin Oak Drive, PIN 4711'],
])('"%s: %s" is a passcode, and stays out', async (label, value) => {
  expect(await minutesAt(label, value)).not.toContain(value);
});

test('a passcode in the details does not take the street with it', async () => {
  const page = await minutesAt('Place', '12 Pin Oak Drive', 'PIN 4711');
  expect(page).toContain('12 Pin Oak Drive');
  expect(page).not.toContain('4711');
});

test('nor does one behind the room', async () => {
  const page = await minutesAt('Place', 'Oak House, Raum 2, Kenncode 4711, 0815');
  expect(page).toContain('Oak House, Raum 2');
  expect(page).not.toMatch(/Kenncode|4711|0815/);
});
