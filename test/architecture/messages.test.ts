// The rules of docs/languages.md.
import { describe, expect, test } from 'vitest';
import { MESSAGES as de } from '../../shared/i18n/messages/de.ts';
import { MESSAGES as en } from '../../shared/i18n/messages/en.ts';
import { AMERICAN_TERMS } from '../../shared/i18n/messages/en-us.ts';
import { MESSAGES as es } from '../../shared/i18n/messages/es.ts';
import { MESSAGES as fr } from '../../shared/i18n/messages/fr.ts';
import { MESSAGES as pseudo } from '../../shared/i18n/pseudo-locale.ts';
import { mismatchedKeys, missingValues, readTextUses, unusedKeys } from './catalogs.ts';
import { readTextUse } from './interface-text.ts';

const INTERFACE = /^(renderer\/(?!storage|sync)|electron\/(menu|windows)\/)/;
const uses = readTextUses();

test.each(Object.entries({ de, fr, es, pseudo, 'en-US': { ...en, ...AMERICAN_TERMS } }))(
  '%s has every message, with the same arguments',
  (_, catalog) => {
    expect(mismatchedKeys(en, catalog)).toEqual([]);
  },
);

test('the interface has no text outside the catalogs', () => {
  expect([...uses].flatMap(([file, { hardCoded }]) => (INTERFACE.test(file) ? hardCoded : []))).toEqual([]);
});

test('nothing is translated while a module loads', () => {
  expect([...uses.values()].flatMap(({ early }) => early)).toEqual([]);
});

test('every call passes the values that its message needs', () => {
  expect(missingValues(en, uses)).toEqual([]);
});

test('every message is used', () => {
  expect(unusedKeys(en, uses)).toEqual([]);
});

describe('the checks find', () => {
  const catalog = { 'a.hello': 'Hello {name}', 'a.spare': 'Spare' };
  const use = readTextUse(
    'a.tsx',
    `const a = t('a.hello'); const b = () => <p title="tip">text {say('Not saved')}</p>;`,
  );
  const faulty = new Map([['a.tsx', use]]);

  test('faults in the source', () => {
    expect(use.hardCoded).toEqual(['a.tsx:1: tip', 'a.tsx:1: text', 'a.tsx:1: Not saved']);
    expect(use.early).toEqual(['a.tsx:1']);
    expect(missingValues(catalog, faulty)).toEqual(['a.tsx:1: a.hello needs name']);
  });

  test('faults in a catalog', () => {
    expect(unusedKeys(catalog, faulty)).toEqual(['a.spare']);
    expect(mismatchedKeys(catalog, { 'a.hello': 'Hallo {Name}' })).toEqual(['a.hello', 'a.spare']);
  });
});
