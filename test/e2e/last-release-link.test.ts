// A series' link between 0.8.0 and today's app, in both directions. Each app has its own address, and one relay serves both.

import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { releaseCheckout } from '../bench/release.ts';
import { startApp } from './support/app.ts';
import { appendToMinutes, minutesOf, openView } from './support/meeting.ts';
import { appOf } from './support/release-relay.ts';
import { button, join } from './support/team.ts';
import { copyLink, meetingOf, pressTimer, skipTo, startWeekly, WEEKS } from './support/weekly-team.ts';

test.for(['0.8.0', 'today'] as const)(
  'a link made by %s opens in both, and they meet in the second week',
  { timeout: 600_000 },
  async (maker) => {
    const servers = [await serveApp(0, appOf(releaseCheckout('e2220fb7'))), await serveApp(0)] as const;
    const [old, current] = [await startApp({ served: servers[0] }), await startApp({ served: servers[1] })];
    onTestFinished(async () => {
      await Promise.all([old.close(), current.close()]).finally(() =>
        Promise.all(servers.map((each) => each.close())),
      );
    });
    for (const { context } of [old, current]) await context.clock.install({ time: WEEKS[0] });
    const [hosting, joining] = maker === 'today' ? [current, old] : [old, current];
    const host = await hosting.open();
    await startWeekly(host, 'Week one\n');
    await button(host, 'Share').click();
    await host.getByRole('textbox', { name: 'Your name' }).fill('Ana');
    const link = await copyLink(host);
    const guest = await joining.open(link);
    await join(guest, 'Ben');
    await minutesOf(guest).getByText('Week one').waitFor();
    const first = meetingOf(guest);
    await openView(host, 'Run');
    await pressTimer(host, /^End meeting/);
    await guest.evaluate(() => location.assign('#/'));
    await guest.locator('a[href^="#/series/"]').first().waitFor();

    await skipTo(WEEKS[1], [old.context, current.context]);
    const led = await current.open(link);
    // A guest who left before the series had arrived sees the first meeting until it does, and a key would keep him there.
    await expect.poll(() => meetingOf(led) ?? first).not.toBe(first);
    await appendToMinutes(led, 'Week two');
    const fromHome = await old.open();
    await fromHome
      .locator(`a[href*="${meetingOf(led)}"]`)
      .first()
      .click();
    await openView(fromHome, 'Run');
    await fromHome.getByRole('radio', { name: 'All notes' }).click();
    await minutesOf(fromHome).getByText('Week two').waitFor();
    expect(await led.getByText('Week one').count()).toBe(0);
  },
);
