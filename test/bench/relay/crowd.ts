// Headless clients in one meeting, each with its own socket and Y.Doc, all in this process. No presence is sent.
import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { HocuspocusProvider, HocuspocusProviderWebsocket } from '@hocuspocus/provider';
import { WebSocket } from 'ws';
import * as Y from 'yjs';
import { decrypt } from '../../../renderer/sync/relay/cipher.ts';
import { relayKeysOf } from '../../../renderer/sync/relay/keys.ts';
import { PAYLOAD } from '../../../renderer/sync/relay/payloads.ts';
import { readRecord, writeRecord } from '../../../renderer/sync/relay/records.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { decode } from '../../../shared/relay/codec.ts';
import type { SignedRecord } from '../../../shared/relay/protocol.ts';
import { until } from '../../net/app/until.ts';
import { connectTo } from '../../relay/support/members.ts';

export type Connect = (doc: Y.Doc) => Promise<Dispose>;

const TYPISTS = 5;
const KEY_MS = 200;

/** With the app's own encryption and signatures. `verifies`: each receiver checks the signature again, as the app does. */
export function viaRelay(port: number, verifies: boolean): Connect {
  const keys = relayKeysOf({ secret: randomBytes(32) });
  const receive = async (doc: Y.Doc, record: SignedRecord): Promise<void> => {
    const entry = verifies
      ? await readRecord(keys, record)
      : decode(PAYLOAD, decrypt(keys.contentKey, 'record', record.body) ?? new Uint8Array());
    if (entry?.type === 'update') Y.applyUpdate(doc, entry.update, 'remote');
  };
  return (doc) =>
    new Promise((resolve) => {
      const client = connectTo(port);
      const subscription = client.subscribe({
        ...keys,
        cursor: null,
        onRecords(records) {
          for (const record of records) void receive(doc, record);
        },
        onLive: () => resolve(client.close),
      });
      doc.on('update', (update, origin) => {
        if (origin !== 'remote') void subscription.append(writeRecord(keys, { type: 'update', update }));
      });
    });
}

export function viaHocuspocus(port: number): Connect {
  return (document) =>
    new Promise((resolve) => {
      const websocketProvider = new HocuspocusProviderWebsocket({
        url: `ws://127.0.0.1:${port}`,
        WebSocketPolyfill: WebSocket,
      });
      const close = (): void => {
        provider.destroy();
        websocketProvider.destroy();
      };
      const provider = new HocuspocusProvider({
        websocketProvider,
        name: 'meeting',
        document,
        awareness: null,
        onSynced: () => resolve(close),
      });
      provider.attach();
    });
}

/** Milliseconds from each key to each other client's document. The first fifth is warm-up. Throws if a key goes missing. */
export async function measureCrowd(connect: Connect, size: number, keysEach: number): Promise<number[]> {
  const docs = Array.from({ length: size }, () => new Y.Doc());
  const closers = await Promise.all(docs.map(connect));
  const times: number[] = [];
  const type = async (own: Y.Doc, typist: number): Promise<void> => {
    const typedAt: number[] = [];
    for (const text of docs.filter((doc) => doc !== own).map((doc) => doc.getText(String(typist)))) {
      let seen = 0;
      text.observe(() => {
        for (const at of typedAt.slice(seen, text.length)) times.push(performance.now() - at);
        seen = text.length;
      });
    }
    const start = performance.now() + (typist * KEY_MS) / TYPISTS;
    for (let key = 0; key < keysEach; key += 1) {
      await delay(Math.max(0, start + key * KEY_MS - performance.now()));
      typedAt.push(performance.now());
      own.getText(String(typist)).insert(key, 'x');
    }
  };
  try {
    await Promise.all(docs.slice(0, TYPISTS).map(type));
    await until(
      'every key has arrived',
      30_000,
      async () => times.length === TYPISTS * keysEach * (size - 1),
    );
    return times.slice(times.length / 5);
  } finally {
    for (const close of closers) close();
  }
}
