// Closed sessions: the model, and the loop that upholds it.
//
// A *closed session* keeps an agenda item's words from some of a meeting's members. It is a second document, the *closed meeting*,
// which syncs in a relay room of its own. The *open meeting* is the ordinary one around it, where the item keeps only its place.
// The rule: what is written in a session is never encrypted under a key that a link to the open meeting or its series gives.
//
// The open meeting stores the desired state as an append-only log of signed *entries* (shared/domain/closed/entries.ts). An entry
// lists a session's *seats*, one for each person who was added or removed, and seals a room's keys to its *readers*: those who
// belong and have joined. A *closing* is one closed item with its slots and its sessions, of which it has several if people closed
// it concurrently. Sessions of one item with the same readers are *twins*, and are merged. A *standing* session belongs to the
// series, and each meeting's own session inherits its readers. The *frame* is what a closed meeting copies from the open one: title,
// date and people. A *holder* reads and edits a document, whether or not this window has it open.
//
// `observe` reads the *observed state*: the entries that this device has accepted, its keys, the members and the agenda.
// `reconcile` then does whatever that state calls for: it adds the entries that are due, creates the closed meetings and joins
// their rooms, and *moves* words into or out of them by copying, saving and only then erasing (move.ts).
//
// Reconciling works only from what is stored, and each step is idempotent. So a command only adds an entry and reconciles, and the
// first start after a crash finishes what was begun.

import {
  CLOSED_WITH,
  closedEntriesOf,
  closedNotesOf,
  NOTE,
  setReaders,
} from '../../../shared/doc/closed/closed-items.ts';
import { PURGE } from '../../../shared/doc/origins.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { entityOf } from '../../../shared/doc/schema.ts';
import { isUntouched } from '../../../shared/doc/series/untouched.ts';
import { mergeSeats, type Session, twinsOf } from '../../../shared/domain/closed/entries.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { isPastOrPublished } from '../library/gate.ts';
import { listMeetings } from '../library/read-library.ts';
import { followRoom, mendSeats } from './closed-room.ts';
import { keepFrame } from './frame.ts';
import { type ClosedServices, type Holder, storedHolder } from './holder.ts';
import { moveIn, moveOut } from './move.ts';
import {
  isOutdated,
  isReader,
  type ObservedState,
  observe,
  putEntries,
  signerFor,
} from './observed-state.ts';
import { clearUntouched, inherit, isDueInSeries, takeTitle } from './standing.ts';

/** An entry can make another one due, as when a lost key has signed for its successor. */
const MAX_ENTRIES = 50;

/** The series document of a meeting, if it is on this device. */
export async function seriesHolder(services: ClosedServices, holder: Holder): Promise<Holder | null> {
  const { seriesId, kind } = await holder.read((doc) => readMeeting(doc).meta);
  const all = seriesId && !kind ? await listMeetings(services.library) : [];
  const found = all.find(({ id, plan, deletedAt }) => id === seriesId && plan && deletedAt === null);
  return found ? storedHolder(services, found.id) : null;
}

/** Adds one entry that is due, and says whether there was any. */
async function addDueEntry(state: ObservedState, started?: ItemId): Promise<boolean> {
  for (const session of state.sessions.filter(({ isReopened }) => !isReopened)) {
    const standing = state.closings
      .flatMap((each) => each.standing)
      .find((each) => each.session === session.parent);
    // A reader who was added to the standing item, or removed from it, is added or removed in the coming meetings too.
    const inherited = standing && !isPastOrPublished(state.services, state.meeting) ? standing.seats : [];
    if (await mendSeats(state, session, mergeSeats([...session.seats, ...inherited]))) return true;
  }
  for (const { item, covered, sessions, standing } of state.closings) {
    const parent = sessions.length === 0 && standing.find((each) => signerFor(state, each));
    // An item that was reopened in this meeting stays open here, whatever the standing agenda says.
    if (!parent || state.sessions.some((each) => each.item === item)) continue;
    if (item !== started && (await state.holder.read(isUntouched)))
      await clearUntouched(state, { item, covered });
    else if (await inherit(state, parent, covered)) return true;
  }
  return false;
}

/** Writes the accepted entries, and what follows from them, into the open meeting. */
async function markItems({ holder, accepted, sessions, closings, meeting }: ObservedState): Promise<void> {
  const isFlagged = (id: ItemId): boolean => findItem(meeting.days, id)?.item.readers === 'ticked';
  const closed = closings.filter((each) => each.sessions.length > 0);
  const toClose = closed.filter(({ item }) => !isFlagged(item));
  const toOpen = closings.filter(
    (each) =>
      !closed.includes(each) && isFlagged(each.item) && sessions.some(({ item }) => item === each.item),
  );
  const isWhole = await holder.read((doc) =>
    accepted.every(([key, json]) => closedEntriesOf(doc).get(key) === json),
  );
  if (isWhole && toClose.length + toOpen.length === 0) return;
  await holder.edit((doc) =>
    doc.transact(() => {
      putEntries(doc, accepted);
      for (const { item } of toClose) setReaders(doc, item, 'ticked');
      for (const { item, covered } of toOpen) {
        setReaders(doc, item, 'everybody');
        closedNotesOf(doc).delete(NOTE.moved(item));
        for (const slot of covered) entityOf(doc, 'items', slot)?.delete(CLOSED_WITH);
      }
    }, PURGE),
  );
}

/** The entries leave together with the blanking: no other reader moves the same words meanwhile, and nobody types into the gap. */
export async function moveWordsIn(state: ObservedState, closings: ObservedState['closings']): Promise<void> {
  for (const { item, sessions, covered } of closings) {
    const session = sessions.find((each) => signerFor(state, each));
    if (session)
      await moveIn(state.services, state.holder, session, covered, {
        isCalledOff: (doc) => isOutdated(state, doc, session),
        onBlanked: (doc) => {
          putEntries(doc, state.accepted);
          setReaders(doc, item, 'ticked');
        },
      });
  }
}

async function returnWords(state: ObservedState, session: Session): Promise<void> {
  const { services, holder, circle, meeting, closings } = state;
  const isOwn = session.entries.some(({ isReopened, by }) => isReopened && circle.own.includes(by));
  const isOpen =
    findItem(meeting.days, session.item) &&
    !closings.some((each) => each.item === session.item && each.sessions.length > 0);
  if (!isOwn || !isOpen) return;
  const items = await storedHolder(services, session.session).read((doc) =>
    agendaItems(readMeeting(doc).days),
  );
  await moveOut(
    services,
    holder,
    session,
    items.flatMap(({ id }) => (findItem(meeting.days, id) ? id : [])),
  );
}

/** Two people who close an item apart for the same readers go on in one session. */
async function mergeTwins(
  { services, sessions }: ObservedState,
  session: Session,
  covered: readonly ItemId[],
): Promise<void> {
  for (const twin of twinsOf(session, sessions).slice(1))
    await moveIn(services, storedHolder(services, twin.session), session, covered);
}

interface ReconcileOptions {
  /** A standing item that gets its session although nobody has changed the meeting. */
  readonly started?: ItemId;
  /** It only joins the sessions, so that they can be shown at once, and moves no words. */
  readonly isQuick?: boolean;
}

export async function reconcile(
  services: ClosedServices,
  holder: Holder,
  { started, isQuick }: ReconcileOptions = {},
): Promise<ObservedState> {
  const series = await seriesHolder(services, holder);
  const ofSeries = series && (await reconcile(services, series, { isQuick: isQuick === true }));
  let state = await observe(services, holder);
  for (let count = 0; count < MAX_ENTRIES && (await addDueEntry(state, started)); count += 1)
    state = await observe(services, holder);
  const here = new Set((await listMeetings(services.library)).map(({ id }) => id));
  for (const session of state.sessions) {
    const covered = state.closings.find(({ item }) => item === session.item)?.covered;
    const isShown = covered && !session.isReopened && isReader(state, session);
    if (isShown) await keepFrame(state, session, covered);
    if (isShown || here.has(session.session)) await followRoom(state, session);
  }
  if (!state.mayEdit) return state;
  try {
    if (!isQuick) await moveWordsIn(state, state.closings);
  } finally {
    await markItems(state);
  }
  if (isQuick) return state;
  // Only now does the document say who reads a new session, and so whose late lines move into it.
  await moveWordsIn(
    state,
    state.closings.filter(({ item }) => findItem(state.meeting.days, item)?.item.readers !== 'ticked'),
  );
  for (const session of state.sessions) if (session.isReopened) await returnWords(state, session);
  for (const { sessions, covered } of state.closings) {
    const session = sessions.find((each) => signerFor(state, each));
    if (!session) continue;
    for (const each of sessions) if (signerFor(state, each)) await mergeTwins(state, each, covered);
    if (session.parent) await takeTitle(state, session, covered);
    else if (series && ofSeries && isDueInSeries(ofSeries, session)) {
      const slots = findItem(ofSeries.meeting.days, session.item)?.item.slots ?? [];
      if (await inherit(ofSeries, session, [session.item, ...slots.map(({ id }) => id)]))
        await reconcile(services, series);
    }
  }
  return state;
}
