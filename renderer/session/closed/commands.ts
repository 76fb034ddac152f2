// The user's commands on closed sessions. Each validates, adds signed entries, and leaves the rest to reconcile.ts.

import { fail, ok } from '../../../shared/base/result.ts';
import { setReaders } from '../../../shared/doc/closed/closed-items.ts';
import {
  hadWords,
  passagesInVersion,
  readWords,
  writersOfStrays,
} from '../../../shared/doc/closed/move-words.ts';
import { entityOf } from '../../../shared/doc/schema.ts';
import {
  type Seat,
  type Session,
  sessionId,
  twinsOf,
  withLeft,
  withSeats,
} from '../../../shared/domain/closed/entries.ts';
import { hasWords } from '../../../shared/domain/closed/words.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import { reviewItemOf } from '../../../shared/domain/series/standing.ts';
import { mayVote } from '../../../shared/domain/voting/quorum.ts';
import { isPastOrPublished } from '../library/gate.ts';
import { amendingOf, isLocked } from '../library/lock.ts';
import { listMeetings, readRegisters } from '../library/read-library.ts';
import { todayIn } from '../series/series-services.ts';
import { candidatesIn } from './candidates.ts';
import type { Candidate, ClosedRefusal, ClosingChoices, ClosingPreview, Outcome } from './closed-types.ts';
import { type ClosedServices, type Holder, storedHolder } from './holder.ts';
import { addLateWords, findLateWords } from './late-words.ts';
import { copyFiles } from './move.ts';
import { addEntry, isReader, type ObservedState, observe, signerFor } from './observed-state.ts';
import { putBack } from './put-back.ts';
import { reconcile, seriesHolder } from './reconcile.ts';
import { ownLines } from './taken-lines.ts';

export { addLateWords, findLateWords, observe, putBack, reconcile };

export async function candidates({
  services,
  holder,
  meeting,
  circle,
}: ObservedState): Promise<readonly Candidate[]> {
  const series = seriesOfMeeting(await readRegisters(services.library), holder.id, meeting.meta.seriesId);
  const { voting } = meeting.meta;
  const voters = meeting.people.flatMap((person) => (voting && mayVote(person, voting) ? person.id : []));
  const found = await holder.read((doc) => candidatesIn(doc, meeting.people, circle, series));
  return found.map((each) =>
    each.person && voters.includes(each.person) ? { ...each, isVoter: true } : each,
  );
}

/** The series document, if the item is a standing one and the user may change it there. */
async function standingIn({ services, holder }: ObservedState, item: ItemId): Promise<ObservedState | null> {
  const series = await seriesHolder(services, holder);
  const state = series && (await observe(services, series));
  return state?.mayEdit && findItem(state.meeting.days, item) ? state : null;
}

function refusalFor({ mayEdit, meeting, closings }: ObservedState, id: ItemId): ClosedRefusal | null {
  const item = findItem(meeting.days, id)?.item;
  if (!mayEdit) return 'read-only';
  if (!item) return 'gone';
  const ids = [id, ...item.slots.map((slot) => slot.id)];
  const isTaken = closings.some(
    ({ covered, sessions, standing }) =>
      sessions.length + standing.length > 0 && covered.some((each) => ids.includes(each)),
  );
  return isTaken ? 'closed-already' : null;
}

export async function preview(state: ObservedState, id: ItemId): Promise<ClosingPreview> {
  const { services, holder, meeting } = state;
  const { meta, days, publications } = meeting;
  const covered = [id, ...(findItem(days, id)?.item.slots ?? []).map((slot) => slot.id)];
  const { words, had, locked, topic } = await holder.read((doc) => ({
    ...{ words: readWords(doc, covered), had: hadWords(doc, covered), locked: isLocked(doc) },
    topic: entityOf(doc, 'items', id)?.get('topic'),
  }));
  const missing = await copyFiles(services, words.attachments, holder.id, null);
  const { registers } = await readRegisters(services.library);
  const said = JSON.stringify(words.items);
  const isInOthers = registers.some(
    ({ meeting: other, seriesId, topics = [], review = {} }) =>
      other !== holder.id &&
      seriesId !== undefined &&
      seriesId === meta.seriesId &&
      (topics.some(({ entity }) => entity === id) ||
        Object.keys(review).some((task) => said.includes(`"${task}"`))),
  );
  const reasons: readonly (readonly [unknown, ClosedRefusal])[] = [
    [meta.kind ? meta.kind !== 'series' : meta.template, 'unsupported'],
    [covered.some((each) => each === reviewItemOf(agendaItems(days))?.id), 'review'],
    [locked, 'locked'],
    [missing.length > 0, 'files-missing'],
  ];
  return {
    refusal: refusalFor(state, id) ?? reasons.find(([holds]) => holds)?.[1] ?? null,
    isShared: state.memory.room !== null,
    hasWords: had || hasWords(words),
    files: words.attachments.map(({ name }) => name),
    versions: publications.filter((each) => passagesInVersion(each, covered).length > 0).length,
    isStanding: meta.kind === 'series' || (await standingIn(state, id)) !== null,
    hasCopies: topic !== undefined || isInOthers,
  };
}

async function seatsFor(
  state: ObservedState,
  ids: readonly string[],
): Promise<readonly (Omit<Seat, 'changes'> & Candidate)[]> {
  const userOf = (key: string): string =>
    state.circle.members.find((member) => member.key === key)?.user ?? '';
  return (await candidates(state)).flatMap((each) =>
    ids.includes(each.id) ? { ...each, user: userOf(each.id) } : [],
  );
}

async function finish({ services, holder }: ObservedState): Outcome {
  await reconcile(services, holder);
  return ok(undefined);
}

export async function close(
  state: ObservedState,
  item: ItemId,
  ticked: readonly string[],
  { erasesVersions = false, left = [] }: ClosingChoices = {},
): Outcome {
  const { services, holder, keys, meeting } = state;
  const { refusal, versions } = await preview(state, item);
  if (refusal || (versions > 0 && !erasesVersions)) return fail(refusal ?? 'published');
  const [signer] = keys;
  const name = { open: holder.id, item, parent: null, origin: `${signer.id} ${services.newId()}` };
  const since = todayIn(services, meeting.meta.timeZone);
  const readers = withSeats([], await seatsFor(state, [signer.id, ...ticked]), true);
  const seats = withLeft(readers, await seatsFor(state, left), true);
  await addEntry(state, signer, { ...name, session: sessionId(name), at: services.now(), since }, { seats });
  return finish(state);
}

export async function leaveOpen(state: ObservedState, item: ItemId): Outcome {
  const refusal = refusalFor(state, item);
  if (refusal) return fail(refusal);
  await state.holder.edit((doc) => setReaders(doc, item, 'everybody'));
  const series = await standingIn(state, item);
  // Closing an item in past minutes does not make its standing item confidential again.
  const isDue =
    !isPastOrPublished(state.services, state.meeting) ||
    (series && findItem(series.meeting.days, item)?.item.confidential);
  if (series && isDue && !refusalFor(series, item))
    await series.holder.edit((doc) => setReaders(doc, item, 'everybody'));
  return ok(undefined);
}

export async function start(services: ClosedServices, holder: Holder, item: ItemId): Outcome {
  const state = await reconcile(services, holder, { started: item });
  const isStarted = state.sessions.some((each) => each.item === item && signerFor(state, each));
  return isStarted ? ok(undefined) : fail(state.mayEdit ? 'not-reader' : 'read-only');
}

/** Adds or removes people in a session and, with `inSeries`, in the standing agenda's sessions of its item. */
export async function changeReaders(
  state: ObservedState,
  id: MeetingId,
  ids: readonly string[],
  {
    isIn,
    inSeries,
    left = [],
  }: Readonly<Record<'isIn' | 'inSeries', boolean>> & Pick<ClosingChoices, 'left'>,
): Outcome {
  const standing = state.closings.flatMap((each) => each.standing);
  const session = [...state.sessions, ...standing].find((each) => each.session === id && !each.isReopened);
  if (!state.mayEdit) return fail('read-only');
  if (!session) return fail('gone');
  if (!signerFor(state, session) || (!isIn && ids.some((each) => state.circle.own.includes(each))))
    return fail('not-reader');
  const people = await seatsFor(state, ids);
  if (isIn && people.length < new Set(ids).size) return fail('gone');
  const change = async (where: ObservedState, each: Session): Promise<void> => {
    const signer = signerFor(where, each);
    // Somebody who has joined is awaited no longer.
    const isOut = ({ id: seat }: Seat): boolean =>
      isIn
        ? people.some(({ role, person }) => role && person === seat)
        : ids.includes(seat) || people.some(({ person }) => person === seat);
    const earlier = each.seats.filter(isOut);
    const changed = withSeats(withSeats(each.seats, earlier, false), isIn ? people : [], true);
    const leaving = people.filter((person) => left.includes(person.id));
    const seats = withLeft(withLeft(changed, earlier, false), leaving, true);
    if (signer) await addEntry(where, signer, each, { seats });
  };
  const isPreview = session.open !== state.holder.id;
  const series = inSeries || isPreview ? await standingIn(state, session.item) : null;
  if (isPreview && !series) return fail('series-read-only');
  for (const twin of twinsOf(session, state.sessions)) await change(state, twin);
  for (const each of series?.sessions ?? [])
    if (series && each.item === session.item && !each.isReopened) await change(series, each);
  return finish(state);
}

export async function reopen(services: ClosedServices, holder: Holder, item: ItemId): Outcome {
  const state = await reconcile(services, holder, { started: item });
  const covered = state.closings.find((each) => each.item === item)?.covered ?? [];
  const sessions = state.sessions.filter((each) => each.item === item && !each.isReopened);
  if (!state.mayEdit) return fail('read-only');
  if (await holder.read(isLocked)) return fail('locked');
  // A session that the user does not read would keep the item closed.
  if (sessions.length === 0 || !sessions.every((each) => signerFor(state, each))) return fail('not-reader');
  const isAmending = await holder.read((doc) => amendingOf(doc).getState());
  for (const { session } of sessions) {
    if (!isAmending && (await storedHolder(services, session).read(isLocked))) return fail('locked');
    const { attachments } = await storedHolder(services, session).read((doc) => readWords(doc, covered));
    if ((await copyFiles(services, attachments, session, null)).length > 0) return fail('files-missing');
  }
  for (const session of sessions) {
    const signer = signerFor(state, session);
    if (signer) await addEntry(state, signer, session, { seats: session.seats, isReopened: true });
  }
  return finish(state);
}

/** By item: what the user wrote in sessions that they no longer read. */
async function formerLines(state: ObservedState): Promise<ReadonlyMap<ItemId, readonly string[]>> {
  const { services, closings, circle } = state;
  const found = new Map<ItemId, readonly string[]>();
  for (const { item, covered, sessions } of closings)
    for (const session of sessions) {
      if (isReader(state, session) || !session.seats.some(({ id }) => circle.own.includes(id))) continue;
      if (!(await listMeetings(services.library)).some(({ id }) => id === session.session)) continue;
      const lines = await storedHolder(services, session.session).read((doc) =>
        ownLines(doc, covered, services.me.user),
      );
      found.set(item, [...(found.get(item) ?? []), ...lines]);
    }
  return found;
}

/** What the screens need beside the sessions: the user's keys, the closed items, those with words in the open meeting, and those for which the user has written lines under another item. */
export async function describe(state: ObservedState): Promise<
  Readonly<Record<'own' | 'items' | 'withWords' | 'withOwnLines', readonly string[]>> & {
    readonly candidates: readonly Candidate[];
    readonly formerLines: ReadonlyMap<ItemId, readonly string[]>;
  }
> {
  const { holder, closings, circle } = state;
  const withWords = await holder.read((doc) =>
    closings.filter(({ covered }) => hasWords(readWords(doc, covered))),
  );
  return {
    own: circle.own,
    items: closings.map(({ item }) => item),
    withWords: withWords.map(({ item }) => item),
    withOwnLines: await holder.read((doc) =>
      withWords.flatMap(({ item, covered }) =>
        writersOfStrays(doc, covered).includes(state.services.me.user) ? item : [],
      ),
    ),
    candidates: await candidates(state),
    formerLines: await formerLines(state),
  };
}
