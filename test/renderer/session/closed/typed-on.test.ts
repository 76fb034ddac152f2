// Somebody goes on typing in an item while it is being closed.

import { beforeEach, expect, test, vi } from 'vitest';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { offsetOf } from '../../../../shared/text/crdt/model.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { present } from '../../../shared/doc/peers.ts';
import { splice, wordsOf } from '../../../shared/text/edit.ts';
import { eventually } from '../access/team.ts';
import { testPage } from '../test-session.ts';
import { closeFor, note, PAY, sessionOf, shownIn, startBoard, stateOf, storedIn } from './board.ts';

vi.setConfig({ testTimeout: 60_000 });
beforeEach(() => void testPage());

const minutes = ({ doc }: OpenMeeting) => present(itemText(doc, PAY, 'minutes'));
const lines = (open: OpenMeeting) => wordsOf(minutes(open)).filter(Boolean);

test('D191: a line that is typed in throughout the closing arrives once, and whole', async () => {
  const { ana, open } = await startBoard([]);
  note(open, 'zqMinutes are app');
  const { open: openStored } = ana.library;
  const keys = [...'roved'];
  ana.library.open = (id, ...rest) => {
    if (id !== open.id && keys.length > 0 && lines(open).length > 0)
      splice(minutes(open), 0, Infinity, 0, present(keys.shift()));
    return openStored(id, ...rest);
  };
  const session = await closeFor(open, []);
  await eventually(() => storedIn(open)).toEqual([]);
  expect(lines(session)).toEqual(['zqMinutes are approved']);
});

test('D191: keys that were on their way when the item closed end the word that they belong to', async () => {
  const { id, open, others } = await startBoard(['Ben']);
  const [ben] = others;
  const his = await ben.open(id);
  note(his, 'zqMinutes are app');
  await eventually(() => shownIn(open)).toContain('zqMinutes');
  ben.setNetwork(false);
  for (const key of 'roved') splice(minutes(his), 0, Infinity, 0, key);
  const session = await closeFor(open, ['Ben']);
  ben.setNetwork(true);
  await eventually(() => stateOf(his)?.status).toBe('member');
  // His session opens only with his last key in it, and he goes on after that key.
  const hisSession = await sessionOf(his);
  expect(lines(hisSession)).toEqual(['zqMinutes are approved']);
  const [line] = layoutOf(minutes(hisSession)).lines;
  expect(offsetOf(present(line).spans, present(stateOf(his)?.resumeAfter))).toBe(
    'zqMinutes are approve'.length,
  );
  await eventually(() => lines(session)).toEqual(['zqMinutes are approved']);
});
