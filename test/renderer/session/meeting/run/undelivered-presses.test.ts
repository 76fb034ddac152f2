import { expect, test, vi } from 'vitest';
import { appendRunEvent } from '../../../../../shared/doc/commands/run.ts';
import { runOf } from '../../../../../shared/doc/schema.ts';
import { deriveRun } from '../../../../../shared/domain/run/run-state.ts';
import { ITEMS, minute } from '../../../../convergence/forgotten-next/note-taker.ts';
import { fork, meet } from '../../../../shared/doc/peers.ts';
import { startTestSession, testPage } from '../../test-session.ts';
import { type FakeMesh, fakeMesh, RELAY } from '../room/mesh-facts.ts';

const meshes = vi.hoisted((): FakeMesh[] => []);
vi.mock('../../../../../renderer/sync/direct/mesh.ts', () => ({
  joinMesh: (options: FakeMesh['options']) => meshes[meshes.push(fakeMesh(options)) - 1],
}));

test('an End just before the app notices a lost connection gives way to the End of the chair', async () => {
  testPage();
  const { doc, sync, meeting } = await (await startTestSession()).open();
  await sync.share([RELAY]);
  const mesh = await vi.waitUntil(() => meshes[0]);
  const [item] = ITEMS;
  const press = (to: typeof doc, by: string, at: number, fields: object) =>
    appendRunEvent(to, { id: `press${at}`, at: minute(at), by, ...fields } as never, by);
  press(doc, 'ben', 0, { type: 'start', item });
  mesh.set({ unsent: 0, forwarded: true });
  const chair = fork(doc);

  press(doc, 'ben', 20, { type: 'end', from: item });
  mesh.set({ unsent: 1, forwarded: false, relays: [] });
  await expect.poll(() => runOf(doc).slice(2)).toEqual([{ type: 'undelivered', event: 'press20' }]);
  press(chair, 'ana', 28, { type: 'end', from: item });
  meet(doc, chair);

  const ends = () => deriveRun(meeting.getState().run).stays.map(({ end }) => end);
  expect(ends()).toEqual([minute(28)]);
  press(doc, 'ben', 30, { type: 'undo', event: 'press20' });
  expect(ends()).toEqual([minute(28)]);
});
