// One person's connection to a relay. Nothing crosses it until the test says so.

import { EventEmitter } from 'node:events';
import type { SyncHub } from '../../../../electron/relay/sync/hub.ts';
import { decode, encode } from '../../../../shared/relay/codec.ts';
import type { SocketLike } from '../../../../shared/relay/connection.ts';
import { createReassembler, toFrames } from '../../../../shared/relay/frames.ts';
import { CLIENT_MESSAGE, SERVER_MESSAGE } from '../../../../shared/relay/messages.ts';
import type { Refusal, SignedRecord } from '../../../../shared/relay/protocol.ts';

export interface Line {
  /** Every record that the app has sent, and how many others awaited a reply at that moment. */
  readonly sent: { readonly record: SignedRecord; readonly inFlight: number }[];
  isEmpty(): boolean;
  open(): SocketLike;
  /** Passes the app's next messages to the relay, or refuses the records among them. */
  upload(count?: number, refusal?: Refusal): void;
  /** Passes the relay's next frames to the app. */
  download(count?: number): void;
  /** Loses all replies. What the app has sent is lost too, or `lingers` and can still be uploaded. */
  cut(lingers: boolean): void;
}

export function createLine(hub: SyncHub): Line {
  const sent: Line['sent'] = [];
  const up: ((refusal?: Refusal) => void)[] = [];
  const down: (() => void)[] = [];
  let close = (): void => {};

  function open(): SocketLike {
    const near = new EventTarget();
    const awaited = new Set<number>();
    const reassemble = createReassembler();
    let isOpen = true;
    const receive = (frame: Uint8Array): void => {
      const reply = decode(SERVER_MESSAGE, frame);
      if (reply && 'request' in reply) awaited.delete(reply.request);
      near.dispatchEvent(Object.assign(new Event('message'), { data: new Uint8Array(frame).buffer }));
    };
    const far = Object.assign(new EventEmitter(), {
      ...{ OPEN: 1, readyState: 1, bufferedAmount: 0, pause: () => {}, resume: () => {} },
      ping: () => far.emit('pong'),
      send: (frame: Uint8Array) => isOpen && down.push(() => receive(frame)),
      close: () => {},
    });
    const send = (frame: Uint8Array): void => {
      const whole = reassemble(frame);
      if (typeof whole === 'string') return;
      const message = decode(CLIENT_MESSAGE, whole);
      if (message?.type === 'append') {
        sent.push({ record: message.record, inFlight: awaited.size });
        awaited.add(message.request);
      }
      up.push((reason) => {
        if (reason && message?.type === 'append')
          far.send(encode(SERVER_MESSAGE, { type: 'refused', request: message.request, reason }));
        else for (const each of toFrames(whole.slice())) far.emit('message', Buffer.from(each), true);
      });
    };
    close = () => {
      if (!isOpen) return;
      isOpen = false;
      down.length = 0;
      near.dispatchEvent(new Event('close'));
    };
    hub.add(far as never, 'client');
    const addEventListener = near.addEventListener.bind(near) as SocketLike['addEventListener'];
    return { binaryType: '', send, close, addEventListener };
  }

  return {
    sent,
    isEmpty: () => up.length + down.length === 0,
    open,
    upload: (count = up.length, refusal) => {
      for (const pass of up.splice(0, count)) pass(refusal);
    },
    download: (count = down.length) => {
      for (const pass of down.splice(0, count)) pass();
    },
    cut: (lingers) => {
      if (!lingers) up.length = 0;
      close();
    },
  };
}
