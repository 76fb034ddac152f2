import { expect, test } from 'vitest';
import { MAX_IN_FLIGHT, OVERDUE_MS } from '../../../../renderer/sync/relay/log-writer.ts';
import { readRecord } from '../../../../renderer/sync/relay/records.ts';
import { playOnBadLines, SEEDS } from './bad-lines.ts';
import { TODAY } from './builds.ts';
import { keys, startTypists, type Typist } from './typists.ts';

/** Ana's page is busy: `press` runs no timer and reads no reply. By default, each key makes the one before it overdue. */
async function start(options?: Parameters<typeof startTypists>[1], keyMs = OVERDUE_MS) {
  const world = await startTypists([TODAY, TODAY], options);
  const [ana, ben] = world.people as [Typist, Typist];
  return {
    ...world,
    ana,
    ben,
    press: async (...words: readonly string[]): Promise<void> => {
      for (const word of words) {
        world.passBusy(keyMs);
        await ana.type(word);
      }
    },
    stored: async (): Promise<string | undefined> => {
      ana.line.upload();
      await world.exchange();
      return world.witness.lines()[0]?.slice('Line 0: '.length).trim();
    },
  };
}

/** The type of each record that a person has sent, and how many were in flight before it. */
const sentBy = ({ line }: Typist): Promise<string[]> =>
  Promise.all(
    line.sent.map(async ({ record, inFlight }) => {
      const { kind, type } = await readRecord(keys, record);
      return `${kind === 'snapshot' ? kind : type} ${inFlight}`;
    }),
  );

test('on a busy page a key sends what is overdue, and it is synced only once acknowledged', async () => {
  const { ana, press, stored, exchange } = await start();
  await press('a', 'b', 'c', 'd', 'e');
  expect(await stored()).toBe('a b c d e');
  expect(await sentBy(ana)).toEqual(['update 0', 'update 1', 'update 2']);
  ana.line.download(4);
  await exchange();
  expect(ana.writer).toMatchObject({ sent: false, complete: false });
  await exchange(ana);
  expect(ana.writer).toMatchObject({ sent: true, complete: true, sentSeq: ana.reader.cursor?.seq });
});

test('at eight keys a second, a busy page sends a record for every five keys', async () => {
  const { ana, press, stored } = await start({}, 125);
  await press(...'abcdefghijkl');
  expect(await stored()).toBe('a b c d e f g h i j k');
  expect(await sentBy(ana)).toEqual(['update 0', 'update 1', 'update 2']);
});

test('where everybody has a direct link, a busy page still sends batches, the first after 300 ms', async () => {
  const { ana, press, stored } = await start({ isUrgent: false }, 125);
  await press(...'abcdefghij');
  expect(await stored()).toBe('a b c d e f g h i');
  expect(await sentBy(ana)).toEqual(['update 0', 'update 1']);
});

test('the records in flight are limited, and the rest follows the first acknowledgement', async () => {
  const { ana, press, exchange } = await start();
  await press(...'k'.repeat(2 * MAX_IN_FLIGHT + 10));
  expect(ana.line.sent).toHaveLength(MAX_IN_FLIGHT);
  await exchange(ana);
  expect(ana.writer.sent).toBe(true);
});

test('a large paste is not repeated: the keys after it wait for its acknowledgement', async () => {
  const { ana, press, stored, exchange } = await start();
  await press('x'.repeat(20_000), 'a', 'b', 'c');
  await exchange(ana);
  expect(await sentBy(ana)).toEqual(['update 0', 'update 0']);
  expect(await stored()).toMatch(/x a b c$/);
});

test('when one record is refused, the next brings its changes and ends the refusal', async () => {
  const { ana, press, stored, exchange } = await start();
  await press('a', 'b', 'c');
  ana.line.upload(1, 'storage-full');
  expect(await stored()).toBe('a b c');
  await exchange(ana);
  expect(ana.writer).toMatchObject({ sent: true, complete: true, refusal: null });
});

test('a refusal that overtakes an earlier acknowledgement stands, and keys do not hasten the retry', async () => {
  const { ana, press, stored, exchange, pass } = await start();
  await press('a', 'b', 'c');
  ana.line.upload(1);
  ana.line.upload(1, 'storage-full');
  await exchange(ana);
  await press('d', 'e', 'f');
  expect([await stored(), ana.writer.sent, ana.writer.refusal]).toEqual(['a', false, 'storage-full']);
  await pass(15_000);
  expect(await stored()).toBe('a b c d e f');
});

test('a full room gets one snapshot after the last reply, and reports its quota if that is refused too', async () => {
  const { ana, press, exchange } = await start();
  await press('a', 'b', 'c');
  for (const refusal of [null, null, 'room-quota']) {
    ana.line.upload(1, 'room-quota');
    ana.line.download();
    await exchange();
    expect(ana.writer).toMatchObject({ sent: false, refusal });
  }
  expect(await sentBy(ana)).toEqual(['update 0', 'update 1', 'snapshot 0']);
});

test("an erasure's snapshot waits for the records in flight, and replaces them", async () => {
  const { ana, press, exchange, remaining } = await start();
  await press('swordfish', 'b', 'c');
  await ana.erase('swordfish');
  await press('d', 'e');
  await exchange(ana);
  expect(await sentBy(ana)).toEqual(['update 0', 'update 1', 'snapshot 0']);
  expect(await remaining()).not.toContain('swordfish');
});

test.each(['before', 'after'])(
  'a record that repeats an erased word and is stored %s the snapshot is replaced, although its writer has left',
  async (order) => {
    const { ana, ben, press, stored, exchange, settle, remaining } = await start();
    await press('swordfish');
    await stored();
    await exchange(ben);
    await ben.erase('swordfish');
    await press('b', 'c');
    if (order === 'before') await stored();
    await exchange(ben);
    expect(await stored()).toBe('b c');
    ana.client.close();
    await exchange(ben);
    expect([await remaining(), ben.writer.complete]).toEqual([expect.stringContaining('swordfish'), false]);
    await settle([ben]);
    expect(await remaining()).not.toContain('swordfish');
    expect([await sentBy(ben), ben.writer.complete]).toEqual([['snapshot 0', 'snapshot 0'], true]);
  },
);

test('closing a meeting sends the last key although a record is in flight', async () => {
  const { ana, press, stored } = await start();
  await press('a', 'b');
  ana.writer.dispose();
  expect(await stored()).toBe('a b');
});

test.each(SEEDS)('on bad lines all converge, and no remaining record has an erased word (seed %i)', (seed) =>
  playOnBadLines(seed),
);
