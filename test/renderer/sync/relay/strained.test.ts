import { afterEach, expect, test, vi } from 'vitest';
import { TODAY } from './builds.ts';
import { startTypists, type Typist } from './typists.ts';

/** Everybody shares the one beat of this process. */
const page = vi.hoisted(() => ({ isStrained: false, beatAt: -Infinity }));
vi.mock('../../../../renderer/stores/beat.ts', async () =>
  (await import('../steady-beat.ts')).steadyBeat(page),
);

afterEach(() => {
  Object.assign(page, { isStrained: false, beatAt: -Infinity });
});

/** As an open meeting reads its log. */
const OPEN: typeof TODAY = {
  ...TODAY,
  openRoomLog: (target, from) => TODAY.openRoomLog({ ...target, batchMs: () => 0 }, from),
};

/** Ana types eight keys, 100 ms apart, on a good line. Returns how many records she sent, and in how many changes Ben got them. */
async function typeWhile(strained: 'nobody' | 'ana' | 'ben') {
  const { people, exchange, pass } = await startTypists([TODAY, OPEN]);
  const [ana, ben] = people as [Typist, Typist];
  let changes = 0;
  ben.doc.on('update', () => changes++);
  for (const key of [...'abcdefgh', '', '', '', '', '']) {
    page.isStrained = strained === 'ana';
    if (key) await ana.type(key);
    await exchange(ana);
    page.isStrained = strained === 'ben';
    await exchange(ben);
    await pass(100);
  }
  expect([ben.lines()[0], ana.writer.sent]).toEqual(['Line 0: a b c d e f g h ', true]);
  return [ana.line.sent.length, changes];
}

test('pages that keep up send and apply each key by itself', async () => {
  expect(await typeWhile('nobody')).toEqual([8, 8]);
});

test('a strained page sends the first key at once, and then a record at each beat', async () => {
  expect(await typeWhile('ana')).toEqual([3, 3]);
});

test('a strained page applies the first key at once, and then a batch at each beat', async () => {
  expect(await typeWhile('ben')).toEqual([8, 3]);
});

test('a strained page that runs no other task sends each beat’s letters in that beat', async () => {
  const { people, passBusy, settle, gaps } = await startTypists([TODAY, OPEN]);
  const [ana, ben] = people as [Typist, Typist];
  vi.spyOn(crypto.subtle, 'sign').mockReturnValue(new Promise(() => {}));
  page.isStrained = true;
  const sent: number[] = [];
  for (const letters of ['abc', 'def', 'ghi']) {
    passBusy(400);
    await ana.type(letters);
    sent.push(ana.line.sent.length);
  }
  expect(sent).toEqual([1, 2, 3]);
  await settle();
  expect([ben.lines()[0], ana.writer.sent, gaps]).toEqual(['Line 0: abc def ghi ', true, []]);
});
