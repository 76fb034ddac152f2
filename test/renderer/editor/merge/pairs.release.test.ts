// @vitest-environment happy-dom
// Every pair of editing commands, made apart on the same line and on neighbouring lines, with either person winning ties.
import { expect, test } from 'vitest';
import { picker } from '../at-random/hands.ts';
import { COMMANDS } from './commands.ts';
import { viewOf, violations } from './intent.ts';
import { Peer, startWith } from './peer.ts';
import { perform } from './perform.ts';

const TEXTS = [
  ['bullets', 2, ['- w1 w2 ', '- w3 w4 w5 ', '- w6 w7 w8 ', '- w9 ']],
  ['an action and a paragraph', 2, ['w1 w2 ', '@ w3 w4 w5 ', 'w6 w7 w8 ', 'w9 ']],
  ['lines of schema 1', 1, ['- w1 w2 ', '- w3 w4 w5 ', '@ w6 w7 w8 ', 'w9 ']],
] as const;

test.each(TEXTS)('D68: every pair of commands in %s', { timeout: 180_000 }, (_, schema, lines) => {
  const start = startWith(lines, schema);
  const parted = viewOf(new Peer(start, 9).content);
  const editsOf = (client: number) =>
    ['w4', 'w7'].flatMap((at) =>
      Object.entries(COMMANDS).map(([name, command]) => {
        const peer = new Peer(start, client).before(at);
        const edit = perform(peer, command, () => `w${client}00 `, picker(client));
        peer.close();
        return { name: `${name} at ${at}`, peer, saved: peer.saved, edit };
      }),
    );
  const [ours, theirs] = [editsOf(1), editsOf(2)];
  const faults = ours.flatMap((a) =>
    theirs.flatMap((b) => {
      const merged = new Peer(a.saved, 3);
      merged.receive(b.peer);
      const found = violations(parted, [a.edit, b.edit], viewOf(merged.content), merged.offered);
      // What both did alike is done once. New blocks are each person's own.
      const isAlike =
        a.name === b.name &&
        !/^(?:table|divider|lineBreak)/.test(a.name) &&
        `${a.peer.outline}` === `${b.peer.outline}`;
      if (isAlike && `${merged.outline}` !== `${a.peer.outline}`) found.push('done twice');
      return found.length > 0 ? `${a.name} + ${b.name}: ${found} in ${merged.outline.join('¶')}` : [];
    }),
  );
  expect(faults.slice(0, 20).join('\n')).toBe('');
});
