// @vitest-environment happy-dom
// Hidden letters of an earlier edit stand in front of a word. Its replacement still goes where a colleague takes the word.
import { describe, expect, test } from 'vitest';
import { Peer, startWith, sync } from '../merge/peer.ts';

const keys = (key) => Array(4).fill(key);
const EARLIER = {
  'was replaced': ['Pay 4000 euros', (peer) => peer.select('4000').type('5000')],
  'had a word deleted before it': [
    'Pay about 5000 euros',
    (peer) => peer.select('about ').press('Backspace'),
  ],
  'had a word erased by Backspace before it': [
    'Pay not 5000 euros',
    (peer) => peer.after('not ').press(...keys('Backspace')),
  ],
};
const CORRECTIONS = {
  selecting: (peer) => peer.select('5000'),
  Backspace: (peer) => peer.after('5000').press(...keys('Backspace')),
  Delete: (peer) => peer.before('5000').press(...keys('Delete')),
};
const MOVES = [
  [
    (peer) => peer.select('5000 euros').clip('cut').after('Total: ').clip('paste'),
    ['Pay ', 'Total: 6000 euros'],
  ],
  [(peer) => peer.before('5000').press('Enter'), ['Pay ', '6000 euros', 'Total: ']],
];

describe.each(Object.entries(EARLIER))('a figure that %s', (_, [line, edit]) => {
  test.each(Object.entries(CORRECTIONS))('is corrected by %s while another moves it', async (_, remove) => {
    for (const [move, result] of MOVES) {
      for (const [first, client] of [
        [0, 1],
        [0, 3],
        [1, 1],
        [1, 3],
      ]) {
        const start = startWith([line, 'Total: ']);
        const peers = [client, 2].map((id) => new Peer(start, id).offline());
        edit(peers[first]);
        sync(...peers);
        await Promise.resolve();
        remove(peers[0]).type('6000');
        move(peers[1]);
        sync(...peers);
        for (const peer of peers) expect(peer.marked, `first by ${first}, client ${client}`).toEqual(result);
      }
    }
  });
});
