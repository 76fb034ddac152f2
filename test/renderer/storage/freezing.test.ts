import { once } from 'node:events';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { readUnfrozen } from '../../../renderer/storage/freezing.ts';
import { createSettings } from '../../../renderer/storage/settings.ts';
import { withLock } from '../../../renderer/storage/window-lock.ts';
import { askWorker } from '../../../renderer/storage/worker-job.ts';
import { testWithLocks } from '../../support/web-locks.ts';
import { MEETING, newPlace, openTestDb, openTestMeeting, testClock, writeRows } from './test-db.ts';

const page = vi.hoisted(() => {
  const target = new EventTarget();
  vi.stubGlobal('document', target);
  return target;
});
const freeze = (): boolean => page.dispatchEvent(new Event('freeze'));
const resume = (): boolean => page.dispatchEvent(new Event('resume'));

afterEach(() => void resume());

/** Posts a message as another window does, and waits until the listeners that were there before have heard it. */
async function broadcast(name: string, message: unknown): Promise<void> {
  const [sender, witness] = [new BroadcastChannel(name), new BroadcastChannel(name)];
  sender.postMessage(message);
  await once(witness, 'message');
  sender.close();
  witness.close();
}

test('a frozen window begins no transaction while another writes, and shows all of it on resuming', async () => {
  const place = newPlace();
  const [db, other] = [await openTestDb(place), await openTestDb(place)];
  const meeting = await openTestMeeting(db);
  const shown: unknown[] = [];
  const settings = createSettings(db);
  onTestFinished(settings.watch('safety.database', (id) => (shown[0] = id)));
  onTestFinished(settings.watchAll('safety.database', (all) => (shown[1] = all.get(''))));
  await createSettings(other).put('safety.database', 'before');
  await expect.poll(() => shown).toEqual(['before', 'before']);
  await meeting.catchUp();

  freeze();
  const begun = vi.spyOn(db.backendDB(), 'transaction');
  await createSettings(other).put('safety.database', 'after');
  await writeRows(other, ['written meanwhile'], testClock().now);
  await broadcast(`quorum:log:${db.name}:${MEETING}`, 1);
  await other.updates.count();
  expect(begun).not.toHaveBeenCalled();

  resume();
  await expect
    .poll(() => [...shown, meeting.doc.getText('t').toString()])
    .toEqual(['after', 'after', 'written meanwhile']);
});

test('a read that a freeze interrupts is aborted, and repeated on resuming', async () => {
  const place = newPlace();
  const [db, other] = [await openTestDb(place), await openTestDb(place)];
  let attempts = 0;
  const reading = readUnfrozen(db, [db.updates], async () => {
    attempts += 1;
    const count = db.updates.count();
    if (attempts === 1) freeze();
    return count;
  });
  await writeRows(other, ['one', 'two'], testClock().now);
  expect(attempts).toBe(1);
  resume();
  expect([await reading, attempts]).toEqual([2, 2]);
});

test('a worker is ended when its page freezes, and its job is repeated until it has answered', async () => {
  const newWorker = () => ({ terminate: vi.fn(), postMessage: vi.fn(), onmessage: (_: object) => {} });
  const [first, second] = [newWorker(), newWorker()];
  const start = vi.fn().mockReturnValueOnce(first).mockReturnValue(second);
  const answer = askWorker(start, { database: 'quorum' }, 'Failed');
  freeze();
  expect(first.terminate).toHaveBeenCalled();
  resume();
  expect(second.postMessage).toHaveBeenCalledWith({ database: 'quorum' });
  second.onmessage({ data: 'done' });
  expect(await answer).toBe('done');
  freeze();
  resume();
  expect(start).toHaveBeenCalledTimes(2);
});

testWithLocks('a frozen window answers no ping, so that its lock can be stolen', async () => {
  const held = withLock('lock', (stolen) => once(stolen, 'abort'));
  await withLock('lock', async () => {}, { ifBusy: () => {} });
  const posted = vi.spyOn(BroadcastChannel.prototype, 'postMessage');
  freeze();
  await broadcast('lock', 'ping');
  await broadcast('lock', 'ping');
  expect(posted).not.toHaveBeenCalledWith('held');
  resume();
  await broadcast('lock', 'ping');
  await expect.poll(() => posted).toHaveBeenCalledWith('held');
  await navigator.locks.request('lock', { steal: true }, () => held);
});
