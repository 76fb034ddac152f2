// The random walk notices what it is there to notice, and stays on its own server.

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { button } from '../support/team.ts';
import { openRoom, type Room } from './room.ts';
import { createWalker } from './walker.ts';

let room: Room;

beforeAll(async () => {
  room = await openRoom();
});
beforeEach(async () => {
  await room.pages.Ana.goto(room.url);
  await button(room.pages.Ana, /^Start now/).waitFor();
  room.problems.length = 0;
});
afterAll(() => room.close());

test('an uncaught error fails the walk', async () => {
  const { Ana: page } = room.pages;
  await Promise.all([
    page.waitForEvent('pageerror'),
    page.evaluate(() => void Promise.reject(new Error('Lost'))),
  ]);
  await expect(createWalker(room, '#/').look('Ana')).rejects.toThrow('Uncaught error for Ana: Error: Lost');
});

test('an error page fails the walk', async () => {
  const { Vi: page } = room.pages;
  await page.addInitScript(() => Reflect.deleteProperty(IDBFactory.prototype, 'open'));
  await page.goto(room.url);
  await page.getByText('Details', { exact: true }).waitFor();
  await expect(createWalker(room, '#/').look('Vi')).rejects.toThrow('Error page for Vi');
});

test('a page that stays inert is a dead end', async () => {
  await room.pages.Ana.evaluate(() => document.body.setAttribute('inert', ''));
  const walker = createWalker(room, '#/', 5_000);
  await Promise.all([
    expect(walker.look('Ana')).rejects.toThrow('offers no control'),
    expect(walker.make({ who: 'Ana', do: 'escape' })).rejects.toThrow('Escape closes no dialog'),
  ]);
});

test('no request, WebSocket or navigation reaches another server', async () => {
  let connections = 0;
  const other = createServer((socket) => {
    connections += 1;
    socket.destroy();
  });
  await once(other.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void other.close());
  const host = `127.0.0.1:${(other.address() as AddressInfo).port}`;
  const { Ana: page } = room.pages;
  await page.evaluate(async (to) => {
    await fetch(`http://${to}/`).catch(() => {});
    await new Promise((resolve) => new WebSocket(`ws://${to}/`).addEventListener('error', resolve));
  }, host);
  await expect(room.pages.Ben.goto(`http://${host}/`)).rejects.toThrow('ERR_NAME_NOT_RESOLVED');
  expect(connections).toBe(0);
});
