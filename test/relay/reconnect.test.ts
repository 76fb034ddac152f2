// Chromium delays each new WebSocket by up to five seconds once many have failed.

import { expect, test } from 'vitest';
import { connect } from '../../shared/relay/connection.ts';

/** A relay that answered once, and then two minutes in which every attempt failed at once. */
function afterOutage(isOffline: boolean) {
  let now = 0;
  let timer = { at: 0, run: () => {} };
  const sockets: EventTarget[] = [];
  const connection = connect(
    'wss://relay.example/signal',
    {
      isOffline: () => isOffline,
      random: () => 0.5,
      setTimer: (run, ms) => {
        timer = { at: now + ms, run };
        return () => {};
      },
      openSocket: () => {
        const socket = Object.assign(new EventTarget(), { binaryType: '', send: () => {}, close: () => {} });
        sockets.push(socket);
        return socket as never;
      },
    },
    { onOpen: () => {}, onMessage: () => {}, onClose: () => {} },
  );
  const pass = (ms: number, event?: string): void => {
    for (const end = now + ms; timer.at <= end; ) {
      now = timer.at;
      timer.run();
      if (event) sockets.at(-1)?.dispatchEvent(new Event(event));
    }
  };
  connection.setAlert(true);
  sockets[0]?.dispatchEvent(new MessageEvent('message', { data: '' }));
  pass(120_000, 'error');
  return { connection, sockets, pass };
}

test('two minutes without a network cost few attempts', () => {
  expect(afterOutage(true).sockets.length).toBeLessThan(12);
});

test('after many failures, a retry is made at once and outlasts the delay', () => {
  const { connection, sockets, pass } = afterOutage(false);
  const before = sockets.length;
  connection.retryNow();
  pass(6_000);
  expect(sockets.length).toBe(before + 1);
});
