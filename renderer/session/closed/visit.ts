// One visit does all that is due for a meeting's closed sessions. It works only from what is stored, and each step can be
// repeated, so a command only adds an entry and visits, and so does the first start after a crash.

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
import { clearUntouched, inherit, isDueInSeries, takeTitle } from './standing.ts';
import { isOutdated, isReader, putEntries, type Survey, signerFor, survey } from './survey.ts';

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
async function addDueEntry(state: Survey, started?: ItemId): Promise<boolean> {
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
async function markItems({ holder, accepted, sessions, closings, meeting }: Survey): Promise<void> {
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
export async function moveWordsIn(state: Survey, closings: Survey['closings']): Promise<void> {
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

async function returnWords(state: Survey, session: Session): Promise<void> {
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
  { services, sessions }: Survey,
  session: Session,
  covered: readonly ItemId[],
): Promise<void> {
  for (const twin of twinsOf(session, sessions).slice(1))
    await moveIn(services, storedHolder(services, twin.session), session, covered);
}

interface Visiting {
  /** A standing item that gets its session although nobody has changed the meeting. */
  readonly started?: ItemId;
  /** It only joins the sessions, so that they can be shown at once, and moves no words. */
  readonly isQuick?: boolean;
}

export async function visit(
  services: ClosedServices,
  holder: Holder,
  { started, isQuick }: Visiting = {},
): Promise<Survey> {
  const series = await seriesHolder(services, holder);
  const ofSeries = series && (await visit(services, series, { isQuick: isQuick === true }));
  let state = await survey(services, holder);
  for (let count = 0; count < MAX_ENTRIES && (await addDueEntry(state, started)); count += 1)
    state = await survey(services, holder);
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
        await visit(services, series);
    }
  }
  return state;
}
