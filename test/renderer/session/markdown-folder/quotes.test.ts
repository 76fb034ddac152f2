import { hash } from 'node:crypto';
import { expect, test } from 'vitest';
import { prepareOccurrence } from '../../../../renderer/session/series/occurrences.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { addAttachment } from '../../../../shared/doc/commands/attachments.ts';
import { quoteOf } from '../../../../shared/domain/files/quote-transcript.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { weeklyOn } from '../../../../shared/domain/series/recurrence.ts';
import { action, para } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, rewrite, weekly } from '../series/desk.ts';
import { newId, testPage } from '../test-session.ts';
import { ACTIONS, startFolder } from './test-folder.ts';

const SAID = 'His contract ends in March and nobody on the board wants to renew it.';
const VTT = new TextEncoder().encode(`WEBVTT\n\n00:00:01.000 --> 00:00:05.000\n<v Ada>${SAID}\n`);
const quote = (text: string) => quoteOf([{ start: 0, speaker: 'Ada', text }]);

test('the folder withholds talk that has become confidential, and says so', async () => {
  testPage();
  const folder = await startFolder();
  const lines = [para('Nets are torn.'), quote(SAID), quote('From a letter'), action('pay', SAID)];
  const id = await folder.add('first', weekly('2026-10-27', { title: 'Weekly' }, lines));
  const written = async (): Promise<string> => {
    await folder.update();
    return ['2026-10-27-weekly.md', ACTIONS].map((name) => folder.read(name)).join();
  };
  expect(await written()).toContain(`Ada: ${SAID}`);
  const file = { name: 'call.vtt', sha256: hash('sha256', VTT), confidential: true };
  await folder.edit(id, (doc) => addAttachment(doc, newId, file) !== null);
  // Until the transcript arrives, any quotation may be from it.
  expect(await written()).not.toContain('Ada:');
  await folder.library.shelf(id).put(VTT, 'text/vtt');
  expect(await written()).not.toContain('contract');
  expect(await written()).toMatch(/2 passages.*Nets are torn.*….*From a letter/s);
});

test('a later review withholds an action item that repeats confidential talk', async () => {
  testPage();
  const folder = await startFolder();
  folder.world.today = '2026-10-27';
  const lines = [action('pay', SAID), action('mend', 'Mend the nets')];
  const first = await folder.open(
    await folder.add('first', weekly('2026-10-27', { title: 'Weekly' }, lines)),
  );
  const series = await setRepeat(folder.services, first, weeklyOn(date('2026-10-27'), [1]), new Set([NEWS]));
  await first.dispose();
  const second = occurrenceId(series, date('2026-11-03'));
  await prepareOccurrence(folder.services, second);
  await folder.edit(second, (doc) => rewrite(doc, NEWS, () => [para('Week two')]));
  folder.world.today = '2026-11-05';
  const review = async (): Promise<string> => {
    await folder.update();
    return folder.read('2026-11-03-weekly.md');
  };
  expect(await review()).toContain('contract');
  const file = { name: 'call.vtt', sha256: hash('sha256', VTT), confidential: true };
  await folder.library.shelf(first.id).put(VTT, 'text/vtt');
  await folder.edit(first.id, (doc) => addAttachment(doc, newId, file) !== null);
  expect(await review()).toContain('Mend the nets');
  expect(folder.everything()).not.toContain('contract');
  const { register } = (await folder.db.registers.get(first.id)) ?? {};
  expect([register?.secretTalk, register?.actions[0]?.confidential]).toEqual([undefined, true]);
});
