// All open the meeting in the same moment, over and over: where stock y-webrtc leaves every third pair deaf.
import { expect, test } from 'vitest';
import { closedAfterEach } from './app/closed-after-each.ts';
import { findFaults } from './app/equal.ts';
import { startTogether } from './app/starts.ts';
import { HANG_MS } from './app/until.ts';
import { openMeeting } from './app/world.ts';
import { FULL } from './lab/available.ts';

const NAMES = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I', 'J'];
const ROUNDS = FULL
  ? [
      { size: 2, rounds: 50 },
      { size: 5, rounds: 20 },
      { size: 10, rounds: 5 },
    ]
  : // test/e2e/mesh.serial.test.ts starts five and ten at once, without the app around them.
    [{ size: 2, rounds: 8 }];

const open = closedAfterEach(openMeeting);

test.each(ROUNDS)(
  '$size who start at once are together, $rounds times in a row',
  {
    timeout: 600_000,
  },
  async ({ size, rounds }) => {
    const meeting = await open('loopback', NAMES.slice(0, size));
    const times = await startTogether(meeting, rounds, HANG_MS);
    expect(times.filter((time) => !Number.isFinite(time))).toEqual([]);
    expect(await findFaults(meeting.peers)).toEqual([]);
  },
);
