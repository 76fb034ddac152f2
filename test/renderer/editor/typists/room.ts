// People who type at once, on a simulated clock and network. Each update travels by itself, as it does in a meeting.
import { expect, onTestFinished, vi } from 'vitest';
import * as Y from 'yjs';
import { setOffline } from '../../../../shared/text/crdt/write/context.ts';
import { Peer, type Start, startWith } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';

// The editors share one page here, but nobody loses the focus when another presses a key.
window.addEventListener('blur', (event) => event.stopPropagation(), true);

export class Typist extends Peer {
  /** Plain Yjs, which travels with the edits: what was typed and deleted, as far as this typist has heard. */
  readonly witness = new Y.Doc();
  /** Milliseconds to the server, and again from it. */
  lag = 0;
  /** The link is down until then. */
  backAt = 0;
  isAway = false;
  /** Deliveries that wait, in order, while the typist is away. */
  readonly held: (() => void)[] = [];

  constructor(start: Start, client: number) {
    super(start, client);
    this.witness.clientID = client;
  }

  get shown() {
    const { doc } = this.editor.state;
    return doc.textBetween(0, doc.content.size, '\n');
  }
}

/** Yields the milliseconds to wait before it goes on. */
export type Script = Iterator<number>;

export class Room {
  readonly typists: Typist[];
  now = 0;
  readonly #events: { at: number; run: () => void }[] = [];
  readonly #arrivals = new Map<string, number>();

  constructor(lines: readonly string[], clients: readonly number[], schema: 1 | 2 = 2) {
    const start = startWith(lines, schema);
    this.typists = clients.map((client) => new Typist(start, client));
    vi.stubGlobal('performance', { now: () => this.now });
    onTestFinished(() => void vi.unstubAllGlobals());
  }

  /** With `isNoticed`, the app knows that it is offline. */
  drop(typist: Typist, duration: number, isNoticed: boolean) {
    typist.backAt = Math.max(typist.backAt, this.now + duration);
    setOffline(typist.doc, isNoticed);
    this.#schedule(typist.backAt, () => setOffline(typist.doc, false));
  }

  /** As under Work offline. The result switches that off again, and what was typed then travels as one update. */
  leave(typist: Typist) {
    setOffline(typist.doc, true);
    typist.isAway = true;
    return () => {
      setOffline(typist.doc, false);
      typist.isAway = false;
      this.#schedule(this.now, () => this.#deliver(typist));
    };
  }

  /** Runs until everything is delivered, and checks that all then read the same, also after a reload. */
  async play(scriptOf: (typist: Typist, i: number) => Script, onDelivery = (_: Typist) => {}) {
    for (const [i, typist] of this.typists.entries()) {
      const script = scriptOf(typist, i);
      const updates: ['doc' | 'witness', Uint8Array][] = [];
      const step = () => {
        const stops = (['doc', 'witness'] as const).map((name) => {
          const note = typist[name].on('update', (update) => updates.push([name, update]));
          return () => typist[name].off('update', note);
        });
        const { done, value } = script.next();
        for (const stop of stops) stop();
        if (!done) this.#schedule(this.now + value, step);
        if (updates.length === 0 || typist.isAway) return;
        const sent = updates.splice(0);
        this.#broadcast(typist, (to) => {
          Y.transact(
            to.doc,
            () => sent.map(([name, update]) => Y.applyUpdate(to[name], update)),
            'network',
            false,
          );
          onDelivery(to);
        });
      };
      this.#schedule(this.now, step);
    }
    for (let event = this.#events.shift(); event; event = this.#events.shift()) {
      this.now = event.at;
      event.run();
      // The editor takes what happens within one task for one act.
      await Promise.resolve();
    }
    const reloaded = new Peer((this.typists[0] as Typist).saved, 9);
    for (const typist of this.typists) {
      expect(typist.content).toEqual(reloaded.content);
      expectShown(typist);
    }
    return reloaded;
  }

  #broadcast(from: Typist, deliver: (to: Typist) => void) {
    this.#travel(from, 'up', () => {
      for (const to of this.typists)
        if (to !== from)
          this.#travel(to, 'down', () => {
            to.held.push(() => deliver(to));
            this.#deliver(to);
          });
    });
  }

  #deliver(to: Typist) {
    if (!to.isAway) for (const deliver of to.held.splice(0)) deliver();
  }

  #travel({ doc, lag, backAt }: Typist, way: string, arrive: () => void) {
    const link = way + doc.clientID;
    const at = Math.max(this.#arrivals.get(link) ?? 0, Math.max(this.now, backAt) + lag);
    this.#arrivals.set(link, at);
    this.#schedule(at, arrive);
  }

  #schedule(at: number, run: () => void) {
    this.#events.splice(this.#events.findLastIndex((event) => event.at <= at) + 1, 0, { at, run });
  }
}
