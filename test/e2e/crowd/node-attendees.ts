// A process with many attendees of one meeting, without direct links. call.ts sends it the names of its commands.

import { setMaxListeners } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { followPeople } from '../../../renderer/session/meeting/people/follow-people.ts';
import { appendBlocks } from '../../../shared/doc/commands/append-action.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { decodeInvite } from '../../../shared/invite/find-invite.ts';
import { type Attendee, startAttendee } from '../../support/attendee.ts';

Object.assign(globalThis, { window: new EventTarget(), document: new EventTarget() });
setMaxListeners(0, window, document);
const all: Attendee[] = [];
const WITHIN_MS = 10_000;
const [share = 0, shares = 1] = process.argv.slice(2).map(Number);
let joined = 0;

const commands = {
  /** Each with a clock that is wrong in its own way. */
  join: async (link: string, count: number, item: string) => {
    const invite = decodeInvite(link);
    if (!invite.ok) throw new Error(invite.error.code);
    const numbers = Array.from({ length: count }, (_, at) => joined + at).filter(
      (at) => at % shares === share,
    );
    joined += count;
    const guests = await Promise.all(numbers.map((at) => startAttendee(`Listener${at}`, (at + 1) * 1_000)));
    const join = async (guest: (typeof guests)[number], at: number) => {
      await delay((at * WITHIN_MS) / guests.length);
      const open = await guest.join(invite.value);
      open.sync.setPlace({ view: 'run', item: item as ItemId });
      followPeople(open.services, open, () => {});
      all.push(open);
    };
    await Promise.all(guests.map(join));
  },
  write: async (item: string, half: 0 | 1) => {
    for (const { doc, name } of all.filter((_, at) => at % 2 === half))
      appendBlocks(doc, item as ItemId, [
        { type: 'paragraph', content: [{ type: 'text', text: `${name} wrote` }] },
      ]);
  },
  status: async () =>
    all.map(({ sync }) => ({
      ...sync.status.getState(),
      clockErrorMs: Math.abs(sync.clock.now() - Date.now()),
    })),
  /** The different meetings that they hold, as JSON. */
  copies: async () => [...new Set(all.map(({ doc }) => JSON.stringify(readRecord(doc))))],
};
export type Commands = typeof commands;

process.on('message', async ([name, ...values]: [keyof Commands]) =>
  process.send?.([await Reflect.apply(commands[name], null, values)]),
);
process.on('disconnect', () => process.exit());
