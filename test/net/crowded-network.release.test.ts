// Eighteen computers on one network, and the desktop app's relay on the first. The sessions run in the test's process.
import { setMaxListeners } from 'node:events';
import { connect } from 'node:net';
import { assert, expect } from 'vitest';
import { WebSocket } from 'ws';
import { addPerson } from '../../shared/doc/commands/people.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../relay/support/temporary.ts';
import { lanReporting } from '../renderer/session/access/desktops.ts';
import { startDevice } from '../renderer/session/access/team.ts';
import { newId, testPage } from '../renderer/session/test-session.ts';
import { labTest } from './lab/available.ts';
import { type Computer, openLab } from './lab/lab.ts';
import { runOn } from './peer/programs.ts';

const PEOPLE = 18;

labTest(
  '18 on one network join at once, and all write through a drop of the host',
  400_000,
  async ({ onTestFinished }) => {
    testPage();
    setMaxListeners(0, window, document);
    const lab = await openLab(PEOPLE);
    onTestFinished(() => lab.close().then(removeTemporaryDatabases));
    const [first] = lab.computers as [Computer];
    const flags = ['--host=0.0.0.0', `--database=${temporaryDatabase()}`, '--report'];
    const { storeId = '', listening } = await runOn(first, 'dist/electron/relay.js', ...flags);
    const [host, ...guests] = await Promise.all(
      lab.computers.map(async (computer) => {
        const path = temporaryDatabase();
        await runOn(computer, 'test/net/peer/bridge.ts', path, String(listening), first.address);
        return startDevice(`Member${computer.number}`, undefined, undefined, {
          lan: lanReporting({
            running: computer === first,
            addresses: [],
            storeId: computer === first ? storeId : '',
          }),
          dial: (url) => new WebSocket(url, { createConnection: () => connect(path) }) as never,
        });
      }),
    );
    assert(host);
    const id = await host.create();
    const hers = await host.open(id);
    const invite = await hers.sync.share([`ws://${first.address}:${listening}/signal`]);
    const theirs = await Promise.all(guests.map((guest) => guest.join(invite).then(() => guest.open(id))));
    const all = [hers, ...theirs];
    const eachHas = (people: number, peers: number) =>
      expect
        .poll(() =>
          all.map(({ meeting, sync }) => [meeting.getState().people.length, sync.status.getState().peers]),
        )
        .toEqual(all.map(() => [people, peers]));
    const write = () => {
      for (const { doc } of all) addPerson(doc, newId, { name: newId() });
    };

    await eachHas(0, PEOPLE - 1);
    write();
    await eachHas(PEOPLE, PEOPLE - 1);
    await lab.router.set({ down: [first.number] });
    write();
    await expect.poll(() => theirs.some(({ sync }) => sync.status.getState().relayUp)).toBe(false);
    await lab.router.set({ down: [] });
    await eachHas(2 * PEOPLE, PEOPLE - 1);
  },
);
