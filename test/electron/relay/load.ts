// Writers that append without pause and remember what was acknowledged. They repeat an unacknowledged record and never
// an acknowledged one, so a loss cannot be covered up.
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from 'vitest';
import { join, type Member, newRoom } from '../../relay/support/members.ts';

export interface Load {
  /** Resolves after this many further acknowledgements. */
  progress(count: number): Promise<void>;
  /** Stops, and checks the log through the relay at `port`. */
  verify(port: number): Promise<void>;
}

/** One writer per port given, each with three appends in flight. */
export async function startLoad(ports: readonly number[], signal: AbortSignal): Promise<Load> {
  const room = newRoom();
  const writers = await Promise.all(ports.map((port) => join(port, room)));
  const acknowledged: string[] = [];
  let running = true;
  let onAck = (): void => {};

  const keepWriting = async (writer: Member, lane: number): Promise<void> => {
    for (let n = 0; running && !signal.aborted; ) {
      const text = `${lane} ${n}`.padEnd(n % 20 === 0 ? 40_000 : 0);
      if ((await writer.write(text)).ok) {
        acknowledged.push(text);
        n += 1;
        onAck();
      } else await delay(100).then(writer.client.retryNow);
    }
  };
  const lanes = [...writers, ...writers, ...writers].map(keepWriting);

  return {
    progress: (count) =>
      new Promise((resolve) => {
        const goal = acknowledged.length + count;
        onAck = () => acknowledged.length >= goal && resolve();
      }),
    async verify(port) {
      running = false;
      await Promise.all(lanes);
      const reader = await join(port, room);
      const stored = new Set(reader.texts);
      expect(acknowledged.filter((text) => !stored.has(text))).toEqual([]);
      expect(stored.size).toBe(reader.texts.length);
      expect(writers.flatMap(({ events }) => events)).not.toContain('reset');
      for (const writer of writers.filter((_, index) => ports[index] === port)) {
        await expect.poll(() => writer.texts.join() === reader.texts.join()).toBe(true);
      }
    },
  };
}
