// How soon the relay answers after junk, and how soon it ends with a client that does not answer.
import { once } from 'node:events';
import { join } from 'node:path';
import { type BenchResult, figure } from '../../../build/scripts/bench-figure.ts';
import { ROOT } from '../../../build/scripts/project.ts';
import { createRandom, sendJunk } from '../../electron/relay/junk.ts';
import { connectClient } from '../../electron/relay/relay-client.ts';
import { spawnRelay } from '../../electron/relay/relay-process.ts';

export async function benchUnderStress(): Promise<readonly BenchResult[]> {
  return [
    figure('answer to a client after another sent junk, slowest', await measureJunk(), 'ms', 2_000),
    figure('from SIGTERM to exit, with a stalled client', await measureShutdown(), 'ms', 3_000),
  ];
}

async function measureJunk(): Promise<number> {
  const relay = await spawnRelay(['--no-app'], join(ROOT, 'test/electron/relay/patient-relay.ts'));
  try {
    const address = `ws://127.0.0.1:${relay.port}/signal`;
    const good = await connectClient(address);
    const random = createRandom(4);
    let slowest = 0;
    for (let round = 0; round < 20; round += 1) {
      const { socket } = await connectClient(address);
      for (let piece = 0; piece < 500; piece += 1) sendJunk(socket, random);
      const began = performance.now();
      good.socket.ping();
      await once(good.socket, 'pong');
      slowest = Math.max(slowest, performance.now() - began);
      socket.terminate();
    }
    return slowest;
  } finally {
    await relay.stop();
  }
}

async function measureShutdown(): Promise<number> {
  const relay = await spawnRelay(['--no-app']);
  const { socket } = await connectClient(`ws://127.0.0.1:${relay.port}/signal`);
  socket.pause();
  const began = performance.now();
  await relay.stop();
  socket.terminate();
  return performance.now() - began;
}
