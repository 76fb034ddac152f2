// Whether the open meeting may be changed here, now: it can change while it is open, when a newer app writes into it or
// when the first copy of a joined meeting arrives.

import type * as Y from 'yjs';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { metaOf } from '../../../shared/doc/schema.ts';
import { checkVersion, upgrade } from '../../../shared/doc/upgrade.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Room } from '../sync-types.ts';
import type { OwnVersions } from './versions.ts';

export type Access =
  | { readonly kind: 'edit' }
  /** Joined, and nothing came yet. */
  | { readonly kind: 'waiting' }
  | {
      readonly kind: 'read-only';
      readonly reason: 'newer-version' | 'damaged' | 'meeting-deleted' | Restriction;
    }
  /** Somebody wrote what cannot be worked with; `problem` is for people. It can be repaired. */
  | {
      readonly kind: 'read-only';
      readonly reason: 'spoilt';
      readonly problem: string;
      /** False: it came like this, and whoever had it whole has what repairs it. */
      readonly repairable: boolean;
    };

/** Why sharing does not let this device write. */
export type Restriction = 'view-only' | NonNullable<Room['ended']>;

export interface Spoilt {
  readonly words: string;
  /** This computer had it whole. */
  readonly known: boolean;
}

export interface WatchedAccess {
  readonly store: StoreApi<Access>;
  /** Looks anew, after something else than the version changed. */
  check(): void;
  dispose: Dispose;
}

export interface AccessOptions {
  /** A copy to look at: never to be edited. */
  readonly wholeCopy: boolean;
  /** It is under Deleted meetings, and whatever is written into it would be purged with it. */
  readonly isDeleted: () => boolean;
  /** What a meeting in a room lacks may still come. */
  readonly room: () => Room | null;
  /** What is wrong with the document; `null` while nothing is. */
  readonly spoilt: () => Spoilt | null;
}

/** Brings an older document up to date as soon as it may be edited. */
export function watchAccess(doc: Y.Doc, options: AccessOptions): WatchedAccess {
  const { wholeCopy, isDeleted, room, spoilt } = options;
  /** It was a meeting once: what is missing now is not still to come. */
  let was = false;
  const store = createStore<Access>(() => look());

  function look(): Access {
    if (wholeCopy) return DAMAGED;
    if (isDeleted()) return { kind: 'read-only', reason: 'meeting-deleted' };
    const version = checkVersion(doc);
    was ||= version !== 'empty' && version !== 'broken';
    const joined = room();
    const restriction = joined?.ended ?? (joined?.invite.writeKey && 'view-only');
    const found = spoilt();
    if (found) {
      const repairable = !restriction && (found.known || !joined);
      return { kind: 'read-only', reason: 'spoilt', problem: found.words, repairable };
    }
    switch (version) {
      case 'newer':
        return { kind: 'read-only', reason: 'newer-version' };
      case 'empty':
      case 'broken':
        // Parts of a first copy may come before the one that names its version.
        return joined && !was ? { kind: 'waiting' } : DAMAGED;
      default:
        return restriction ? { kind: 'read-only', reason: restriction } : { kind: 'edit' };
    }
  }

  function check(): void {
    const [before, next] = [store.getState(), look()];
    if (next.kind === 'edit' && checkVersion(doc) === 'older') upgrade(doc);
    if (JSON.stringify(before) !== JSON.stringify(next)) store.setState(next, true);
  }

  check();
  const meta = metaOf(doc);
  meta.observe(check);
  return { store, check, dispose: () => meta.unobserve(check) };
}

const DAMAGED: Access = { kind: 'read-only', reason: 'damaged' };

/** This Quorum cannot edit it any more from then on: the last state that it can is kept. Once, whatever goes on. */
export function keepBeforeNewer(access: StoreApi<Access>, versions: OwnVersions): Dispose {
  const off = access.subscribe((next, before) => {
    if (before.kind !== 'edit' || next.kind !== 'read-only' || next.reason !== 'newer-version') return;
    off();
    versions.keepForRepair(t('app.repair.newerVersion')).then((good) => good?.destroy(), console.error);
  });
  return off;
}
