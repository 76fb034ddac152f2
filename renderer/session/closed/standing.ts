// A standing item that is closed has a session in the series document, for its title and preparation notes. Each meeting gets
// a session of its own, which inherits the readers. Such a session's id derives from its parent's, so readers who begin it
// apart get one.

import type * as Y from 'yjs';
import { hadEarlierValue } from '../../../shared/crdt/internals.ts';
import { SEED } from '../../../shared/crdt/ranks.ts';
import { closedNotesOf, digestOf, NOTE } from '../../../shared/doc/closed/closed-items.ts';
import { copyWords, hasCoveredTitle, readWords } from '../../../shared/doc/closed/move-words.ts';
import { writeDerived } from '../../../shared/doc/derived-writes.ts';
import { entityOf } from '../../../shared/doc/schema.ts';
import { isUntouched } from '../../../shared/doc/series/untouched.ts';
import {
  type Founding,
  parseEntry,
  type Session,
  sessionId,
  withSeats,
} from '../../../shared/domain/closed/entries.ts';
import { NO_WORDS } from '../../../shared/domain/closed/words.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { EMPTY_RICH_DOC } from '../../../shared/text/rich-text.ts';
import { prepareOccurrence } from '../series/occurrences.ts';
import { todayIn } from '../series/series-services.ts';
import { keepFrame } from './frame.ts';
import { storedHolder } from './holder.ts';
import { copyFiles, eraseMoved } from './move.ts';
import { addEntry, type ObservedState, signerFor } from './observed-state.ts';

/** Begins a session in the meeting of `state` with the readers of `parent`, unless the user may not. */
export async function inherit(
  state: ObservedState,
  parent: Session,
  covered: readonly ItemId[],
): Promise<boolean> {
  const { services, holder, circle, meeting } = state;
  const signer = signerFor(state, parent);
  if (!signer) return false;
  const name = { open: holder.id, item: parent.item, parent: parent.session, origin: '' };
  const since = todayIn(services, meeting.meta.timeZone);
  const founding: Founding = { ...name, session: sessionId(name), at: services.now(), since };
  await keepFrame(state, founding, covered);
  if (meeting.meta.kind !== 'series') {
    const { items, attachments, people } = await storedHolder(services, parent.session).read((doc) =>
      readWords(doc, covered),
    );
    const pictures = attachments.filter(({ id }) => JSON.stringify(items).includes(`"${id}"`));
    await copyFiles(services, pictures, parent.session, founding.session);
    const words = { ...NO_WORDS, items, people, attachments: pictures };
    await storedHolder(services, founding.session).edit((doc) =>
      writeDerived(doc, (to) => copyWords(to, words, true)),
    );
  }
  // Somebody who was ticked as a guest of one meeting gets no other.
  const strangers = parent.readers.filter(
    ({ id }) => ![...circle.own, ...circle.members.map(({ key }) => key)].includes(id),
  );
  const ancestors = await services.library.settings.get(`closed.entries.${parent.open}`);
  const lineage = new Set([parent.session]);
  const parsed = ancestors.map(([, json]) => parseEntry(json));
  for (const id of lineage) lineage.add(parsed.find((entry) => entry?.session === id)?.parent ?? id);
  await addEntry(state, signer, founding, {
    seats: withSeats(parent.seats, strangers, false),
    ancestors: ancestors.filter((_, i) => lineage.has(parsed[i]?.session ?? founding.session)),
  });
  return true;
}

/** Whether closing an item in a meeting has yet to close it in the standing agenda of `series`. */
export function isDueInSeries(series: ObservedState, { item, at }: Session): boolean {
  const isSettled = (other: Session): boolean => other.item === item && (!other.isReopened || other.at >= at);
  return findItem(series.meeting.days, item) !== null && !series.sessions.some(isSettled);
}

/** A session that began without its parent's words, or in the standing agenda, takes their title when it can. */
export async function takeTitle(
  { services }: ObservedState,
  { session, parent }: Session,
  covered: readonly ItemId[],
): Promise<void> {
  const closed = storedHolder(services, session);
  const titled = await closed.read((doc) => readWords(doc, covered).items.filter(({ title }) => title));
  if (!parent || titled.length > 0) return;
  const { items } = await storedHolder(services, parent)
    .read((doc) => readWords(doc, covered))
    .catch(() => NO_WORDS);
  const blank = {
    presenters: [],
    presenterNote: '',
    duration: '',
    cancelled: null,
    tickets: [],
    prep: EMPTY_RICH_DOC,
    minutes: EMPTY_RICH_DOC,
  };
  const words = {
    ...NO_WORDS,
    items: items.flatMap(({ id, title }) => (title ? { ...blank, id, title } : [])),
  };
  if (words.items.length > 0)
    await closed.edit((doc) => writeDerived(doc, (to) => copyWords(to, words, true)));
}

/** An occurrence that nobody has changed takes the standing agenda again and erases the earlier one. It stays untouched. */
export async function clearUntouched(
  { services, holder }: ObservedState,
  { item, covered }: { item: ItemId; covered: readonly ItemId[] },
): Promise<void> {
  const isDue = (doc: Y.Doc): boolean => {
    const entity = entityOf(doc, 'items', item);
    const wasSeededAgain = entity !== null && hadEarlierValue(entity, `${SEED}title`);
    return hasCoveredTitle(doc, covered) || (wasSeededAgain && !closedNotesOf(doc).has(NOTE.moved(item)));
  };
  if (!(await holder.read(isDue))) return;
  await prepareOccurrence(services, holder.id);
  await storedHolder(services, holder.id).edit((doc) => {
    if (!isUntouched(doc) || digestOf(readWords(doc, covered)) !== digestOf(NO_WORDS)) return;
    const [id, at] = [services.newId(), services.now()];
    writeDerived(doc, (to) => {
      eraseMoved({ ...services, newId: () => id, now: () => at }, to, covered);
      closedNotesOf(to).set(NOTE.moved(item), digestOf(NO_WORDS));
    });
  });
}
