// The people of one random meeting, and how their changes travel.
import { expect } from 'vitest';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { Peer, startWith } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';
import type { Meeting } from './seeds.ts';

/** Odd and even seeds have opposite orders of client ids. */
export function gather(meeting: Meeting, lines: readonly string[], size: number) {
  const { seed, pick, log } = meeting;
  const start = startWith(lines, seed % 5 === 0 ? 1 : 2);
  let clients = 0;
  const newClient = () => 10_000 + (seed % 2 ? ++clients : --clients);
  const peers = Array.from({ length: size }, () => new Peer(start, newClient()).offline());
  // Viewers hear from anybody at any time, and so get combinations that no editor has.
  const viewers = Array.from({ length: 3 }, (_, i) => new Peer(start, 1 + i));
  const any = <T>(list: readonly T[]) => list[pick(list.length)] as T;
  const note = (peer: Peer, what: string) =>
    log.push(
      `${[...peers, ...viewers].indexOf(peer)} ${what}: ${[peer.marked.join('¶'), ...peer.offered].join(' | ')}`,
    );
  const deliver = (to: Peer, from: Peer, check = (_: Peer) => {}) => {
    if (to === from || !to.receive(from)) return false;
    meeting.merges += 1;
    note(to, `hears ${peers.indexOf(from)}`);
    check(to);
    return true;
  };
  const meet = (check?: (peer: Peer) => void) => {
    while (peers.map((to, i) => deliver(to, peers[(i + 1) % size] as Peer, check)).includes(true));
    const reloaded = new Peer(any(peers).saved, 9);
    for (const peer of peers) {
      expect(peer.content).toEqual(reloaded.content);
      expectShown(peer);
    }
    return reloaded;
  };
  const act = async (peer: Peer, name: string, run: () => unknown) => {
    asOneStep(peer.editor.state, run);
    note(peer, name);
    expectShown(peer);
    // The editor takes what happens within one task for one act.
    await Promise.resolve();
  };
  const gossip = (check: (peer: Peer) => void) => {
    for (const viewer of viewers) deliver(viewer, any(peers), check);
    while (pick(3) === 0) deliver(any(peers), any(peers), check);
  };
  return { start, peers, any, newClient, gossip, meet, act };
}
