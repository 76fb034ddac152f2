import { expect, test } from 'vitest';
import { stripWords } from '../../../../../renderer/features/share/merges/strip-words.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../../shared/domain/time.ts';
import { aMerge } from '../page/fake-sync.ts';

test('a merge says who came back, and "online" only to who was not', () => {
  const merge = { ...aMerge(0 as Instant, 'item' as ItemId), authors: ['Ben Osei'] };
  const words = (returned: readonly string[]) => {
    const { lead, text } = stripWords({ kind: 'merged', merge: { ...merge, returned } });
    return `${lead} ${text}`;
  };
  expect(words([])).toBe('Back online. 4 changes from 1 person merged.');
  expect(words(['Ben Osei'])).toBe('Ben Osei is back. 4 changes merged.');
  expect(words(['Ben Osei', 'Cara Lind'])).toMatch(/^Ben Osei and Cara Lind are back\. /);
});
