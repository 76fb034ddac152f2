// Finds the marked items of several meetings for which nobody has said who may read them, and gives them all one answer.

import type { StoreApi } from 'zustand/vanilla';
import { fail, ok } from '../../../shared/base/result.ts';
import { unansweredItems } from '../../../shared/doc/closed/closed-items.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { foldName } from '../../../shared/domain/people/person-search.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { listMeetings } from '../library/read-library.ts';
import type { Candidate, ClosedSessions, ClosingChoices, ClosingPreview, Outcome } from './closed-types.ts';
import type * as Commands from './commands.ts';
import { type ClosedServices, inTurn, storedHolder } from './holder.ts';
import type { ObservedState } from './observed-state.ts';

type Answering = Pick<ClosedSessions<unknown>, 'candidates' | 'preview' | 'close' | 'leaveOpen'>;

export interface Opened {
  readonly id: MeetingId;
  readonly meeting: StoreApi<Meeting>;
  readonly closed: Answering & { readonly store: { getState(): { readonly unanswered: readonly ItemId[] } } };
}

export interface Marked {
  readonly item: ItemId;
  readonly title: string;
  readonly preview: ClosingPreview;
  /** The commands and the candidates of the item's meeting. */
  readonly closed: Answering;
  readonly candidates: readonly Candidate[];
}

export interface Question {
  readonly marked: readonly Marked[];
  /** The stored meetings that may inherit a closed item from their series. */
  readonly followers: readonly MeetingId[];
}

function inStored<T>(
  services: ClosedServices,
  id: MeetingId,
  work: (code: typeof Commands, state: ObservedState) => Promise<T>,
): Promise<T> {
  return inTurn(services.library, async () => {
    const code = await import('./commands.ts');
    return work(code, await code.observe(services, storedHolder(services, id)));
  });
}

function storedClosed(services: ClosedServices, id: MeetingId): Answering {
  return {
    candidates: () => inStored(services, id, (code, state) => code.candidates(state)),
    preview: (item) => inStored(services, id, (code, state) => code.preview(state, item)),
    close: (item, ticked, how) =>
      inStored(services, id, (code, state) => code.close(state, item, ticked, how)),
    leaveOpen: (item) => inStored(services, id, (code, state) => code.leaveOpen(state, item)),
  };
}

export async function markedIn(
  closed: Answering,
  { days }: Meeting,
  items: readonly ItemId[],
): Promise<readonly Marked[]> {
  const candidates = items.length > 0 ? await closed.candidates() : [];
  return Promise.all(
    items.map(async (item) => {
      const found = findItem(days, item)?.item;
      const title = found ? shownTitle(found) : '';
      return { item, title, closed, candidates, preview: await closed.preview(item) };
    }),
  );
}

/** It leaves out the meetings that the user cannot edit. An untouched occurrence takes the answer of its standing agenda. */
export async function readQuestion(
  services: ClosedServices,
  meetings: readonly MeetingId[],
  open: Opened | null,
): Promise<Question> {
  await services.library.convertLists();
  const stored = (await listMeetings(services.library))
    .filter(({ id }) => meetings.includes(id) && id !== open?.id)
    .sort((a, b) => Number(!a.kind) - Number(!b.kind) || (b.firstDay ?? '').localeCompare(a.firstDay ?? ''));
  const marked: Marked[] = [];
  if (open && meetings.includes(open.id))
    marked.push(
      ...(await markedIn(open.closed, open.meeting.getState(), open.closed.store.getState().unanswered)),
    );
  for (const { id } of stored.filter(({ hasUnanswered, isUntouched }) => hasUnanswered && !isUntouched)) {
    const { meeting, closings } = await inStored(services, id, async (_, state) => state);
    const items = unansweredItems(meeting, (item) => closings.some(({ covered }) => covered.includes(item)));
    marked.push(...(await markedIn(storedClosed(services, id), meeting, items)));
  }
  return {
    marked: marked.filter(({ preview }) => preview.refusal !== 'read-only'),
    followers: stored.flatMap(({ id, hasUnanswered, isUntouched }) =>
      hasUnanswered || isUntouched ? id : [],
    ),
  };
}

/** Somebody who has not joined a meeting is known there only by name. */
const standsFor = (listed: Candidate, own: Candidate): boolean =>
  listed.id === own.id || (own.role === null && foldName(listed.name) === foldName(own.name));

/** Everybody who can be ticked in any of the meetings, once. */
export function candidatesOf({ marked }: Question): readonly Candidate[] {
  const all = marked.flatMap(({ candidates }) => candidates);
  const found: Candidate[] = [];
  for (const each of all.toSorted((a, b) => Number(!a.role) - Number(!b.role)))
    if (marked[0]?.candidates.includes(each) || !found.some((listed) => standsFor(listed, each)))
      if (!found.some(({ id }) => id === each.id)) found.push(each);
  return found;
}

/** Closes the items for the `ticked` candidates, and leaves open those that cannot be closed. With `null` it leaves all open. */
export async function answer(
  services: ClosedServices,
  question: Question,
  ticked: readonly string[] | null,
  how: ClosingChoices = {},
): Outcome {
  const listed = candidatesOf(question);
  const idsIn = (candidates: readonly Candidate[], chosen?: readonly string[] | null): readonly string[] =>
    candidates.flatMap((own) => {
      const shown = listed.find(({ id }) => id === own.id) ?? listed.find((each) => standsFor(each, own));
      return chosen?.includes(shown?.id ?? '') ? own.id : [];
    });
  for (const { closed, item, candidates, preview } of question.marked) {
    const [ids, left] = [idsIn(candidates, ticked), idsIn(candidates, how.left)];
    const result = await (ticked && !preview.refusal
      ? closed.close(item, ids, { ...how, left })
      : closed.leaveOpen(item));
    // Closing a standing item in one meeting closes it in the meetings to come.
    if (!result.ok && (result.error !== 'closed-already' || question.marked.length === 1))
      return fail(result.error);
  }
  // Their words have to move before the link is handed out, so this cannot be left to the background.
  for (const id of ticked ? question.followers : [])
    await inStored(services, id, (code, { holder }) => code.reconcile(services, holder));
  return ok(undefined);
}
