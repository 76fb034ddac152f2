import { expect, test } from 'vitest';
import { type Pick, picker } from '../at-random/hands.ts';
import { closeAll } from '../merge/peer.ts';

export interface Meeting {
  readonly seed: number;
  readonly pick: Pick;
  /** What happened, for the report of a failure. */
  readonly log: string[];
  /** Deliveries that brought a peer something new. */
  merges: number;
}

/** QUORUM_MERGES sets how many merges each test makes; QUORUM_SEED its first meeting. */
export const MERGES = Number(process.env.QUORUM_MERGES ?? 400);
export const LIMITS = { timeout: 60_000 + MERGES * 200 };

/** Plays meetings until there were enough merges, and reports the shortest ones that threw. `scale` lengthens the default run. */
export async function playMeetings(
  play: (meeting: Meeting) => Promise<void>,
  rare: readonly number[] = [],
  scale = 1,
) {
  const faults: string[] = [];
  const first = Number(process.env.QUORUM_SEED ?? 1);
  let [merges, count] = [0, 0];
  for (; merges < (process.env.QUORUM_MERGES ? MERGES : MERGES * scale) || count < rare.length; count += 1) {
    const seed = rare[count] ?? first + count - rare.length;
    const meeting: Meeting = { seed, pick: picker(seed), log: [], merges: 0 };
    await play(meeting).catch((error) => {
      const where = error.name === 'AssertionError' ? error.message : error.stack.slice(0, 700);
      faults.push([`Seed ${seed}: ${where}`, ...meeting.log.slice(-60)].join('\n'));
    });
    closeAll();
    merges += Math.max(1, meeting.merges);
    // Pending timers would keep every closed editor alive.
    await new Promise((resolve) => setTimeout(resolve));
  }
  console.log(`${merges} merges in ${count} meetings, ${faults.length} with a violation`);
  const shortest = faults.sort((a, b) => a.length - b.length).slice(0, 8);
  if (faults.length > 0) expect.fail(shortest.join('\n\n'));
}

/** Holds meetings that break the rule, each with the word that nobody wrote. A seed that passes joins the rare ones. */
export function knownFaults(
  play: (meeting: Meeting) => Promise<void>,
  words: Readonly<Record<number, string>>,
): void {
  test.each(Object.entries(words))('D69, expected failure: seed %s shows "%s"', LIMITS, async (key, word) => {
    const seed = Number(key);
    const played = play({ seed, pick: picker(seed), log: [], merges: 0 }).finally(closeAll);
    await expect(played).rejects.toThrow(`expected [ '${word}' ] to deeply equal []`);
  });
}
