// Removing an editor while others have direct links to them and cannot read the relay's log.

import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { PACKET } from '../../renderer/sync/direct/messages.ts';
import { encode } from '../../shared/relay/codec.ts';
import { attach, makeFile } from '../net/app/files.ts';
import { inviteLink, minutesOf } from './support/meeting.ts';
import {
  button,
  go,
  join,
  openMinutes,
  startMember,
  toggleOffline,
  untilLinked,
  write,
} from './support/team.ts';

/**
 * An init script: a `cut-log` event takes the `/sync` route away, or gives it back. Signaling goes on. With `unnoticed`
 * the page still sends and gets heartbeats (one byte), so it goes on trusting its keys.
 */
function makeLogCuttable(unnoticed: boolean): void {
  let isCut = false;
  addEventListener('cut-log', () => {
    isCut = !isCut;
  });
  window.WebSocket = class extends WebSocket {
    constructor(url: string | URL) {
      const isLog = String(url).endsWith('/sync');
      if (isLog && isCut) throw new DOMException('Cut by the test', 'SecurityError');
      super(url);
      if (!isLog) return;
      addEventListener('cut-log', () => {
        if (!(isCut && unnoticed)) this.close();
      });
      this.addEventListener('message', (event) => {
        if (isCut && event.data.byteLength > 1) event.stopImmediatePropagation();
      });
    }
  };
}

/** An init script: the page never hears link messages that begin with `header`. */
function ignoreMessages(header: readonly number[]): void {
  window.RTCPeerConnection = class extends RTCPeerConnection {
    override createDataChannel(label: string, options?: RTCDataChannelInit): RTCDataChannel {
      const channel = super.createDataChannel(label, options);
      channel.addEventListener('message', (event) => {
        if (header.every((byte, at) => new Uint8Array(event.data)[at] === byte))
          event.stopImmediatePropagation();
      });
      return channel;
    }
  };
}

const toggleLog = (page: Page): Promise<boolean> => page.evaluate(() => dispatchEvent(new Event('cut-log')));

test('a removed editor’s changes reach nobody, and everyone else keeps theirs', async () => {
  const served = await serveApp(0);
  onTestFinished(served.close);
  const open = async (name: string, hash?: string): Promise<Page> => {
    const app = await startMember(served);
    onTestFinished(app.close);
    await app.context.addInitScript(makeLogCuttable, name === 'Cy');
    if (name === 'Cy')
      await app.context.addInitScript(ignoreMessages, [
        ...encode(PACKET, { type: 'message', kind: 'rotation', body: new Uint8Array() }),
      ]);
    return app.open(hash);
  };
  const ana = await open('Ana');
  const item = await openMinutes(ana);
  const { hash } = new URL(await inviteLink(ana));
  const invite = async (name: string): Promise<Page> => {
    const page = await open(name, hash);
    await join(page, name);
    await go(page, item);
    return page;
  };
  const [ben, cy, dee] = [await invite('Ben'), await invite('Cy'), await invite('Dee')];
  await untilLinked(ben, 3);
  await toggleOffline(dee);
  for (const page of [ben, cy, dee]) await toggleLog(page);

  // Direct links carry on without the log. A large file counts as synced only when someone has downloaded it.
  await write(cy, '\nCy, still a member.');
  await minutesOf(ben).getByText('Cy, still a member.').waitFor();
  const file = makeFile('Slides.pdf', 2_500_000);
  onTestFinished(file.remove);
  await attach({ page: ben }, file);
  await button(ben, '3 online · 1 file not synced').waitFor();
  await button(ana, `Download ${file.name}`).click();
  await button(ben, '3 online · Synced').waitFor();

  // Ben hears of the removal from Ana, over their link.
  await button(ana, 'Share').click();
  await button(ana, 'Remove Cy').click();
  await button(ana, 'Remove').click();
  await button(ben, /^\d online/).waitFor({ state: 'detached' });
  await write(cy, '\nCy, removed.');
  await write(ben, '\nBen, cut off.');

  // Dee has heard nothing. She finds Cy waiting in the old room, and cannot confirm its keys.
  await write(dee, '\nDee, offline.');
  await toggleOffline(dee);
  await button(dee, 'Not syncing · server unavailable').waitFor();

  for (const page of [cy, ben, dee]) await toggleLog(page);
  await cy.getByText('You no longer have access to this meeting.').waitFor();
  await cy.getByText('Your last changes weren’t synced with the others.').waitFor();
  for (const page of [ana, ben, dee]) {
    for (const text of ['Cy, still a member.', 'Ben, cut off.', 'Dee, offline.'])
      await page.getByText(text).waitFor();
    expect(await page.getByText('Cy, removed.').count()).toBe(0);
  }
  await cy.getByText('Cy, removed.').waitFor();
  expect(await cy.getByText(/Ben, cut off|Dee, offline/).count()).toBe(0);
  await untilLinked(ben, 2);

  await button(cy, 'Share').click();
  await button(cy, 'Keep as my own copy…').click();
  await button(cy, 'Keep copy').click();
  await cy.getByText('You no longer have access to this meeting.').first().waitFor({ state: 'detached' });
});
