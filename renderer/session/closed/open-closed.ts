// The closed sessions of an open meeting: keeps those that the user reads open beside it, and reconciles when something changes.
// The code that signs and moves is fetched only for a meeting that has a closed item.

import type * as Y from 'yjs';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { throttle } from '../../../shared/base/debounce.ts';
import { createDisposer } from '../../../shared/base/disposer.ts';
import { fail } from '../../../shared/base/result.ts';
import {
  type Closing,
  closedEntriesOf,
  closedNotesOf,
  closingsOf,
  NOTE,
  unansweredItems,
} from '../../../shared/doc/closed/closed-items.ts';
import { participantsOf } from '../../../shared/doc/closed/participants.ts';
import { closedLines, mayWithhold } from '../../../shared/doc/moved-lines.ts';
import { PURGE } from '../../../shared/doc/origins.ts';
import { entityOf, erasuresOf, rootOf } from '../../../shared/doc/schema.ts';
import { isUntouched } from '../../../shared/doc/series/untouched.ts';
import { allTexts, type EntityText, itemText } from '../../../shared/doc/texts.ts';
import { checkVersion } from '../../../shared/doc/upgrade.ts';
import { belongs, type Seat, type Session, sessionsIn } from '../../../shared/domain/closed/entries.ts';
import type { ItemId, MeetingId, PersonId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import type { StoredMeeting } from '../../storage/log/stored-meeting.ts';
import type {
  Candidate,
  ClosedItem,
  ClosedSession,
  ClosedSessions,
  ClosedState,
  LateWords,
  Outcome,
} from './closed-types.ts';
import type * as Commands from './commands.ts';
import { type ClosedServices, type Holder, inTurn } from './holder.ts';
import { WAIT_MS, watchInterruptions } from './interrupted.ts';
import { roomStamp, twinStamp } from './keep-closed.ts';
import type { ObservedState } from './observed-state.ts';

type Known = Record<'own' | 'series', readonly Session[]>;

export interface ClosedOptions<S> {
  readonly stored: StoredMeeting;
  readonly meeting: StoreApi<Meeting>;
  readonly mayEdit: () => boolean;
  /** `null` if it cannot be opened. */
  readonly open: (id: MeetingId) => Promise<S | null>;
}

/** Late words are moved after this long, so that a line that is still being typed moves whole. */
const SETTLE_MS = 1_000;
/** A reader who has not begun the session waits longer, so that two do not move the same words. */
const SECOND_MS = 4_000;

/** What this device has accepted, which decides from the first render on that an item is closed. */
export async function readKnown(
  { library }: ClosedServices,
  id: MeetingId,
  series?: MeetingId,
): Promise<Known> {
  const read = async (of?: MeetingId) =>
    of ? sessionsIn(await library.settings.get(`closed.entries.${of}`)) : [];
  const [own, ofSeries] = await Promise.all([read(id), read(series)]);
  return { own, series: ofSeries };
}

export function openClosed<S extends { readonly doc: Y.Doc; dispose(): Promise<void> }>(
  services: ClosedServices,
  { stored, meeting, mayEdit, open }: ClosedOptions<S>,
  initial: Known,
): { readonly closed: ClosedSessions<S>; readonly dispose: () => Promise<void> } {
  const { library, me } = services;
  const { id, doc } = stored;
  const off = createDisposer();
  const opened = new Map<MeetingId, S>();
  let known = initial;
  let closings: readonly Closing[] = [];
  /** What the last reconciliation found. */
  let seen: Awaited<ReturnType<typeof Commands.describe>> | null = null;
  let late: readonly LateWords[] = [];
  /** The items whose notice the user has dismissed before their lines have moved. */
  const dismissed = new Set<ItemId>();
  const interruptions = watchInterruptions(doc, services.now);
  const publishLater = throttle(publish, WAIT_MS);
  let isOn = true;
  /** The `isQuick` values of the queued reconciliations, so that each kind is queued only once. */
  const queued = new Set<boolean>();
  const store = createStore<ClosedState<S>>(() => ({ items: new Map(), unanswered: [], late }));

  const holder: Holder = {
    id,
    mayEdit: async () => mayEdit(),
    read: async (use) => use(doc),
    edit: async (act) => {
      if (!mayEdit()) throw new Error('The meeting cannot be edited');
      const erasures = erasuresOf(doc).length;
      act(doc);
      const { problem } = await stored.settled();
      if (problem || (erasuresOf(doc).length > erasures && !(await stored.erased())))
        throw new Error('The disk has refused');
    },
  };

  const isMine = ({ readers }: Session): boolean => readers.some((seat) => seen?.own.includes(seat.id));

  function sessionsOf({ sessions, standing }: Closing): readonly Session[] {
    const all = sessions.length > 0 ? sessions : standing;
    return [...all.filter(isMine), ...all.filter((each) => !isMine(each))];
  }

  function shown(session: Session, covered: readonly ItemId[]): ClosedSession<S> {
    const candidates = seen?.candidates ?? [];
    const asCandidate = ({ id: seat, name, role }: Seat): Candidate => {
      const isMe = seen?.own.includes(seat) ?? false;
      const listed = candidates.find((each) => each.id === seat || (!role && each.person === seat));
      return listed ?? { id: seat, name, role, isMe, person: role ? null : (seat as PersonId), doubt: null };
    };
    const readers = session.readers.map(asCandidate);
    const awaited = session.seats.filter((seat) => belongs(seat) && !seat.role).map(asCandidate);
    return {
      ...{ id: session.session, isPreview: session.open !== id, readers },
      open: (isMine(session) && opened.get(session.session)) || null,
      awaited: awaited.filter((each) => !readers.includes(each)),
      left: session.seats.flatMap((seat) => (seat.hasLeft ? asCandidate(seat).id : [])),
      ...participantsOf(doc, meeting.getState(), session, covered, services.ownZone),
    };
  }

  /** Words that were typed before the earlier minutes arrive would stand above them. The user's own notes take the keys meanwhile. */
  function isReady({ session }: Session, covered: readonly ItemId[]): boolean {
    const closed = opened.get(session)?.doc;
    if (!closed) return false;
    const isAwaited = covered.some((item) => interruptions.isAwaited(closed, item));
    const hasArrived =
      !isAwaited &&
      (!closedNotesOf(doc).has(NOTE.begun(session)) ||
        covered.some((item) => itemText(closed, item, 'minutes')?.length));
    if (isAwaited) publishLater();
    if (hasArrived) closed.off('update', publish);
    else closed.on('update', publish);
    return hasArrived;
  }

  function publish(): void {
    const now = meeting.getState();
    closings = closingsOf(doc, id, now, known);
    const items = new Map(
      closings.flatMap((closing) => {
        const { item, covered, standing } = closing;
        const sessions = sessionsOf(closing);
        const [first] = sessions;
        const isSettled = seen?.items.includes(item) && !(first && isMine(first));
        const state: ClosedItem<S> = {
          item,
          status:
            first && isMine(first) && isReady(first, covered) ? 'member' : isSettled ? 'outsider' : 'loading',
          sessions: seen ? sessions.map((session) => shown(session, covered)) : [],
          isStanding: standing.length > 0 || now.meta.kind === 'series',
          hasOpenWords: seen?.withWords.includes(item) ?? false,
          formerLines: seen?.formerLines.get(item) ?? [],
          wasExposed:
            closedNotesOf(doc).has(NOTE.exposed(item, me.user)) ||
            (seen?.withOwnLines.includes(item) === true && !dismissed.has(item)),
        };
        const own = first && opened.get(first.session)?.doc;
        return covered.map((each) => {
          const resumeAfter = own && interruptions.resumeAfter(own, each);
          return [each, resumeAfter ? { ...state, resumeAfter } : state] as const;
        });
      }),
    );
    const next = { items, late, unanswered: unansweredItems(now, (item) => items.has(item)) };
    const compared = (state: ClosedState<S>): string =>
      JSON.stringify([[...state.items], state.unanswered, state.late], (key, value) =>
        key === 'open' ? !value : value,
      );
    if (compared(next) !== compared(store.getState())) store.setState(next, true);
  }

  async function show(code: typeof Commands): Promise<void> {
    const state = await code.observe(services, holder);
    [seen, known] = [await code.describe(state), await readKnown(services, id, state.meeting.meta.seriesId)];
    const wanted = closingsOf(doc, id, meeting.getState(), known).flatMap(sessionsOf).filter(isMine);
    for (const { session } of wanted) {
      const next = isOn && !opened.has(session) && (await open(session));
      if (next) opened.set(session, next);
    }
    late = await code.findLateWords(state);
    publish();
    if (isOn && (known.own.length > 1 || known.own.some(({ isReopened }) => isReopened))) watchTwins();
    for (const [session, unused] of opened)
      if (!wanted.some((each) => each.session === session) && opened.delete(session)) await unused.dispose();
  }

  /** What only reads takes no turn: a dialog would wait for the reconciliation of every meeting that is syncing. */
  async function run<T>(work: (code: typeof Commands, state: ObservedState) => Promise<T>): Promise<T> {
    const code = await import('./commands.ts');
    return work(code, await code.observe(services, holder));
  }

  const command = (work: (code: typeof Commands, state: ObservedState) => Outcome): Outcome =>
    inTurn(library, () => run((code, state) => work(code, state).finally(() => show(code)))).catch(
      (error: unknown) => {
        console.warn('A closed session could not be changed', error);
        return fail('not-saved');
      },
    );

  function reconcileNow(isQuick: boolean): void {
    const isConcerned = closings.length + known.own.length + closedEntriesOf(doc).size > 0;
    if (queued.has(isQuick) || !isOn || !isConcerned || !['current', 'older'].includes(checkVersion(doc)))
      return;
    queued.add(isQuick);
    inTurn(library, async () => {
      const code = await import('./commands.ts').finally(() => queued.delete(isQuick));
      if (isOn) await code.reconcile(services, holder, { isQuick }).finally(() => isOn && show(code));
      if (isOn && isQuick) reconcileLater();
    }).catch((error: unknown) => isOn && console.warn('A closed session could not be updated', error));
  }

  const reconcileSoon = (): void => reconcileNow(true);
  const moveWords = throttle(() => reconcileNow(false));
  function reconcileLater(): void {
    const isFounder = known.own.some(({ entries }) => seen?.own.includes(entries[0]?.by ?? ''));
    moveWords.after(isFounder ? SETTLE_MS : SECOND_MS);
  }

  let wasUntouched = isUntouched(doc);
  function onTransaction(transaction: Y.Transaction): void {
    const { changedParentTypes, origin } = transaction;
    const changed: ReadonlyMap<unknown, unknown> = changedParentTypes;
    interruptions.note(transaction);
    const isTouched = wasUntouched && !isUntouched(doc);
    wasUntouched &&= !isTouched;
    if (changed.has(closedNotesOf(doc))) publish();
    if (origin === PURGE) return;
    if (isTouched || changed.has(closedEntriesOf(doc))) reconcileSoon();
    if (closings.length === 0) return;
    if (moveWords.isPending()) return;
    const items = closings.flatMap(({ covered }) => covered.map((item) => entityOf(doc, 'items', item)));
    const others = (['comments', 'attachments', 'proposals', 'people'] as const).map((root) =>
      rootOf(doc, root),
    );
    const hasStrays = ({ text }: EntityText): boolean =>
      mayWithhold(transaction, text) && closedLines(text).size > 0;
    if (
      [...items, ...others, closedNotesOf(doc)].some((type) => changed.has(type)) ||
      allTexts(doc).some(hasStrays)
    )
      reconcileLater();
  }

  let twins: string | undefined;
  function watchTwins(): void {
    if (twins !== undefined) return;
    twins = '';
    off.add(
      library.watch((all) => {
        if (twins !== twinStamp(known.own, all)) reconcileLater();
        twins = twinStamp(known.own, all);
      }),
    );
  }

  function watchSeries(series: MeetingId | undefined): () => void {
    if (!series) return () => {};
    return library.settings.watch(`closed.entries.${series}`, (accepted) => {
      known = { ...known, series: sessionsIn(accepted) };
      publish();
      reconcileSoon();
    });
  }

  let offSeries = watchSeries(meeting.getState().meta.seriesId);
  let stamp = '';
  doc.on('afterTransaction', onTransaction);
  off.add(() => doc.off('afterTransaction', onTransaction));
  off.add(moveWords.cancel);
  off.add(publishLater.cancel);
  off.add(() => offSeries());
  off.add(
    meeting.subscribe(({ meta, days, people, run }, before) => {
      if (meta.seriesId !== before.meta.seriesId) {
        offSeries();
        offSeries = watchSeries(meta.seriesId);
      }
      if (closings.length > 0 && (people !== before.people || run !== before.run)) publish();
      if (meta === before.meta && days === before.days) return;
      const count = closings.length;
      publish();
      if (closings.length > count) reconcileSoon();
      else if (count > 0) reconcileLater();
    }),
  );
  off.add(
    library.settings.watch(`room:${id}`, (memory) => {
      if (stamp !== roomStamp(memory)) reconcileSoon();
      stamp = roomStamp(memory);
    }),
  );
  publish();
  reconcileSoon();

  return {
    closed: {
      store,
      candidates: () => run((code, state) => code.candidates(state)),
      preview: (item) => run((code, state) => code.preview(state, item)),
      close: (item, ticked, how) => {
        interruptions.forget();
        return command((code, state) => code.close(state, item, ticked, how));
      },
      leaveOpen: (item) => command((code, state) => code.leaveOpen(state, item)),
      start: (item) => command((code) => code.start(services, holder, item)),
      add: (session, ids, scope) =>
        command((code, state) =>
          code.changeReaders(state, session, ids, { isIn: true, inSeries: scope === 'series' }),
        ),
      remove: (session, ids, left = []) =>
        command((code, state) =>
          code.changeReaders(state, session, ids, { isIn: false, inSeries: true, left }),
        ),
      reopen: (item) => command((code) => code.reopen(services, holder, item)),
      addLate: (words) => command((code, state) => code.addLateWords(state, words)),
      putBack: (session, line) => command((code, state) => code.putBack(state, session, line)),
      dismiss: (item) => {
        dismissed.add(item);
        publish();
        if (mayEdit()) doc.transact(() => closedNotesOf(doc).delete(NOTE.exposed(item, me.user)), PURGE);
      },
    },
    dispose: async () => {
      isOn = false;
      off.dispose();
      // A closed meeting is disposed during its open one's turn, and has no work of its own to wait for.
      if (meeting.getState().meta.kind === 'closed' || (!seen && queued.size === 0 && closings.length === 0))
        return;
      await inTurn(library, () => Promise.all([...opened.values()].map((each) => each.dispose())));
    },
  };
}
