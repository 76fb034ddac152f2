// The desktop app as the only server, through its own window.
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../relay/support/temporary.ts';
import { labTest } from './lab/available.ts';
import { type Computer, openLab } from './lab/lab.ts';
import { personAt } from './peer/person.ts';
import { runOn, startTestnet } from './peer/programs.ts';

labTest(
  'two homes behind NATs share without a server, after both agree and again after a restart',
  280_000,
  async ({ onTestFinished }) => {
    const lab = await openLab(3);
    onTestFinished(() => lab.close().then(removeTemporaryDatabases));
    const [internet, first, second] = lab.computers as [Computer, Computer, Computer];
    await lab.router.set({ nats: { 1: 'cone', 2: 'cone' } });
    const bootstrap = await startTestnet(internet);
    const [anna, ben] = [personAt(first), personAt(second)];
    await anna.launch(bootstrap);
    await Promise.all([anna.openSample(), ben.launch(bootstrap)]);
    expect((await lab.router.set({})).bytesTo[0]).toBe(0);

    const link = await anna.share('Share over the internet', 'Connect and share');
    expect(link).toMatch(/^quorum:/);
    await ben.join(link);
    expect(await ben.questions()).toEqual(['Connect to a meeting that is shared without a server?']);
    await ben.write('From Ben.');
    await anna.see('From Ben.');
    await anna.restart(bootstrap);
    await anna.write('Back again.');
    await ben.see('Back again.');
  },
);

labTest(
  'Share, Join and the status say why sharing over the internet does not work',
  400_000,
  async ({ onTestFinished }) => {
    const lab = await openLab(3);
    onTestFinished(() => lab.close().then(removeTemporaryDatabases));
    const [internet, first, second] = lab.computers as [Computer, Computer, Computer];
    await lab.router.set({
      nats: { 1: 'symmetric', 2: 'symmetric' },
      cuts: [{ from: 1, to: 0, carries: 'udp' }],
    });
    const bootstrap = await startTestnet(internet);
    const [anna, ben] = [personAt(first), personAt(second)];
    await anna.launch(bootstrap);
    await Promise.all([anna.openSample(), ben.launch(bootstrap)]);
    const link = await anna.share('Share over the internet', 'Connect and share');
    await anna.read('Network blocked');
    await anna.press('^Share$');
    await anna.press('free trial server');
    await anna.read('After 15 idle minutes');
    await ben.askToJoin(link);
    await ben.read('None of the computers that this one knows for this meeting is online.');
    await lab.router.set({ cuts: [] });
    await ben.read('your routers can’t connect');
    await lab.router.set({ down: [2] });
    await ben.read('lost its internet connection');
    await lab.router.set({ down: [], nats: { 1: 'cone', 2: 'cone' } });
    await ben.read('2 online');
  },
);

labTest(
  'a LAN meeting survives a restart and a new address, and moves to a relay that stores no text',
  280_000,
  async ({ onTestFinished, skip }) => {
    skip(SHELL_RUNS_ON !== 'electron', 'needs a real Electron: the stand-in reaches only loopback');
    const lab = await openLab(3);
    onTestFinished(() => lab.close().then(removeTemporaryDatabases));
    const [server, first, second] = lab.computers as [Computer, Computer, Computer];
    const [anna, ben] = [personAt(first), personAt(second)];
    await anna.launch('off');
    await anna.openSample();
    const link = await anna.share('Share on this network');
    await ben.browse(link, '10.77.101.3');
    expect(await anna.cancelQuit()).toEqual(['Some changes haven’t synced yet.']);
    await ben.join(link);
    await anna.restart('off');
    await ben.write('After the restart.');
    await anna.see('After the restart.');

    await first.move();
    await anna.write('New address.');
    await ben.see('New address.');
    expect(await anna.share()).toContain(`http://${first.address}:4718/`);

    const file = temporaryDatabase();
    expect(await anna.move(`http://${server.address}:4718`)).toMatch(/^Can’t reach/);
    await runOn(server, 'dist/electron/relay.js', '--host', server.address, '--database', file, '--report');
    expect(await anna.move(`http://${server.address}:4718`)).toMatch(/^Moved/);
    await anna.write('Moved.');
    await ben.see('Moved.');
    expect(await ben.share()).toContain(`http://${server.address}:4718/`);
    const stored = Buffer.concat([readFileSync(file), readFileSync(`${file}-wal`)]);
    expect(
      ['quorum_records', 'After the restart', 'New address', 'createdAt'].filter((text) =>
        stored.includes(text),
      ),
    ).toEqual(['quorum_records']);
  },
);

labTest(
  'a host who loses her profile gets back her meeting, its link, her name and her ownership',
  280_000,
  async ({ onTestFinished, skip }) => {
    skip(SHELL_RUNS_ON !== 'electron', 'needs a real Electron: the stand-in reaches only loopback');
    const lab = await openLab(2);
    onTestFinished(() => lab.close().then(removeTemporaryDatabases));
    const [first, second] = lab.computers as [Computer, Computer];
    const [anna, ben] = [personAt(first), personAt(second)];
    await anna.launch('off');
    await anna.setName('Anna');
    await anna.openSample();
    const link = await anna.share('Share on this network');
    const meeting = await anna.place();

    await first.setAdapter('down');
    await anna.restart('off');
    await first.setAdapter('up');
    await anna.write('Alone.');
    await ben.browse(link, first.address);
    expect(await anna.cancelQuit()).toEqual(['Some changes haven’t synced yet.']);

    await ben.join(link);
    await ben.write('Last words.');
    await anna.see('Last words.');
    await anna.loseProfile();
    // Without a network, the words can only come from the backup.
    await first.setAdapter('down');
    await anna.restoreAll('#/', meeting);
    await anna.see('Last words.');
    await first.setAdapter('up');
    await anna.write('Restored.');
    await ben.see('Restored.');
    await anna.seeAsOwner('Anna', 'Ben');

    await anna.loseProfile();
    await anna.openSample();
    await anna.share('Share on this network');
    await anna.restoreAll('#/settings', meeting);
    await anna.write('Restored again.');
    await ben.see('Restored again.');
    await anna.seeAsOwner('Anna', 'Ben');
  },
);
