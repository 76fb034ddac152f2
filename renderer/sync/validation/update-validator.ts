// Update validation: every change from outside is checked here and only then given to Yjs. What builds on
// something that has not come yet waits here and not in Yjs, which would merge it anew with every further change (2,000
// such changes cost 10 s), and would send it on with everything.

import * as Y from 'yjs';
import { clockOf, watchGaps } from '../../../shared/crdt/internals.ts';
import type { BanList } from './ban-list.ts';
import { isTooDeep } from './nesting.ts';
import type { PeerChange } from './peer-change.ts';
import { bringsNews, isReady, readUpdate, type UpdateFacts } from './read-update.ts';

const MB = 1024 * 1024;
/** Of one change, unless it answers our asking for all. */
export const MAX_UPDATE = 4 * MB;
export const MAX_DOCUMENT = 32 * MB;
const MAX_WAITING = MB;
/** So much may come before the whole document is measured, which costs as much as sending it. */
const UNMEASURED = MB;

export interface Delivery {
  readonly change: PeerChange;
  readonly update: Uint8Array;
  /** The answer to our asking for everything. */
  readonly asked: boolean;
  /** It is in the document, or was before. */
  readonly done: () => void;
}

export interface UpdateValidator {
  take(delivery: Delivery): void;
  /** Milliseconds for which something has waited for what it builds on; `null`: nothing waits. */
  waitingFor(change: PeerChange): number | null;
  /** Gives up what waits of it. */
  forget(change: PeerChange): void;
  /** Changes that were there already. */
  readonly suppressed: number;
}

interface UpdateValidatorOptions {
  readonly doc: Y.Doc;
  readonly banList: Pick<BanList, 'refuse' | 'strike'>;
  readonly now: () => number;
  /** Just before a change gets into the document. */
  readonly onChange: (change: PeerChange) => void;
}

interface Waiting extends Delivery {
  readonly facts: UpdateFacts;
  readonly since: number;
}

export function createUpdateValidator(options: UpdateValidatorOptions): UpdateValidator {
  const { doc, banList, now, onChange } = options;
  let waiting: Waiting[] = [];
  let suppressed = 0;
  let measured: number | null = null;
  let since = 0;

  /**
   * What came since is counted in full, so that the document is measured again only near the limit. What is written here
   * is not counted: beside the limit it is little.
   */
  const hasRoomFor = (bytes: number) => {
    const most = since + bytes + (measured ?? 0);
    if (most <= (measured === null ? UNMEASURED : MAX_DOCUMENT)) return true;
    measured = Y.encodeStateAsUpdate(doc).byteLength;
    since = 0;
    return measured + bytes <= MAX_DOCUMENT;
  };

  const apply = ({ change, update, asked, done }: Delivery, facts: UpdateFacts) => {
    if (isTooDeep(doc, facts)) return banList.strike(change.from, 'bad update');
    if (!hasRoomFor(update.byteLength) && !hasRoomFor(newBytes(doc, update)))
      return banList.refuse('document full');
    onChange(change);
    const dropGaps = watchGaps(doc);
    let failed = false;
    try {
      doc.transact(() => {
        try {
          // Only what is new of it: Yjs (13.6) fails on words that go on from some that went with a deleted line.
          const news = isPartlyHere(doc, facts) ? Y.diffUpdate(update, Y.encodeStateVector(doc)) : update;
          Y.applyUpdate(doc, news, change);
        } catch (error) {
          // In here nothing runs but Yjs, with what they sent.
          if (!(error instanceof Error)) throw error;
          failed = true;
        }
      }, change);
    } catch (error) {
      // Whoever watches the document failed, which is not the sender's fault.
      queueMicrotask(() => {
        throw error;
      });
    }
    since += update.byteLength;
    // A copy that was read from a damaged disk answers with gaps, honestly. Otherwise everything was there to build on.
    if (!asked && dropGaps()) failed = true;
    if (failed) banList.strike(change.from, 'failing update');
    else done();
  };

  const applyWaiting = () => {
    for (;;) {
      const next = waiting.find(({ facts }) => isReady(doc, facts));
      if (waiting.length === 0) doc.off('update', retryWaiting);
      if (!next) return;
      waiting = waiting.filter((other) => other !== next);
      if (bringsNews(doc, next.facts)) apply(next, next.facts);
      else {
        suppressed += 1;
        next.done();
      }
    }
  };

  // A missing dependency may arrive over another transport, or from another window.
  const retryWaiting = (): void => queueMicrotask(applyWaiting);

  return {
    take: (delivery) => {
      const { change, update, asked, done } = delivery;
      if (update.byteLength > (asked ? MAX_DOCUMENT : MAX_UPDATE)) return banList.refuse('update too large');
      const facts = readUpdate(update);
      if (!facts) return banList.strike(change.from, 'bad update');
      // Changes in our own name are taken in too: whoever passes them on is not who forged them, and all others have them
      // by then. Yjs goes on under another number, and the documents stay one.
      if (!bringsNews(doc, facts)) {
        suppressed += 1;
        return done();
      }
      if (!asked && !isReady(doc, facts)) {
        const bytes = waiting.reduce((sum, { update }) => sum + update.byteLength, update.byteLength);
        if (bytes > MAX_WAITING) return banList.refuse('too many waiting');
        waiting.push({ ...delivery, facts, since: now() });
        doc.on('update', retryWaiting);
        return;
      }
      apply(delivery, facts);
      applyWaiting();
    },
    waitingFor: (change) => {
      const since = waiting.filter((item) => item.change === change).map((item) => item.since);
      return since.length > 0 ? now() - Math.min(...since) : null;
    },
    forget: (change) => {
      waiting = waiting.filter((item) => item.change !== change);
    },
    get suppressed() {
      return suppressed;
    },
  };
}

/** A snapshot repeats most of the document, and only the rest of it needs room. */
function newBytes(doc: Y.Doc, update: Uint8Array): number {
  try {
    return Y.diffUpdate(update, Y.encodeStateVector(doc)).byteLength;
  } catch {
    return update.byteLength;
  }
}

function isPartlyHere(doc: Y.Doc, { runs }: UpdateFacts): boolean {
  return runs.some(({ client, from }) => from < clockOf(doc, client));
}
