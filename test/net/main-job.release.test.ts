// The main job without a server: three desktop apps behind NATs retype the first day of a wiki page (QUORUM_PAGE).
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { compareWithPdf, prepare } from '../e2e/support/retype-day.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../relay/support/temporary.ts';
import { HANG_MS } from './app/until.ts';
import { labTest } from './lab/available.ts';
import { type Computer, openLab } from './lab/lab.ts';
import { personAt } from './peer/person.ts';
import type { Person } from './peer/person-process.ts';
import { startTestnet } from './peer/programs.ts';

const all = <T>(people: readonly Person[], step: (person: Person) => Promise<T>): Promise<T[]> =>
  Promise.all(people.map(step));

async function expectOneTimer(people: readonly Person[]): Promise<void> {
  const shown = async (): Promise<unknown[]> => [...new Set(await all(people, (each) => each.timer()))];
  await expect.poll(shown, { timeout: HANG_MS }).toEqual([expect.stringMatching(/\d:\d\d/)]);
}

labTest(
  'each is cut off in turn, the one who shared quits halfway, and the PDF has every word',
  1_800_000,
  async ({ onTestFinished }) => {
    const lab = await openLab(4);
    onTestFinished(() => lab.close().then(removeTemporaryDatabases));
    await lab.router.set({ delayMs: 20, nats: { 1: 'cone', 2: 'cone', 3: 'cone' } });
    const bootstrap = await startTestnet(lab.computers[0] as Computer);
    const people = lab.computers.slice(1).map(personAt);
    const [anna, ben, cleo] = people as [Person, Person, Person];
    const [file, pdf] = [`${temporaryDatabase()}.json`, `${temporaryDatabase()}.pdf`];
    const items = prepare(file, Number.POSITIVE_INFINITY);
    const phrases = items.flatMap((item) => item.phrases.map((text) => ({ item, text })));
    for (const each of people) await each.launch(bootstrap);
    await anna.importAndStart(file);
    const link = await anna.share('Share over the internet', 'Connect and share');
    await ben.join(link, 'Ben');
    await cleo.join(link, 'Cleo');

    const written: typeof phrases = [];
    async function expectInStep(readers: readonly Person[], known: typeof phrases): Promise<void> {
      for (const item of new Set(known.map((phrase) => phrase.item))) {
        const list = known.filter((phrase) => phrase.item === item);
        await all(readers, (each) => each.openItem(item.id, item.title));
        await all(readers, (each) => each.seeWords(list.map(({ text }) => text).join(' ')));
      }
      await expectOneTimer(readers);
    }

    /** The writers share out the next sixth of the day. Those who are not cut off must be in step before the cut ends. */
    async function writeSixth(writers: readonly Person[], cutOff?: Person): Promise<void> {
      await all(writers, (each) => each.read(`${writers.length} online`));
      const part = phrases.slice(written.length, written.length + Math.ceil(phrases.length / 6));
      const partOf = (writer: Person): typeof phrases =>
        part.filter((_, i) => writers[i % writers.length] === writer);
      if (cutOff) await lab.router.set({ down: [people.indexOf(cutOff) + 1] });
      await all(writers, async (writer) => {
        for (const { item, text } of partOf(writer)) {
          await writer.openItem(item.id, item.title);
          await writer.type(`\n${text}`);
        }
      });
      if (cutOff) {
        const others = writers.filter((each) => each !== cutOff);
        await expectInStep(others, [...written, ...others.flatMap(partOf)]);
        await cutOff.read('Offline');
        await lab.router.set({ down: [] });
      }
      written.push(...part);
      await expectInStep(writers, written);
    }

    for (const each of [ben, cleo, anna]) await writeSixth(people, each);
    await anna.quit();
    await writeSixth([ben, cleo]);
    await all([ben, cleo], (each) => each.restart(bootstrap));
    await writeSixth([ben, cleo]);
    await writeSixth([ben, cleo], ben);

    await cleo.savePdf(pdf);
    const { typed, missing } = compareWithPdf(items, readFileSync(pdf));
    expect(typed.length).toBeGreaterThan(60);
    expect(missing).toEqual([]);
  },
);
