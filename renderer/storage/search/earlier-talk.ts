// "Discussed before": the items, proposals and decisions of earlier meetings that are about the same as an agenda item.
// Rather none than a wrong one: the same ticket, or titles that share what is rare in titles; and something came of it.

import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Entry, IndexedMeeting, PassageIndex } from './passage-index.ts';
import type { Asker, EarlierTalk, Topic } from './search-types.ts';

const MOST = 4;
/** Of 1, which is the same title. */
const ALIKE = 0.6;
/** A decision has more words than a title, so it has to say nearly all of ours. */
const SAID = 0.9;
const SAME_TICKET = 1.5;
const SAME_SERIES = 1.3;

/** How much it says that two titles share a word, by its number. */
type Weigh = (word: number) => number;

interface Talk extends Pick<EarlierTalk, 'outcome' | 'status'> {
  readonly entry: Entry;
}

/** For each topic what was said of it in meetings before the first day of `meeting`, best first; [] where nothing fits. */
export function findEarlierTalk(
  index: PassageIndex,
  meeting: MeetingId,
  topics: readonly Topic[],
  unlisted?: Asker,
): readonly (readonly EarlierTalk[])[] {
  const own = index.all.get(meeting)?.[0]?.meeting ?? (unlisted && { ...unlisted, id: meeting });
  const others = Array.from(index.all.values()).filter(([first]) => first && isBefore(first.meeting, own));
  const talks = others.flatMap(talksOf);
  const weigh = weighWords(others);
  return topics.map(({ title, tickets }) => {
    const words = new Set(index.vocabulary.number(title));
    const found = talks.flatMap((talk) => {
      const { passage, meeting: of } = talk.entry;
      const hasTicket = tickets.some((ticket) => passage.tickets.includes(ticket));
      const alike = hasTicket ? SAME_TICKET : likeness(words, talk.entry, weigh);
      return alike > 0
        ? { ...talk, score: own?.series && own.series === of.series ? alike * SAME_SERIES : alike }
        : [];
    });
    const best = found.toSorted((a, b) => b.score - a.score || (dateOf(a.entry) < dateOf(b.entry) ? 1 : -1));
    return withoutRepeats(best).slice(0, MOST).map(toEarlier);
  });
}

function isBefore(other: IndexedMeeting, own: Pick<IndexedMeeting, 'id' | 'firstDay'> | undefined): boolean {
  if (other.id === own?.id) return false;
  return !own?.firstDay || (other.firstDay !== null && other.firstDay < own.firstDay);
}

/** What was talked about in a meeting, with what came of it. An item with nothing written in it was not. */
function talksOf(entries: readonly Entry[]): readonly Talk[] {
  const outcomes = new Map<string | null, string>();
  for (const { passage } of entries) {
    const { kind, item, text } = passage;
    if (kind === 'decision') outcomes.set(item, outcomes.get(item) || text);
    if (kind === 'minutes' || kind === 'action') outcomes.set(item, outcomes.get(item) ?? '');
  }
  return entries.flatMap((entry): readonly Talk[] => {
    const { kind, item, text, outcome } = entry.passage;
    if (kind === 'decision') return [{ entry, outcome: text }];
    if (kind === 'proposal' && (outcome === '' || outcome === 'declined')) {
      return [{ entry, outcome: '', status: outcome || 'proposed' }];
    }
    if (kind !== 'item') return [];
    const decided = outcomes.get(item);
    if (decided !== undefined) return [{ entry, outcome: decided }];
    return outcome === 'cancelled' ? [{ entry, outcome: '', status: outcome }] : [];
  });
}

/** A word that is in the titles of few meetings says more. */
function weighWords(meetings: readonly (readonly Entry[])[]): Weigh {
  const having = new Map<number, number>();
  for (const entries of meetings) {
    const words = new Set(
      entries.flatMap(({ passage, title }) => (passage.kind === 'item' ? [...title] : [])),
    );
    for (const word of words) having.set(word, (having.get(word) ?? 0) + 1);
  }
  return (word) => Math.log(1 + (meetings.length + 1) / ((having.get(word) ?? 0) + 1)) ** 2;
}

/** What `words` and the entry have in common, 0 to 1; 0 where that is not enough. */
function likeness(words: ReadonlySet<number>, { passage, title, text }: Entry, weigh: Weigh): number {
  const isDecision = passage.kind === 'decision';
  const theirs = new Set(isDecision ? text : title);
  const common = sum(
    [...words].filter((word) => theirs.has(word)),
    weigh,
  );
  if (common === 0) return 0;
  const all = sum(words, weigh);
  if (isDecision) return words.size > 1 && common / all >= SAID ? ALIKE : 0;
  const alike = common / Math.sqrt(all * sum(theirs, weigh));
  return alike >= ALIKE ? alike : 0;
}

function sum(words: Iterable<number>, weigh: Weigh): number {
  let all = 0;
  for (const word of words) all += weigh(word);
  return all;
}

/** One for each item: its decisions lead to the same place. */
function withoutRepeats(talks: readonly Talk[]): readonly Talk[] {
  const places = new Set<string>();
  return talks.filter(({ entry: { meeting, passage } }) => {
    const place = `${meeting.id} ${passage.item ?? passage.proposal}`;
    return !places.has(place) && places.add(place);
  });
}

const dateOf = ({ passage, meeting }: Entry) => passage.date ?? meeting.firstDay ?? '';

function toEarlier({ entry: { meeting, passage }, outcome, status }: Talk): EarlierTalk {
  const { item, proposal, title } = passage;
  const date = passage.date ?? meeting.firstDay;
  return {
    meeting: meeting.id,
    meetingTitle: meeting.title,
    item,
    proposal,
    title,
    date,
    outcome,
    ...(status && { status }),
  };
}
