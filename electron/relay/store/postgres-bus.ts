// Messages between relays over LISTEN/NOTIFY. A payload holds under 8,000 bytes, so longer messages are split;
// PostgreSQL delivers one transaction's notifications together and in order.

import { setTimeout as delay } from 'node:timers/promises';
import pg from 'pg';
import { type Bus, randomId } from './database.ts';

const PART_LENGTH = 7_800;
const CHECK_MS = 1_000;
const QUERY_TIMEOUT_MS = 10_000;
const MAX_QUEUED = 2_000;
const PROBE_TIMEOUT_MS = 3_000;

class ListenError extends Error {}

export interface PostgresBus extends Bus {
  /** As part of the transaction that is open on `client`. */
  sendOn(client: pg.ClientBase, messages: readonly Uint8Array[]): Promise<void>;
  close(): Promise<void>;
}

export async function openPostgresBus(config: pg.ClientConfig): Promise<PostgresBus> {
  const node = randomId();
  const listeners: { onMessage(message: Uint8Array): void; onLost(): void }[] = [];
  const queue: Uint8Array[] = [];
  let current: pg.Client | null = null;
  let busy: Promise<void> | null = null;
  let closed = false;

  const sendOn: PostgresBus['sendOn'] = async (client, messages) => {
    const payloads: string[] = [];
    for (const message of messages) {
      const text = Buffer.from(message).toString('base64');
      for (let start = 0; start < text.length; start += PART_LENGTH) {
        const end = start + PART_LENGTH;
        // Numbered, because PostgreSQL drops identical payloads within a transaction.
        payloads.push(
          `${node} ${payloads.length} ${end < text.length ? 'more' : 'last'} ${text.slice(start, end)}`,
        );
      }
    }
    await client.query("SELECT pg_notify('quorum_relay', payload) FROM unnest($1::text[]) AS payload", [
      payloads,
    ]);
  };

  const lose = (client: pg.Client): void => {
    void client.end();
    if (current !== client) return;
    current = null;
    queue.length = 0;
    console.error('Lost the connection to PostgreSQL. Reconnecting.');
    for (const listener of listeners) listener.onLost();
  };

  const connect = async (): Promise<void> => {
    const client = new pg.Client({ ...config, query_timeout: QUERY_TIMEOUT_MS });
    const parts: string[] = [];
    client.on('error', () => lose(client));
    const receive = ({ payload = '' }: pg.Notification): void => {
      const [sender, , position, part = ''] = payload.split(' ');
      if (sender === node) return;
      parts.push(part);
      if (position === 'more') return;
      const message = Buffer.from(parts.splice(0).join(''), 'base64');
      for (const listener of listeners) listener.onMessage(message);
    };
    try {
      await client.connect();
      await probeListen(client, config);
      await client.on('notification', receive).query('LISTEN quorum_relay');
      current = client;
    } catch (error) {
      lose(client);
      throw error;
    }
  };

  /** Reconnects, or sends what is queued. With nothing queued the query is a health check. */
  const step = (): void => {
    if (busy !== null || closed) return;
    const client = current;
    const work = client
      ? sendOn(client, queue.splice(0))
      : connect().then(() => console.error('Reconnected to PostgreSQL.'));
    busy = work
      .catch((error: unknown) => {
        if (client) lose(client);
        else if (error instanceof ListenError) console.error(`Cannot reconnect: ${error.message}`);
      })
      .then(() => {
        busy = null;
        if (queue.length > 0) step();
      });
  };

  await connect();
  const timer = setInterval(step, CHECK_MS);
  return {
    get connected() {
      return current !== null;
    },
    sendOn,
    publish(message) {
      if (current === null || queue.length >= MAX_QUEUED) return;
      queue.push(message);
      step();
    },
    listen: (onMessage, onLost) => void listeners.push({ onMessage, onLost }),
    async close() {
      closed = true;
      clearInterval(timer);
      await busy;
      const client = current;
      current = null;
      await client?.end();
    },
  };
}

/** A pooler in transaction mode accepts LISTEN and then drops what arrives, so relays would miss each other's writes. */
async function probeListen(listener: pg.Client, config: pg.ClientConfig): Promise<void> {
  const channel = pg.escapeIdentifier(`quorum_probe_${randomId()}`);
  const heard = new Promise<boolean>((resolve) => listener.once('notification', () => resolve(true)));
  await listener.query(`LISTEN ${channel}`);
  const sender = new pg.Client({ ...config, query_timeout: QUERY_TIMEOUT_MS }).on('error', () => {});
  try {
    await sender.connect();
    await sender.query(`NOTIFY ${channel}`);
  } finally {
    await sender.end();
  }
  if (await Promise.race([heard, delay(PROBE_TIMEOUT_MS, false, { ref: false })])) return;
  throw new ListenError(
    'LISTEN receives nothing. Connect to PostgreSQL directly, or through a pooler in session mode (PgBouncer: pool_mode = session).',
  );
}
