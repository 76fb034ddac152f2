// Runs a search query and ranks its hits. All words must match; failing that, similar spellings count, and then passages with
// only some of the words. Titles weigh more than decisions and actions, and those more than other text. A live meeting comes
// first, and among equals the later one.

import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { citedBy } from './cited.ts';
import { partFinder } from './compounds.ts';
import { bestLine, type Marker, markText } from './excerpt.ts';
import { createFilter } from './filter.ts';
import type { Entry, IndexedMeeting, PassageIndex } from './passage-index.ts';
import { type AskedWords, readQuestion } from './question.ts';
import { hasAll, type Match, scan } from './scan.ts';
import type { HitKind, MeetingHits, SearchAnswer, SearchHit, SearchQuestion } from './search-types.ts';

const WEIGHT: Readonly<Record<HitKind, number>> = {
  meeting: 3,
  item: 2.2,
  decision: 1.8,
  action: 1.6,
  overview: 1.4,
  proposal: 1.3,
  file: 1.2,
  minutes: 1,
  preparation: 0.9,
  people: 0.8,
  plan: 0.7,
  transcript: 0.6,
};
const LIVE = 10;
/** What a passage of last year weighs beside one of today. */
const YEAR_OLD = 0.8;
const YEAR = 365 * 24 * 60 * 60_000;
const IN_TITLE = 2;
const IN_ABOUT = 0.3;
/** A longer word, or one that is spelt nearly so. */
const NOT_THE_SAME = 0.6;
const INSIDE_ANOTHER = 0.2;

type Ranked = Pick<Match, 'entry'> & { readonly score: number };

/** `today` only weighs: what is older weighs less. */
export function findHits(index: PassageIndex, question: SearchQuestion, today: CalendarDate): SearchAnswer {
  const { vocabulary } = index;
  const asked = readQuestion(question.words);
  const lets = createFilter(index, question);
  if (asked.words.length === 0) return answer(browse(index, lets), question.limit, 'all', () => null);
  let reading = vocabulary.read(asked.words, 0, asked.loose);
  let match: SearchAnswer['match'] = 'all';
  let some = scan(index, reading, lets);
  let matches: readonly Match[] = some.filter((found) => hasAll(found, reading, asked));
  const cited = citedBy(index, asked.words).filter(lets);
  if (matches.length + cited.length === 0) {
    match = 'near';
    const written = some.reduce((bits, { title, text }) => bits | title | text, 0);
    reading = vocabulary.read(asked.words, asked.bits & ~written, asked.loose);
    some = scan(index, reading, lets);
    matches = some.filter((found) => hasAll(found, reading, asked));
  }
  if (matches.length + cited.length === 0) {
    match = 'some';
    matches = some;
  }
  const finders = asked.words.map(partFinder);
  const isAsked: Marker = (word) => {
    const number = vocabulary.numberOf(word) ?? -1;
    const [meant = 0, inside = 0] = [reading.meant[number], reading.inside[number]];
    if (meant === 0) return null;
    if (meant !== inside) return 'whole';
    return finders.flatMap((find, index) => (inside & (1 << index) && find?.(word)) || []);
  };
  const others = rank(matches, asked, today).filter(({ entry }) => !cited.includes(entry));
  return answer([...cited.map((entry) => ({ entry })), ...others], question.limit, match, isAsked);
}

function rank(matches: readonly Match[], { words }: AskedWords, today: CalendarDate): readonly Ranked[] {
  // A word that is in few passages says more about them.
  const rarity = words.map((_, index) => {
    const having = matches.filter(({ title, text }) => (title | text) & (1 << index)).length;
    return Math.log(1 + (matches.length + 1) / (having + 1));
  });
  const ages = new Map<IndexedMeeting, number>();
  return matches
    .map(({ entry, title, text, about, same, apart }) => {
      let score = 0;
      for (const [index, rare] of rarity.entries()) {
        const bit = 1 << index;
        const place = title & bit ? IN_TITLE : text & bit ? 1 : about & bit ? IN_ABOUT : 0;
        score += rare * place * (same & bit ? 1 : apart & bit ? NOT_THE_SAME : INSIDE_ANOTHER);
      }
      const age = ages.get(entry.meeting) ?? weigh(entry.meeting, today);
      ages.set(entry.meeting, age);
      return { entry, score: score * WEIGHT[entry.passage.kind] * age };
    })
    .sort((a, b) => b.score - a.score);
}

function weigh({ live, firstDay }: IndexedMeeting, today: CalendarDate): number {
  if (live) return LIVE;
  const years = firstDay === null ? 1 : (Date.parse(today) - Date.parse(firstDay)) / YEAR;
  return YEAR_OLD ** Math.max(0, years);
}

/** Everything that the filters let through, the latest first. */
function browse({ all }: PassageIndex, lets: (entry: Entry) => boolean): readonly Ranked[] {
  return Array.from(all.values())
    .flat()
    .filter((entry) => entry.passage.kind !== 'people' && entry.passage.kind !== 'plan' && lets(entry))
    .map((entry) => ({ entry, score: Date.parse(entry.passage.date ?? entry.meeting.firstDay ?? '') || 0 }))
    .sort((a, b) => b.score - a.score);
}

function answer(
  found: readonly Pick<Match, 'entry'>[],
  limit: number,
  match: SearchAnswer['match'],
  isAsked: Marker,
): SearchAnswer {
  const meetings = new Map<MeetingId, MeetingHits & { readonly hits: SearchHit[] }>();
  for (const [rank, { entry }] of found.slice(0, limit).entries()) {
    const { id, title, series, live, firstDay: date } = entry.meeting;
    const group = meetings.get(id) ?? { meeting: id, title, series, live, date, hits: [] };
    meetings.set(id, group);
    group.hits.push({ ...toHit(entry, isAsked), rank });
  }
  return { meetings: [...meetings.values()], total: found.length, match };
}

function toHit({ meeting, passage }: Entry, isAsked: Marker): Omit<SearchHit, 'rank'> {
  const { kind, item, proposal, people, outcome, due, date, action, label = '' } = passage;
  const { line, excerpt } = bestLine(passage.text, isAsked);
  const inText = kind === 'minutes' || kind === 'preparation' || kind === 'decision' || kind === 'action';
  const about = {
    meeting: meeting.id,
    kind,
    item,
    proposal,
    people,
    outcome,
    due,
    date,
    action,
    isInList: meeting.isList,
  };
  return {
    ...about,
    title: markText(passage.title, isAsked),
    label: markText(label, isAsked),
    excerpt,
    line: inText ? line : '',
  };
}
