// A TCP proxy on loopback that behaves like one network link. Chromium's own throttling misses workers and service workers.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';

export interface LinkShape {
  /** Bits per second, shared by all connections. */
  readonly down: number;
  readonly up: number;
  readonly roundTripMs: number;
}

export interface Link {
  readonly port: number;
  /** Bytes that have reached the browser by this `Date.now()`, headers and WebSocket frames included. */
  receivedBy(time: number): number;
  close(): void;
}

/** Connections take turns in pieces of this many bytes. */
const PIECE = 4_096;

export async function openLink(targetPort: number, { down, up, roundTripMs }: LinkShape): Promise<Link> {
  const arrivals: { time: number; bytes: number }[] = [];
  const sockets: Socket[] = [];
  const wait = async (until: number): Promise<void> => {
    const left = until - Date.now();
    if (left > 0) await setTimeout(left);
  };

  const direction = (bitsPerSecond: number, onArrival?: (bytes: number) => void) => {
    let freeAt = 0;
    return async (from: Socket, to: Socket, connectedAt: number): Promise<void> => {
      let delivered = Promise.resolve();
      for await (const chunk of from.iterator({ destroyOnReturn: false })) {
        await wait(connectedAt);
        const readAt = Date.now();
        const size = Number.isFinite(bitsPerSecond) ? PIECE : chunk.length;
        for (let start = 0; start < chunk.length; start += size) {
          const piece: Buffer = chunk.subarray(start, start + size);
          freeAt = Math.max(freeAt, readAt) + (piece.length * 8_000) / bitsPerSecond;
          const arrivesAt = freeAt + roundTripMs / 2;
          delivered = delivered.then(async () => {
            await wait(arrivesAt);
            to.write(piece);
            onArrival?.(piece.length);
          });
          await wait(freeAt);
        }
      }
      await delivered;
      to.end();
    };
  };
  const download = direction(down, (bytes) => arrivals.push({ time: Date.now(), bytes }));
  const upload = direction(up);

  const server = createServer({ noDelay: true }, (browser) => {
    const target = connect({ host: '127.0.0.1', port: targetPort, noDelay: true });
    const drop = (): void => void [browser.destroy(), target.destroy()];
    sockets.push(browser.on('error', drop), target.on('error', drop));
    // TCP's handshake takes a round trip.
    upload(browser, target, Date.now() + roundTripMs).catch(drop);
    download(target, browser, 0).catch(drop);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    receivedBy: (time) => arrivals.reduce((sum, each) => sum + (each.time <= time ? each.bytes : 0), 0),
    close: () => {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
