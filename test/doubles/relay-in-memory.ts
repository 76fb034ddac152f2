// Both routes of the real relay behind a `WebSocket` in memory, so that whole sessions can run on Vitest's fake clock.
// A computer is known by the host of its relay address, as in fake-network.ts.

import { EventEmitter } from 'node:events';
import { onTestFinished, vi } from 'vitest';
import { createHub } from '../../electron/relay/hub.ts';
import { LIMITS, type Limits } from '../../electron/relay/limits.ts';
import { IN_MEMORY, openSqliteStore } from '../../electron/relay/store/sqlite.ts';
import { createSyncHub } from '../../electron/relay/sync/hub.ts';

export function installRelay({ durable = true, ...more }: Partial<Limits> & { durable?: boolean } = {}) {
  const limits = { ...LIMITS, ...more };
  const database = { ...openSqliteStore(IN_MEMORY), durable };
  const signal = createHub(limits, { stun: [], turn: [], turnSecret: null, turnTtl: 3_600 });
  const sync = createSyncHub({ database, quotas: {}, now: Date.now }, limits);
  const sockets = new Set<Socket>();
  const relay = {
    isUp: true,
    /** Hosts whose lines carry nothing, and are not closed either. */
    silent: new Set<string>(),
    onDeliver: (_host: string, _bytes: number): void => {},
    stop: (): void => {
      relay.isUp = false;
      for (const socket of sockets) socket.far.terminate();
    },
  };

  class Socket extends EventTarget {
    readonly host: string;
    readyState = 0;
    readonly far = Object.assign(new EventEmitter(), {
      OPEN: 1,
      readyState: 1,
      bufferedAmount: 0,
      pause: () => {},
      resume: () => {},
      ping: () => this.carry(() => this.far.emit('pong')),
      send: (data: string | Uint8Array) =>
        this.carry(() => {
          relay.onDeliver(this.host, data.length);
          this.tell('message', typeof data === 'string' ? data : new Uint8Array(data).buffer);
        }),
      close: () => this.far.terminate(),
      terminate: () => {
        if (!sockets.delete(this)) return;
        this.far.readyState = 3;
        queueMicrotask(() => this.far.emit('close'));
        this.carry(() => this.tell('close'));
      },
    });

    constructor(url: string) {
      super();
      this.host = new URL(url).hostname;
      this.carry(() => {
        if (!relay.isUp) return this.tell('close');
        sockets.add(this);
        this.readyState = 1;
        if (url.endsWith('/sync')) return sync.add(this.far as never, 'client');
        signal.add(this.far as never, this.host);
        this.far.send(JSON.stringify({ type: 'ice', servers: [{ urls: `stun:${this.host}` }] }));
        this.tell('open');
      });
    }

    carry(arrive: () => void): void {
      if (!relay.silent.has(this.host)) setImmediate(arrive);
    }

    tell(type: string, data?: unknown): void {
      const event = Object.assign(new Event(type), { data });
      this.dispatchEvent(event);
      Object(this)[`on${type}`]?.(event);
    }

    send(data: string | Uint8Array): void {
      this.carry(() => this.far.emit('message', Buffer.from(data), typeof data !== 'string'));
    }

    close(): void {
      this.readyState = 3;
      this.carry(this.far.terminate);
    }
  }

  vi.stubGlobal('WebSocket', Socket);
  onTestFinished(async () => {
    signal.close();
    sync.close();
    await database.close();
  });
  return relay;
}
