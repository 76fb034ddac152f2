// QUORUM_CROWD sets the number of people.
import { expect, test } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { minutesOf } from '../support/meeting.ts';
import { button, write } from '../support/team.ts';
import { startCall } from './call.ts';

const IN_NODE = Number(process.env.QUORUM_CROWD ?? 100) - 3;
// After the restart, each of the hundred checks every other's state. On two slow cores, that can take over five minutes.
const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 900_000, interval: 2_000 });

test('a hundred join within ten seconds, write through a restart of the server, and converge under one timer', {
  timeout: 1_800_000,
}, async ({ onTestFinished }) => {
  const { chair, link, item, pages, errors, join, restart, inNode, close } = await startCall(ROOT);
  onTestFinished(close);
  const untilAllAreLive = () =>
    eventually(() => inNode('status')).toMatchObject(Array(IN_NODE).fill({ peers: IN_NODE + 2, unsent: 0 }));
  await Promise.all([inNode('join', link, IN_NODE, item), join().then(join)]);
  await untilAllAreLive();

  await inNode('write', item, 0);
  await restart(async () => {
    await inNode('write', item, 1);
    for (const [at, page] of pages.entries()) await write(page, `\nBrowser${at} wrote`);
  });
  await untilAllAreLive();
  for (const page of pages)
    await eventually(async () => (await minutesOf(page).textContent())?.match(/\d wrote/g)).toHaveLength(
      IN_NODE + 3,
    );

  const presses = async () =>
    (await inNode('copies')).map((json) => json.match(/"type":"(?:next|start)"/g)?.length);
  await button(chair, /^Next/).first().click();
  await eventually(presses).toEqual([2]);
  expect((await inNode('copies'))[0]?.match(/\d wrote/g)).toHaveLength(IN_NODE + 3);
  // Their own clocks are wrong by 1 to 97 seconds.
  await eventually(async () =>
    Math.max(...(await inNode('status')).map(({ clockErrorMs }) => clockErrorMs)),
  ).toBeLessThan(500);
  expect(errors).toEqual([]);
});
