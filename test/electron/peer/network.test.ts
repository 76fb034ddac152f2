import { expect, test, vi } from 'vitest';
import type { Endpoint } from '../../../electron/peer/hyperdht.ts';
import { pingAny } from '../../../electron/peer/network.ts';

vi.mock('node:dns/promises', () => ({
  lookup: async (name: string) =>
    name === 'silent.test' ? new Promise(() => {}) : { address: name.replace('node.test', '127.0.0.1') },
}));

const ping = async (from: Endpoint) =>
  from.host === '127.0.0.1' ? { from, to: from } : Promise.reject(new Error('No answer'));

test.each([
  ['127.0.0.2@node.test', '127.0.0.1'],
  ['127.0.0.1@silent.test', '127.0.0.1'],
  ['127.0.0.2@silent.test', undefined],
])('a ping of the bootstrap node %s is answered by %s', async (host, answering) => {
  expect((await pingAny({ ping }, [{ host, port: 1 }], false))?.from.host).toBe(answering);
});
