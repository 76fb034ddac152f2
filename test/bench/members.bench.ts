// Ten desktop apps behind NATs in one meeting that is shared over the internet, beside 0.4.0: the time from a guest's key to
// another guest's page, and a guest's processor time while nobody types. Needs root and a real Electron.

import { setTimeout as delay } from 'node:timers/promises';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { type Computer, openLab } from '../net/lab/lab.ts';
import { threadSecondsOf } from '../net/lab/processes.ts';
import { personAt } from '../net/peer/person.ts';
import type { Person } from '../net/peer/person-process.ts';
import { startTestnet } from '../net/peer/programs.ts';
import { removeTemporaryDatabases } from '../relay/support/temporary.ts';
import { releaseCheckout } from './release.ts';

const MEMBERS = Number(process.env.QUORUM_BROWSERS ?? 10);
const KEYS = 40;
/** All the apps share this computer's cores. Quicker typing would measure their queue for the processor. */
const KEY_MS = 600;
/** A joined app goes on loading code and writing versions for a while. */
const SETTLE_MS = 20_000;
const IDLE_MS = 15_000;

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

/** The median share of one core, in percent. */
async function idleLoad(people: readonly Person[]): Promise<number> {
  await delay(SETTLE_MS);
  const profiles = await Promise.all(people.map((person) => person.profile()));
  // Command lines are split at spaces, and the profiles' path has one.
  const read = () =>
    profiles.map((profile) => threadSecondsOf(`--user-data-dir=${profile}`.replace(/.* /, '')));
  const [start, before] = [performance.now(), read()];
  await delay(IDLE_MS);
  const [end, after] = [performance.now(), read()];
  const used = after.map((threads, at) =>
    [...threads].reduce((sum, [id, seconds]) => sum + seconds - (before[at]?.get(id) ?? 0), 0),
  );
  if (used.includes(0)) throw new Error('The processes of an app were not found.');
  return (median(used) * 100_000) / (end - start);
}

async function measure(checkout: string): Promise<Record<'key' | 'open' | 'closed', number>> {
  const lab = await openLab(MEMBERS + 1);
  try {
    const [internet, ...homes] = lab.computers as [Computer, ...Computer[]];
    await lab.router.set({
      delayMs: 20,
      nats: Object.fromEntries(homes.map((_, at) => [at + 1, 'cone' as const])),
    });
    const bootstrap = await startTestnet(internet);
    const people: Person[] = [];
    let link = '';
    for (const [at, home] of homes.entries()) {
      const person = personAt(home);
      people.push(person);
      await person.runRelease(checkout);
      await person.launch(bootstrap);
      if (link) await person.join(link, `Guest ${at}`);
      else
        link = await person
          .openSample()
          .then(() => person.share('Share over the internet', 'Connect and share'));
    }
    const guests = people.slice(1) as [Person, Person, ...Person[]];
    const [writer, reader] = guests;
    await writer.write('Begun ');
    await reader.see('Begun');
    const open = await idleLoad(guests);
    await Promise.all([writer.timeLetter('%'), reader.timeLetter('%')]);
    for (let key = 0; key < KEYS; key += 1) await Promise.all([writer.key('%'), delay(KEY_MS)]);
    await reader.see('%'.repeat(KEYS));
    const [{ pressed }, { shown }] = await Promise.all([writer.letterTimes(), reader.letterTimes()]);
    await Promise.all(people.map((person) => person.goHome()));
    return {
      key: median(pressed.map((time, at) => (shown[at] ?? Number.NaN) - time)),
      open,
      closed: await idleLoad(guests),
    };
  } finally {
    await lab.close().then(removeTemporaryDatabases);
  }
}

export const bench: Bench = async () => {
  if (SHELL_RUNS_ON !== 'electron')
    throw new Error('Set ELECTRON_OVERRIDE_DIST_PATH to the folder of a real Electron.');
  const [before, now] = [await measure(releaseCheckout('d6bd50ea')), await measure(ROOT)];
  const rows = [
    ['key', 'key to colleague', 'ms', 1.5],
    ['open', 'idle in the meeting', '% of a core', 1.2],
    ['closed', 'idle on Home', '% of a core', 1.2],
  ] as const;
  return rows.flatMap(([key, name, unit, goal]) => [
    figure(`${MEMBERS} members: ${name}`, now[key], unit),
    figure(`${MEMBERS} members: ${name}, against 0.4.0`, now[key] / before[key], 'x', goal),
  ]);
};
