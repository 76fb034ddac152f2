import { expect, test } from 'vitest';
import { hitPath } from '../../../../renderer/app/routes/hit-path.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';

test.each([true, false])(
  'a progress note from outside its meeting leads to its action item (in a list: %s)',
  (isInList) => {
    const note = { meeting: 'm' as MeetingId, item: null, proposal: null, line: 'rang twice', action: 'a1' };
    expect(hitPath({ ...note, isInList })).toBe('/actions/a1');
  },
);
