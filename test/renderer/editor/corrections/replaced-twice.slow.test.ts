// @vitest-environment happy-dom
// Hidden letters of an earlier edit stand in front of a word. Its replacement still goes where a colleague takes the word.
import { describe, expect, test } from 'vitest';
import { Peer, startWith, sync } from '../merge/peer.ts';

type Act = (peer: Peer) => Peer;

const keys = (key: string) => Array(4).fill(key);
const EARLIER: [name: string, line: string, Act][] = [
  ['was replaced', 'Pay 4000 euros', (peer) => peer.select('4000').type('5000')],
  [
    'had a word deleted before it',
    'Pay about 5000 euros',
    (peer) => peer.select('about ').press('Backspace'),
  ],
  [
    'had a word erased before it',
    'Pay not 5000 euros',
    (peer) => peer.after('not ').press(...keys('Backspace')),
  ],
];
const CORRECTIONS: [name: string, Act][] = [
  ['selecting', (peer) => peer.select('5000')],
  ['Backspace', (peer) => peer.after('5000').press(...keys('Backspace'))],
  ['Delete', (peer) => peer.before('5000').press(...keys('Delete'))],
];
const MOVES: [Act, result: string[]][] = [
  [
    (peer) => peer.select('5000 euros').clip('cut').after('Total: ').clip('paste'),
    ['Pay ', 'Total: 6000 euros'],
  ],
  [(peer) => peer.before('5000').press('Enter'), ['Pay ', '6000 euros', 'Total: ']],
];
/** Whether the earlier edit was the corrector's, and their client id, which breaks ties with the mover's 2. */
const PEOPLE = [true, false].flatMap((isOwn) => [1, 3].map((client) => ({ isOwn, client })));

describe.each(EARLIER)('a figure that %s', (_, line, edit) => {
  test.each(CORRECTIONS)('is corrected by %s while another moves it', async (_, remove) => {
    for (const [move, result] of MOVES) {
      for (const { isOwn, client } of PEOPLE) {
        const start = startWith([line, 'Total: ']);
        const [corrector, mover] = [new Peer(start, client).offline(), new Peer(start, 2).offline()];
        edit(isOwn ? corrector : mover);
        sync(corrector, mover);
        await Promise.resolve();
        remove(corrector).type('6000');
        move(mover);
        sync(corrector, mover);
        expect([corrector.marked, mover.marked], `own: ${isOwn}, client ${client}`).toEqual([result, result]);
      }
    }
  });
});
