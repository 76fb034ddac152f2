import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { createUpdateLog, type UpdateLog } from '../../../../renderer/storage/log/update-log.ts';
import type { Instant } from '../../../../shared/domain/time.ts';

const now = () => 1_000 as Instant;

/** A disk that answers when the test says so. */
function slowDisk() {
  const rows: Uint8Array[] = [];
  const pending: { bytes: Uint8Array; resolve: () => void; reject: (error: Error) => void }[] = [];
  return {
    rows,
    pending,
    write: (bytes: Uint8Array) =>
      new Promise<void>((resolve, reject) => {
        pending.push({ bytes, resolve, reject });
      }),
    async finish(): Promise<void> {
      const next = pending.shift();
      if (!next) throw new Error('Nothing is being written');
      rows.push(next.bytes);
      next.resolve();
      await Promise.resolve();
      await Promise.resolve();
    },
    async refuse(name = 'QuotaExceededError'): Promise<void> {
      const next = pending.shift();
      if (!next) throw new Error('Nothing is being written');
      next.reject(new DOMException('refused by the test', name));
      await Promise.resolve();
      await Promise.resolve();
    },
  };
}

/** Types into a document whose updates go to the log; `theirs`: as somebody at another computer. */
function writer(log: UpdateLog, theirs = false, isTyped = false) {
  const doc = new Y.Doc();
  doc.on('update', (update: Uint8Array) => log.append(update, theirs, isTyped));
  const text = doc.getText('t');
  return { type: (letters: string) => text.insert(text.length, letters), text: () => text.toString() };
}

function textOf(rows: readonly Uint8Array[]): string {
  const doc = new Y.Doc();
  for (const row of rows) Y.applyUpdate(doc, row);
  return doc.getText('t').toString();
}

describe('the update log', () => {
  test('collects what is typed during a write and puts it down as one row', async () => {
    const disk = slowDisk();
    const log = createUpdateLog({ write: disk.write, now });
    const { type } = writer(log);
    for (const letter of 'abcdefgh') type(letter);
    expect(disk.pending).toHaveLength(1);
    await disk.finish();
    expect(disk.pending).toHaveLength(1);
    await disk.finish();
    expect(disk.rows).toHaveLength(2);
    expect(textOf(disk.rows)).toBe('abcdefgh');
  });

  test('says saved only when the last letter is durable', async () => {
    const disk = slowDisk();
    const log = createUpdateLog({ write: disk.write, now });
    const states: string[] = [];
    log.onStatus(({ state }) => states.push(state));
    const { type } = writer(log);
    type('a');
    type('b');
    await disk.finish();
    expect(log.status.state).toBe('saving');
    await disk.finish();
    expect(log.status).toEqual({ state: 'saved', problem: null, savedAt: 1_000 });
    expect(states).toEqual(['saving', 'saved']);
  });

  describe('in a window that somebody looks at', () => {
    const page = { visibilityState: 'visible' };
    beforeEach(() => {
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
      page.visibilityState = 'visible';
      vi.stubGlobal('document', page);
    });
    afterEach(() => {
      vi.useRealTimers();
      vi.unstubAllGlobals();
    });

    test('shows a press before it asks the disk, and is saving from the press on', async () => {
      const disk = slowDisk();
      const log = createUpdateLog({ write: disk.write, now });
      const { type } = writer(log);
      type('a');
      expect([log.status.state, disk.pending.length]).toEqual(['saving', 0]);
      vi.advanceTimersByTime(10);
      // What follows is no reason to wait any longer.
      type('b');
      vi.advanceTimersByTime(10);
      expect(disk.pending).toHaveLength(1);
      await disk.finish();
      expect(log.status.state).toBe('saved');
      expect(textOf(disk.rows)).toBe('ab');
    });

    /** The first key is on the disk, and the second waits for its turn. */
    async function typeOn() {
      const disk = slowDisk();
      const log = createUpdateLog({ write: disk.write, now });
      const { type } = writer(log, false, true);
      type('a');
      vi.advanceTimersByTime(20);
      await disk.finish();
      type('b');
      vi.advanceTimersByTime(100);
      expect([log.status.state, disk.pending.length]).toEqual(['saving', 0]);
      return { disk, log, type };
    }

    test('writes the first key after a pause at once, and then twice a second, also beside a colleague', async () => {
      const disk = slowDisk();
      const log = createUpdateLog({ write: disk.write, now });
      const [own, other] = [writer(log, false, true), writer(log, true)];
      const writes: number[] = [];
      for (let ms = 0; ms < 4_000; ms += 5) {
        if (ms % 125 === 0 && (ms <= 1_500 || ms === 3_000)) own.type('a');
        if (ms % 125 === 60 && ms < 1_500) other.type('b');
        if (disk.pending.length > 0) {
          writes.push(ms);
          await disk.finish();
        }
        if (log.status.state === 'saved') expect(textOf(disk.rows).replaceAll('b', '')).toBe(own.text());
        vi.advanceTimersByTime(5);
      }
      expect(writes).toEqual([20, 520, 1_020, 1_520, 3_020]);
      expect(textOf(disk.rows)).toHaveLength(own.text().length + other.text().length);
    });

    test.each(['hurry', 'settled'] as const)(
      'writes waiting keys at once when asked to (%s)',
      async (how) => {
        const { disk, log } = await typeOn();
        void log[how]();
        await disk.finish();
        expect([log.status.state, textOf(disk.rows)]).toEqual(['saved', 'ab']);
      },
    );

    test('writes a command at once, with the keys that wait, and a key after it does not delay it', async () => {
      const { disk, log, type } = await typeOn();
      writer(log).type('!');
      type('c');
      vi.advanceTimersByTime(20);
      await disk.finish();
      expect([log.status.state, textOf(disk.rows).length]).toEqual(['saved', 4]);
    });

    test.each(['hurry', 'settled'] as const)('writes at once when it is to be safe now (%s)', (how) => {
      const disk = slowDisk();
      const log = createUpdateLog({ write: disk.write, now });
      writer(log).type('a');
      void log[how]();
      expect(disk.pending).toHaveLength(1);
      vi.advanceTimersByTime(1_000);
      expect(disk.pending).toHaveLength(1);
    });

    test('does not wait once it is hidden, where timers are slow', () => {
      const disk = slowDisk();
      page.visibilityState = 'hidden';
      writer(createUpdateLog({ write: disk.write, now })).type('a');
      expect(disk.pending).toHaveLength(1);
    });
  });

  test('keeps everything in memory when the disk is full, and says so', async () => {
    const disk = slowDisk();
    const log = createUpdateLog({ write: disk.write, now });
    const { type } = writer(log);
    type('a');
    type('b');
    await disk.refuse();
    type('c');
    expect(log.status.state).toBe('failed');
    expect(log.status.problem).toMatchObject({ code: 'disk-full' });
    expect(disk.pending).toHaveLength(0);
    log.retry();
    await disk.finish();
    expect(log.status.state).toBe('saved');
    expect(textOf(disk.rows)).toBe('abc');
  });

  test('tries again by itself', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    try {
      const disk = slowDisk();
      const log = createUpdateLog({ write: disk.write, now, retryEvery: 5_000 });
      writer(log).type('a');
      await disk.refuse();
      vi.advanceTimersByTime(5_000);
      expect(disk.pending).toHaveLength(1);
      await disk.refuse();
      expect(disk.pending).toHaveLength(0);
      vi.advanceTimersByTime(5_000);
      await disk.finish();
      expect(log.status.state).toBe('saved');
    } finally {
      vi.useRealTimers();
    }
  });

  test('is still failed while it tries again, until everything is down', async () => {
    const disk = slowDisk();
    const log = createUpdateLog({ write: disk.write, now });
    const { type } = writer(log);
    type('a');
    await disk.refuse();
    log.retry();
    expect(log.status.state).toBe('failed');
    type('b');
    await disk.finish();
    expect(log.status.state).toBe('saving');
    await disk.finish();
    expect(log.status.state).toBe('saved');
  });

  test('is not saved by a later row while an earlier one was refused', async () => {
    const disk = slowDisk();
    const log = createUpdateLog({ write: disk.write, now });
    const { type } = writer(log);
    type('a');
    type('b');
    log.hurry();
    await disk.refuse();
    log.retry();
    await disk.finish();
    expect(log.status.state).toBe('saving');
    await disk.finish();
    expect(log.status.state).toBe('saved');
    expect(textOf(disk.rows)).toBe('ab');
  });

  test('in a hurry does not wait for the write in flight', async () => {
    const disk = slowDisk();
    const log = createUpdateLog({ write: disk.write, now });
    const { type } = writer(log);
    type('a');
    type('b');
    log.hurry();
    expect(disk.pending).toHaveLength(2);
    await disk.finish();
    expect(log.status.state).toBe('saving');
    await disk.finish();
    expect(log.status.state).toBe('saved');
    expect(textOf(disk.rows)).toBe('ab');
  });

  describe('of what others wrote', () => {
    afterEach(() => {
      vi.useRealTimers();
    });

    test('makes a row or two a second; an own letter takes it along at once', async () => {
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
      const disk = slowDisk();
      const log = createUpdateLog({ write: disk.write, now });
      const other = writer(log, true);
      other.type('a');
      other.type('b');
      expect(disk.pending).toHaveLength(0);
      expect(log.status.state).toBe('saved');
      vi.advanceTimersByTime(500);
      await disk.finish();
      expect(log.status.state).toBe('saved');
      expect(textOf(disk.rows)).toBe('ab');
      other.type('c');
      writer(log).type('d');
      await disk.finish();
      expect(log.status.state).toBe('saved');
      expect(disk.rows).toHaveLength(2);
    });

    test('keeps nobody waiting who closes', async () => {
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
      const disk = slowDisk();
      const log = createUpdateLog({ write: disk.write, now });
      const other = writer(log, true);
      writer(log).type('own');
      other.type('a');
      const settled = log.settled();
      await disk.finish();
      await disk.finish();
      expect((await settled).state).toBe('saved');
      other.type('b');
      const again = log.settled();
      await disk.finish();
      expect((await again).state).toBe('saved');
      expect(textOf(disk.rows.slice(1))).toBe('ab');
    });
  });

  test('settles when nothing is in flight, also when the disk refuses', async () => {
    const disk = slowDisk();
    const log = createUpdateLog({ write: disk.write, now });
    expect((await log.settled()).state).toBe('saved');
    writer(log).type('a');
    const settled = log.settled();
    await disk.refuse('UnknownError');
    expect((await settled).problem?.code).toBe('storage-broken');
    log.retry();
    await disk.finish();
  });

  test('loses nothing and never lies in any interleaving of typing, writes and failures', async () => {
    const step = fc.oneof(
      {
        weight: 5,
        arbitrary: fc.record({
          do: fc.constant('type' as const),
          letters: fc.string({ minLength: 1, maxLength: 3 }),
        }),
      },
      {
        weight: 3,
        arbitrary: fc.record({
          do: fc.constantFrom('finish' as const, 'refuse' as const, 'retry' as const, 'hurry' as const),
        }),
      },
    );
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 60 }), async (steps) => {
        const disk = slowDisk();
        const log = createUpdateLog({ write: disk.write, now });
        const { type, text } = writer(log);
        for (const next of steps) {
          if (next.do === 'type') type(next.letters);
          else if (next.do === 'retry') log.retry();
          else if (next.do === 'hurry') log.hurry();
          else if (disk.pending.length > 0) await disk[next.do]();
          if (log.status.state === 'saved') expect(textOf(disk.rows)).toBe(text());
        }
        log.retry();
        while (disk.pending.length > 0) {
          await disk.finish();
          log.retry();
        }
        expect(log.status.state).toBe('saved');
        expect(textOf(disk.rows)).toBe(text());
      }),
    );
  });
});

test('an update of someone else counts as durable only after a write that succeeded', async () => {
  const write = vi.fn().mockRejectedValueOnce(new Error('refused')).mockResolvedValue(undefined);
  const log = createUpdateLog({ write, now: () => 0 as Instant });
  const durable = vi.fn();
  log.append(Uint8Array.of(0, 0), true);
  void log.whenDurable()?.then(durable);
  await log.settled();
  expect(durable).not.toHaveBeenCalled();
  log.retry();
  await log.settled();
  expect(durable).toHaveBeenCalledOnce();
  expect(log.whenDurable()).toBeNull();
});
