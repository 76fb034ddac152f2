import type { Hello } from '../transport.ts';

/** The Yjs origin of what came over a link; one for each opening of a link. */
export class PeerChange {
  readonly from: Hello;

  constructor(from: Hello) {
    this.from = from;
  }
}

/** The Yjs origin of what came from a relay's log. */
export class RelayChange extends PeerChange {}
