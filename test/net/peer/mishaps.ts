// What can happen to a computer that shares over the internet, apart from a plain cut. Each resolves when it is over.
import { passTime } from '../app/until.ts';
import type { Lab } from '../lab/lab.ts';
import type { Side } from './pair.ts';

export type Mishap = (lab: Lab, side: Side) => Promise<unknown>;

const forgetMappings: Mishap = (lab, { computer }) => lab.router.set({ nats: { [computer.number]: 'cone' } });

export const MISHAPS: Readonly<Record<string, Mishap>> = {
  'a router that forgets its mappings': forgetMappings,
  'a new address': (_, { computer }) => computer.move(),
  'a restart of the tunnel': (_, side) => side.restart(),
  'a start while offline': async (_, { computer, restart }) => {
    await computer.setAdapter('down');
    await restart();
    await passTime(20_000);
    await computer.setAdapter('up');
  },
  sleep: async (lab, side) => {
    side.computer.signal('SIGSTOP');
    await forgetMappings(lab, side);
    await passTime(35_000);
    side.computer.signal('SIGCONT');
  },
};
