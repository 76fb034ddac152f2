import { beforeEach, expect, test } from 'vitest';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { spreadClaims } from '../../../../renderer/session/series/keep-listed.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { ownPersonId } from '../../../../shared/domain/people/claims.ts';
import { present } from '../../../shared/doc/peers.ts';
import { action, person } from '../../../shared/publish/sample-record.ts';
import { ME, testPage } from '../test-session.ts';
import { startDesk, weekly } from './desk.ts';

const OWN = ownPersonId(ME.user);

beforeEach(() => void testPage());

test.each([
  ['"Me" gets the name', [person(OWN, 'Me')], [ME.name]],
  ['"Me" joins the entry of that name', [person('listed', ME.name), person(OWN, 'Me')], [ME.name]],
  ['an earlier name stays', [person(OWN, 'Mara Berg')], ['Mara Berg']],
  ['somebody else’s "Me" stays', [person('other', 'Me')], ['Me']],
])('in a past meeting, %s', async (_, people, names) => {
  const { library, services } = await startDesk('2026-10-28');
  const record = weekly('2026-10-20', {}, [
    action('call', 'Call', { assignees: [present(people.at(-1)).id] }),
  ]);
  await library.create((doc) => writeRecord(doc, { ...record, people }));
  await spreadClaims(services, await readRegisters(library));
  const register = present((await readRegisters(library)).registers[0]);
  expect(register.people.map(({ name }) => name)).toEqual(names);
  expect(register.actions[0]?.assignees).toEqual([register.people[0]?.id]);
});
