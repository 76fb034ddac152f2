// What this computer knows of the bytes of a meeting's attachments: which are here, which come, and which are missing and
// why. The document only names them, by the SHA-256 of what is in them (lowercase hex). Small ones come by themselves.

import { equalityDeep } from 'lib0/function';
import type * as Y from 'yjs';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { debounce, throttle } from '../../../../shared/base/debounce.ts';
import { createDisposer, type Dispose } from '../../../../shared/base/disposer.ts';
import { withListedFiles } from '../../../../shared/doc/pasted-files.ts';
import { isSha256, MAX_MEETING_FILES } from '../../../../shared/domain/files/file-pieces.ts';
import type { Attachment, Meeting } from '../../../../shared/domain/meeting.ts';
import { keptFiles } from '../../../../shared/domain/versions/frozen.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { KeptFiles } from '../../../storage/files/kept-files.ts';
import type { MeetingShelf } from '../../../storage/files/meeting-files.ts';
import type { Exchange, ExchangeOptions } from '../../../sync/blobs/exchange-types.ts';
import type { MemoryKeeper } from '../rooms/memory-keeper.ts';
import { type RoomMemory, withCopies } from '../rooms/room-memory.ts';
import { troubleWords } from './file-trouble.ts';

/** What this computer knows of the bytes of one attachment. */
export interface FileState {
  readonly here: boolean;
  /**
   * How many other devices have it, at least. Absent devices count only where no connected one has it, and then as one: a
   * restored device returns under a new id. 0 with `here` is "only on this computer".
   */
  readonly copies: number;
  /** Bytes that have come, while it is being fetched; `null` otherwise, also while it waits for somebody who has it. */
  readonly fetched: number | null;
  /** Why it does not come, for the user; '' where nothing is wrong. What is wanted comes once that has changed. */
  readonly problem: string;
  /** This device had the only known copy, and has lost it. */
  readonly isLost?: true;
}

export interface MeetingFiles {
  /** By sha256, of all attachments of the meeting that have bytes somewhere. */
  readonly states: StoreApi<ReadonlyMap<string, FileState>>;
  /** Asks the others for it, and goes on through drops and restarts. Small files are asked for without it. */
  fetch(sha256: string): void;
  cancel(sha256: string): void;
  /** `null` when it is not here, or damaged. With `wait`, a file that a connected device has is fetched first, until that aborts. */
  read(sha256: string, wait?: AbortSignal): Promise<Blob | null>;
}

export interface FollowedFiles {
  readonly files: MeetingFiles;
  /** Exchanges files with the others of a room, until it is disposed. */
  connect(start: (parts: Pick<ExchangeOptions, 'shelf' | 'room' | 'onChange'>) => Exchange): Dispose;
  readonly dispose: Dispose;
}

export interface FilesOptions {
  readonly shelf: MeetingShelf;
  readonly meeting: StoreApi<Meeting>;
  /** The document's texts tell which pasted pictures were deleted. */
  readonly doc: Y.Doc;
  /** What was remembered when the meeting was opened. */
  readonly memory: RoomMemory;
  readonly keeper: MemoryKeeper;
}

/** Prefix for a source of files that does not count as a copy: a relay on this computer, or one without a disk. */
export const NO_COPY = 'no-copy:';

/** Stands for the unknown device that put a file on such a relay. */
const UPLOADER = 'uploader';

const MB = 1024 * 1024;
/**
 * Bytes up to which a file comes by itself: what a person would not notice on the way, a second on an office line, and still
 * most papers of a meeting. Pictures stand in the text, where a gap is worse than the wait.
 */
const SMALL_FILE = 2 * MB;
const SMALL_PICTURE = 10 * MB;
/** Milliseconds without any news of a file, after which an export goes on without it. */
const PATIENCE = 8_000;
const RECHECK_MS = 200;

export function followFiles({ shelf, meeting, doc, memory, keeper }: FilesOptions): FollowedFiles {
  const states = createStore<ReadonlyMap<string, FileState>>(() => new Map());
  const off = createDisposer();
  const asked = new Set(memory.wantedFiles);
  const declined = new Set<string>();
  /** What other devices have. */
  const copies = new Map(Object.entries(memory.fileCopies).map(([device, has]) => [device, new Set(has)]));
  const onlyCopies = new Set(memory.onlyCopies);
  let storedOnlyCopies = [...onlyCopies].join();
  let listed: ReadonlyMap<string, Attachment> = new Map();
  /** The hashes of the listed files, without pictures that no text shows. A newcomer must not get those. */
  let shown: ReadonlySet<string | null> = new Set();
  let kept: KeptFiles = { whole: new Map(), damaged: new Set() };
  /** Nothing is said, or asked for, before it is known what is here. */
  let isKnown = true;
  /**
   * True sizes, whatever the document says, of all that was here since the meeting was opened: what is taken off the list
   * stays on the disk for a while.
   */
  const sizes = new Map<string, number>();
  let exchange: Exchange | null = null;
  let offKept: Dispose = () => {};
  /** Until somebody on this connection says which files they have, a missing file may be about to come. */
  let expectsOffers = false;
  const waiting = new Set<() => void>();

  const remember = (change: (kept: RoomMemory) => Partial<RoomMemory>): void => {
    keeper.change((kept) => ({ ...kept, ...change(kept) }), 'soon').catch(console.error);
  };

  const want = (sha256: string, isWanted: boolean): void => {
    if (asked.has(sha256) === isWanted) return;
    if (isWanted) asked.add(sha256);
    else asked.delete(sha256);
    remember(({ wantedFiles }) => {
      const others = wantedFiles.filter((other) => other !== sha256);
      return { wantedFiles: isWanted ? [...others, sha256] : others };
    });
  };

  /** Those that were asked for first, and those that were here once, then the smallest. */
  const wanted = (): readonly string[] => {
    const small = [...listed.values()]
      .filter(({ sha256 }) => shown.has(sha256) && !declined.has(sha256 ?? ''))
      .filter(isSmall);
    const bySize = small.sort((a, b) => (a.size ?? 0) - (b.size ?? 0)).flatMap(({ sha256 }) => sha256 ?? []);
    const damaged = [...kept.damaged].filter((sha256) => !declined.has(sha256));
    return [...new Set([...asked, ...damaged, ...bySize])].filter(
      (sha256) => listed.has(sha256) && !kept.whole.has(sha256),
    );
  };

  const stateOf = (
    sha256: string,
    isWanted: boolean,
    isConnected: (device: string) => unknown,
  ): FileState => {
    const holders = [...copies].flatMap(([device, has]) => (has.has(sha256) ? device : []));
    const others = holders.filter(isConnected).length || Math.min(holders.length, 1);
    if (kept.whole.has(sha256)) return { here: true, copies: others, fetched: null, problem: '' };
    const { fetched, trouble } = exchange?.progress(sha256) ?? { fetched: 0, trouble: { kind: 'nobody' } };
    const why = isWanted && trouble ? troubleWords(trouble) : '';
    const isComing = isWanted && why === '';
    const damage = kept.damaged.has(sha256) && !isComing ? t('attachments.where.damaged') : '';
    return {
      here: false,
      copies: others,
      fetched: isComing ? fetched : null,
      problem: `${damage} ${why}`.trim(),
    };
  };

  /** The room's memory outlives the bytes: it is in the safety copy, and in what a window saves again. */
  const markLost = (next: Map<string, FileState>): void => {
    const attached = new Set(meeting.getState().attachments.map(({ sha256 }) => sha256));
    for (const [sha256, state] of next) {
      if (state.copies > 0) onlyCopies.delete(sha256);
      else if (state.here) onlyCopies.add(sha256);
      else if (onlyCopies.has(sha256) && attached.has(sha256)) {
        const problem = kept.damaged.has(sha256) ? state.problem : t('attachments.where.lost');
        next.set(sha256, { ...state, problem, isLost: true });
      }
    }
    const stored = [...onlyCopies].filter((sha256) => attached.has(sha256));
    if (stored.join() === storedOnlyCopies) return;
    storedOnlyCopies = stored.join();
    keeper.change((kept) => ({ ...kept, onlyCopies: stored }), 'now').catch(console.error);
  };

  const show = (): void => {
    if (!isKnown) return;
    const before = states.getState();
    const all = new Set(wanted());
    const connected = exchange?.devices();
    const isConnected = (device: string): unknown => connected?.has(device);
    const next = new Map(
      [...listed.keys()].map((sha256) => [sha256, stateOf(sha256, all.has(sha256), isConnected)]),
    );
    markLost(next);
    if (!equalityDeep(before, next)) states.setState(next, true);
    for (const check of [...waiting]) check();
  };

  const update = (): void => {
    if (!isKnown) return;
    const lacksAny = [...listed.keys()].some((sha256) => !kept.whole.has(sha256));
    if (lacksAny)
      shown = new Set(keptFiles(withListedFiles(doc, meeting.getState())).map(({ sha256 }) => sha256));
    exchange?.update({ listed, here: kept.whole, wanted: wanted() });
    show();
  };

  /** Resolves once the file is here, or nothing suggests that it will come. */
  const arrival = (sha256: string, signal: AbortSignal): Promise<void> =>
    new Promise((resolve) => {
      let fetched: number | null | undefined;
      const end = (): void => {
        giveUp.cancel();
        waiting.delete(check);
        signal.removeEventListener('abort', end);
        resolve();
      };
      const giveUp = debounce(() => {
        expectsOffers = false;
        end();
      }, PATIENCE);
      const check = (): void => {
        if (!isKnown) return;
        const state = states.getState().get(sha256);
        const offers = [...(exchange?.devices().values() ?? [])];
        if (!state || state.here || !exchange || declined.has(sha256) || signal.aborted) end();
        else if (offers.some((has) => has.has(sha256)) && !wanted().includes(sha256)) {
          want(sha256, true);
          update();
        } else if (state.fetched === null && (offers.length > 0 || !expectsOffers)) end();
        else if (state.fetched !== fetched) giveUp();
        fetched = state?.fetched;
      };
      waiting.add(check);
      signal.addEventListener('abort', end);
      giveUp();
      check();
    });

  /** What a relay had before this device did. */
  const fromOthers = (offered: ReadonlySet<string>): ReadonlySet<string> =>
    new Set([
      ...(copies.get(UPLOADER) ?? []),
      ...[...offered].filter((sha256) => isKnown && !kept.whole.has(sha256) && !kept.damaged.has(sha256)),
    ]);

  const onExchange = (): void => {
    for (const [source, offered] of exchange?.devices() ?? []) {
      const device = source.startsWith(NO_COPY) ? UPLOADER : source;
      const has = device === UPLOADER ? fromOthers(offered) : offered;
      const listedThere = [...has].filter((sha256) => listed.has(sha256)).sort();
      if (listedThere.join() === [...(copies.get(device) ?? [])].join()) continue;
      copies.set(device, new Set(listedThere));
      remember(({ fileCopies }) => ({ fileCopies: withCopies(fileCopies, device, listedThere, listed) }));
    }
    show();
  };

  const follow = (state: Meeting) => {
    const before = [...listed.keys()].join();
    listed = new Map(
      keptFiles(state).flatMap((file) => (file.sha256 && isSha256(file.sha256) ? [[file.sha256, file]] : [])),
    );
    if ([...listed.keys()].join() === before) return update();
    offKept();
    isKnown = false;
    offKept = shelf.watch([...listed.keys()], (found) => {
      // A small file may arrive before the exchange has reported who offered it.
      if (isKnown) onExchange();
      kept = found;
      isKnown = true;
      for (const [sha256, size] of kept.whole) {
        want(sha256, false);
        sizes.set(sha256, size);
      }
      update();
    });
  };

  off.add(
    meeting.subscribe((next, before) => {
      if (next.attachments !== before.attachments || next.publications !== before.publications) follow(next);
    }),
  );
  // Receipts of devices that sync in the background arrive in the room's memory.
  off.add(
    keeper.watch(({ fileCopies }) => {
      for (const [device, has] of Object.entries(fileCopies))
        if (device !== UPLOADER && !exchange?.devices().has(device)) copies.set(device, new Set(has));
      show();
    }),
  );
  // A picture is attached before its text shows it, and an undo may bring a deleted one back.
  const recheck = throttle(update, RECHECK_MS);
  const onEdit = (): void => {
    const isAnyHeldBack = [...listed.keys()].some((sha256) => !shown.has(sha256) && !kept.whole.has(sha256));
    if (isAnyHeldBack) recheck();
  };
  doc.on('update', onEdit);
  off.add(() => doc.off('update', onEdit));
  off.add(() => recheck.cancel());
  off.add(() => offKept());
  follow(meeting.getState());

  return {
    files: {
      states,
      fetch: (sha256) => {
        declined.delete(sha256);
        exchange?.retry(sha256);
        want(sha256, true);
        update();
      },
      cancel: (sha256) => {
        declined.add(sha256);
        want(sha256, false);
        update();
      },
      read: (sha256, wait) =>
        wait ? arrival(sha256, wait).then(() => shelf.get(sha256)) : shelf.get(sha256),
    },
    connect: (start) => {
      const room = () => [...sizes.values()].reduce((left, size) => left - size, MAX_MEETING_FILES);
      const started = start({ shelf, room, onChange: onExchange });
      exchange = started;
      expectsOffers = true;
      update();
      return () => {
        started.dispose();
        if (exchange === started) exchange = null;
        show();
      };
    },
    dispose: off.dispose,
  };
}

function isSmall({ size, type }: Attachment): boolean {
  return size !== null && size <= (type.startsWith('image/') ? SMALL_PICTURE : SMALL_FILE);
}
