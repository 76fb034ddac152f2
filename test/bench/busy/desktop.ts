// The measuring half of busy-desktop.bench.ts. She types in the desktop app, and he in a browser.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ROOT } from '../../../build/scripts/project.ts';
import { launchApp } from '../../doubles/launch-app.ts';
import { minutesOf } from '../../e2e/support/meeting.ts';
import { join as joinAs } from '../../e2e/support/team.ts';
import { startLines } from '../crowd/measure.ts';
import { type Delays, ROUNDS, SETTLE_MS, SLOWDOWN, startServerCall, typeTogether } from './measure.ts';

const ONLY_LOOPBACK = ['--host-resolver-rules=MAP * 127.0.0.1', '--no-proxy-server'];
const FEATURE = 'DeferRendererTasksAfterInput';
/** Another feature in the app's list of those that it disables. */
const LISTED = 'IntensiveWakeUpThrottling';

async function measure(defers: boolean): Promise<Delays[]> {
  const prepare = (folder: string): void => {
    const main = join(folder, 'dist', 'electron', 'main.js');
    const source = readFileSync(main, 'utf8').replace(`,${FEATURE}`, '');
    writeFileSync(main, defers ? source : source.replace(`,${LISTED}`, `,${LISTED},${FEATURE}`));
  };
  const call = await startServerCall(ROOT);
  try {
    const app = await launchApp({ renderer: join(ROOT, 'dist', 'renderer'), args: ONLY_LOOPBACK, prepare });
    try {
      const page = await app.page();
      const disabled = await app.evaluate(
        ({ app }) => app.commandLine.getSwitchValue('disable-features'),
        null,
      );
      if (disabled.includes(FEATURE) === defers) throw new Error(`The app disables: ${disabled}`);
      await page.evaluate(() => location.assign('#/join'));
      await page.getByRole('textbox', { name: 'Invite' }).fill(call.link);
      await joinAs(page, 'Ana');
      await minutesOf(page).waitFor();
      await startLines([call.chair, page]);
      await delay(SETTLE_MS);
      const rounds: Delays[] = [];
      while (rounds.length < ROUNDS) rounds.push(await typeTogether(page, call.chair, SLOWDOWN));
      return rounds;
    } finally {
      await app.dispose();
    }
  } finally {
    await call.close();
  }
}

console.log(JSON.stringify({ enabled: await measure(true), disabled: await measure(false) }));
