import { expect, test } from 'vitest';
import { peopleWithAccess } from '../../../../renderer/features/share/members/people-with-access.ts';

const member = (key: string, role: 'edit' | 'view' = 'edit', user = key) => ({ key, user, name: key, role });
const persons: Record<string, string> = { ben: 'b', phone: 'b', ana: 'a', impostor: 'a' };

test('one row for each person of the series and its meetings, and nobody hides behind the owner', () => {
  const rows = peopleWithAccess({
    meeting: [member('me'), member('ana'), member('phone', 'view'), member('impostor', 'view')],
    series: [member('ana'), member('ben'), member('away', 'view')],
    otherMeetings: [member('guest'), member('restored', 'view', 'guest')],
    self: 'me',
    owner: 'ana',
    personOf: (user) => persons[user] ?? null,
  });
  expect(rows.map(({ name, role, devices, isGuest }) => [name, role, devices.length, isGuest])).toEqual([
    ['ana', 'owner', 1, false],
    ['ben', 'edit', 2, false],
    ['away', 'view', 1, false],
    ['guest', 'edit', 2, true],
    ['impostor', 'view', 1, true],
  ]);
});
