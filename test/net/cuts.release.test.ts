// The network goes away between two note-takers, in five ways and for five lengths of time, while both go on writing.
import { afterAll, describe, expect } from 'vitest';
import { CUT_KINDS, type CutKind, cutAndHeal } from './app/cuts.ts';
import { findFaults, untilBothTransports } from './app/equal.ts';
import { HANG_MS, until } from './app/until.ts';
import { type Meeting, openMeeting } from './app/world.ts';
import { FULL, labTest } from './lab/available.ts';

const QUICK: readonly (readonly [CutKind, number])[] = [
  ...CUT_KINDS.map((kind) => [kind, 3] as const),
  ['off the net', 10],
];
const ALL = CUT_KINDS.flatMap((kind) => [3, 10, 20, 45, 120].map((seconds) => [kind, seconds] as const));

// One meeting goes through all cuts, as on a bad day; after a failure there is a new one.
let meeting: Meeting | null = null;

async function leave(): Promise<void> {
  const left = meeting;
  meeting = null;
  await left?.close();
}

/** The other kinds cut only UDP. */
const RELAY_CUTS: readonly CutKind[] = ['off the net', 'adapter down', 'only the relay'];
const CASES = FULL ? ALL : QUICK;
const SETUPS = [
  { network: 'an open network', blocked: undefined, cases: CASES },
  {
    network: 'WebRTC blocked',
    blocked: 'webrtc',
    cases: CASES.filter(([kind, seconds]) => RELAY_CUTS.includes(kind) && (FULL || seconds <= 10)),
  },
] as const;

describe.each(SETUPS)(
  'with $network, two who write through a cut have one text after it',
  ({ blocked, cases }) => {
    afterAll(leave);
    for (const [kind, seconds] of cases) {
      labTest(`${kind} for ${seconds} s`, 90_000 + seconds * 1_000, async ({ onTestFailed }) => {
        onTestFailed(leave);
        meeting ??= await openMeeting('lab', ['A', 'B'], 0, blocked);
        const { peers } = meeting;
        if (!blocked) await untilBothTransports(peers);
        for (const peer of peers) {
          await until(`${peer.name} is live`, HANG_MS, async () =>
            (await peer.status()).startsWith('2 online'),
          );
        }

        const { noticedMs } = await cutAndHeal(meeting, kind, seconds);

        const isCutOff = blocked || kind === 'off the net' || kind === 'adapter down';
        // Either transport alone keeps the meeting going.
        if (!isCutOff) expect(noticedMs).toEqual([null, null]);
        else if (seconds > 4) expect(noticedMs).not.toContain(null);
        expect(await findFaults(peers)).toEqual([]);
      });
    }
  },
);
