// @vitest-environment happy-dom
// Three to five people edit and comment at random, with cuts, reloads and delivery through third parties. A merge is one delivery that
// brings a peer something new. QUORUM_MERGES sets how many; QUORUM_SEED the first meeting.
import { expect, test } from 'vitest';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { picker } from '../at-random/hands.ts';
import { COMMANDS, goAnywhere, placesOf } from './commands.ts';
import { type Edit, viewOf, violations } from './intent.ts';
import { closeAll, Peer, startWith } from './peer.ts';
import { expectShown, perform } from './perform.ts';
import { Review } from './review.ts';

const MERGES = Number(process.env.QUORUM_MERGES ?? 500);
const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const ROUNDS = 6;
const WEIGHTED = Object.entries(COMMANDS).flatMap((entry) =>
  Array.from({ length: entry[1].weight }, () => entry),
);

const nextChoice = ({ text }: Peer) =>
  findFindings(text).find(({ isConflict }) => isConflict)?.versions[0]?.choice;

async function play(seed: number): Promise<{ merges: number; fault: string }> {
  const pick = picker(seed);
  const any = <T>(list: readonly T[]) => list[pick(list.length)] as T;
  let [words, clients, merges] = [0, 0, 0];
  const word = () => `w${++words} `;
  const newClient = () => 1000 * (1 + pick(1000)) + ++clients;
  const item = seed % 2 === 0 ? '- ' : '1 ';
  const lines = ['', item, item, `  ${item}`, item, '@ ', '! ', ''].map(
    (sign) => sign + word() + word() + word(),
  );
  // Schema 1 has no motions.
  const start = seed % 3 === 0 ? startWith(lines, 1) : startWith([...lines, `M ${word()}${word()}`, word()]);
  const peers = Array.from({ length: 3 + pick(3) }, () => new Peer(start, newClient()));
  const review = new Review();
  const deliver = (to: Peer, from: Peer) => to !== from && to.receive(from) && ++merges > 0;

  for (let round = 0; round < ROUNDS; round += 1) {
    const parted = viewOf(any(peers).content);
    const log = [`start ${any(peers).outline.join('¶')}`];
    const edits: Edit[] = [];
    // An edit to disputed text decides for the version shown.
    const decided: string[] = [];
    for (let left = 2 + pick(8); left > 0; left -= 1) {
      const who = pick(peers.length);
      let peer = peers[who] as Peer;
      if (pick(15) === 0) {
        peer.close();
        peer = peers[who] = new Peer(peer.saved, newClient());
      }
      const [name, command] = any(WEIGHTED);
      if (placesOf(peer).length === 0) continue;
      const { offered } = peer;
      const isReview = pick(6) === 0;
      if (isReview) edits.push(...review.step(peer, word, pick));
      else edits.push(perform(goAnywhere(peer, pick), command, word, pick));
      if (peer.offered.length < offered.length) decided.push(...offered);
      log.push(`${who} ${isReview ? 'review' : name}: ${peer.outline.join('¶')}`);
      // The editor takes what happens within one task for one act.
      await Promise.resolve();
      while (pick(2) === 0) {
        const [to, from] = [any(peers), any(peers)];
        if (deliver(to, from)) log.push(`${peers.indexOf(to)} hears ${peers.indexOf(from)}`);
      }
    }
    // Around a ring, so that most changes arrive through others.
    while (peers.map((to, i) => deliver(to, peers[(i + 1) % peers.length] as Peer)).includes(true));
    const reloaded = new Peer(any(peers).saved, newClient());
    const found = violations(parted, edits, viewOf(reloaded.content), [...reloaded.offered, ...decided]);
    if (found.length > 0)
      return {
        merges,
        fault: [`Seed ${seed}: ${found.join('; ')}`, ...log, `end ${reloaded.outline.join('¶')}`].join('\n'),
      };
    for (const peer of peers) {
      expect(JSON.stringify(peer.content), `Seed ${seed}`).toBe(JSON.stringify(reloaded.content));
      expectShown(peer);
    }
    review.check(peers, reloaded);
    // The next round starts from a text without disputes.
    for (let choice = nextChoice(reloaded); choice; choice = nextChoice(reloaded))
      reloaded.doc.transact(choice.apply);
    for (const peer of peers) peer.receive(reloaded);
  }
  return { merges, fault: '' };
}

test('D68: merges keep what everyone meant', { timeout: 180_000 + MERGES * 100 }, async () => {
  const faults: string[] = [];
  let [merges, seed] = [0, FIRST];
  for (; merges < MERGES; seed += 1) {
    const played = await play(seed).catch((error) => ({
      merges: 1,
      fault: `Seed ${seed}: ${error.stack.slice(0, 600)}`,
    }));
    closeAll();
    merges += played.merges;
    if (played.fault) faults.push(played.fault);
    // Pending timers would keep every closed editor alive.
    await new Promise((resolve) => setTimeout(resolve));
  }
  console.log(`${merges} merges in ${seed - FIRST} meetings, ${faults.length} with a violation`);
  expect(
    faults
      .sort((a, b) => a.length - b.length)
      .slice(0, 8)
      .join('\n\n'),
  ).toBe('');
});
