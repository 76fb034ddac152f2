import { expect, test } from 'vitest';
import { pickDictionary } from '../../../electron/spelling/dictionary-source.ts';

test.each([
  ['en-us-10-1.bdic', 'en_US'],
  ['en-au-10-1.bdic', 'en_GB'],
  ['fr-fr-3-0.bdic', 'fr'],
  ['de-de-3-0.bdic', undefined],
  ['../en_US', undefined],
])('%s is answered from %s', (requested, name) => {
  expect(pickDictionary(requested, ['de_DE.aff', 'en_GB.dic', 'en_US.dic', 'fr.dic'])).toBe(name);
});
