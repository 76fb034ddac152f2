import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { mergeHistory } from '../../../../renderer/session/library/file-sync/merge-bundle.ts';
import { relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { fail, ok } from '../../../../shared/base/result.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { withAccess } from '../../../../shared/invite/invite.ts';
import { ME, newId, testPage } from '../test-session.ts';
import { type Device, eventually, startTeam } from './team.ts';

test('a file merged by an editor reaches the members, and a viewer cannot merge one', async () => {
  testPage();
  const { ana, ben, id, open, invite } = await startTeam();
  await ben.join(withAccess(invite, relayKeysOf(invite).viewAccess));
  await eventually(() => ben.words(id)).toBe('');
  const file = new Y.Doc();
  Y.applyUpdate(file, Y.encodeStateAsUpdate(open.doc));
  addPerson(file, newId, { name: 'mailed' });
  await ana.quit();
  ana.launch();
  const merge = ({ library }: Device) =>
    mergeHistory(
      { library, newId, me: ME, now: () => 0 as Instant },
      { meeting: id, state: Y.encodeStateAsUpdate(file) },
    );
  expect(await merge(ben)).toEqual(fail('You can only view this meeting.'));
  expect(await merge(ana)).toEqual(ok('changed'));
  await eventually(() => ben.words(id)).toBe('mailed');
});
