// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { type Pick, picker } from '../at-random/hands.ts';
import { closeAll, Peer, startWith, sync } from './peer.ts';

/** Types, deletes or presses Enter anywhere, also inside words and across lines. */
function editAnywhere(peer: Peer, pick: Pick) {
  const { doc } = peer.editor.state;
  const places = Array.from({ length: doc.content.size }, (_, pos) => pos).filter(
    (pos) => doc.resolve(pos).parent.isTextblock,
  );
  const at = pick(places.length);
  peer.selectRange(places[at] ?? 1, places[at + pick(2) * pick(8)]);
  if (pick(2) === 0) peer.type(['x', 'yz ', ' word'][pick(3)] ?? '');
  else peer.press(['Backspace', 'Backspace', 'Delete', 'Enter'][pick(4)] ?? '');
}

function play(run: (peers: Peer[], pick: Pick, seed: string) => void) {
  for (let seed = 1; seed <= Number(process.env.QUORUM_MEETINGS ?? 20); seed += 1) {
    const start = startWith(['pay 40000 on Monday', 'the roof leaks'], seed % 2 ? 1 : 2);
    run(
      [1, 2, 3].map((client) => new Peer(start, client)),
      picker(seed),
      `Seed ${seed}`,
    );
    closeAll();
  }
}

test('D69: people who see each other’s edits never get a conflict', () => {
  play((peers, pick, seed) => {
    for (let i = 0; i < 25; i += 1) {
      const peer = peers[pick(3)] as Peer;
      editAnywhere(peer, pick);
      sync(...peers);
      expect(findFindings(peer.text), `${seed}, edit ${i}`).toEqual([]);
    }
  });
});

test('D69: all peers find the same conflicts, and any choices resolve them', () => {
  let conflicts = 0;
  play((peers, pick, seed) => {
    for (let i = 0; i < 9; i += 1) editAnywhere(peers[pick(3)] as Peer, pick);
    sync(...peers);
    const { text, doc } = peers[pick(3)] as Peer;
    const found = findFindings(text);
    for (const peer of peers)
      expect(JSON.stringify(findFindings(peer.text)), seed).toBe(JSON.stringify(found));
    conflicts += found.length;
    // A line that comes back may hold a conflict of its own.
    for (let clicks = 2 * found.length; clicks > 0; clicks -= 1) {
      const { versions = [], choices = [] } = findFindings(text)[0] ?? {};
      const all = [...versions.map(({ choice }) => choice), ...choices];
      doc.transact(() => all[pick(all.length)]?.apply());
    }
    expect(findFindings(text), seed).toEqual([]);
  });
  expect(conflicts).toBeGreaterThan(5);
});
