// A library of years: meetings whose words are as unevenly common as those of a language (Zipf), with names, decisions and
// action items in them. Deterministic, so that runs compare.

import { addDays } from '../../shared/domain/calendar/zones.ts';
import { BLANK_RECORD_ITEM } from '../../shared/domain/fields/tables.ts';
import type {
  ActionId,
  BlockId,
  DayId,
  DecisionId,
  ItemId,
  MeetingId,
  PersonId,
} from '../../shared/domain/ids.ts';
import type { MeetingRecord, Person, RecordItem } from '../../shared/domain/meeting.ts';
import type { CalendarDate, Instant, TimeZone } from '../../shared/domain/time.ts';
import type { ActionItemNode, RichBlock, RichDoc } from '../../shared/text/rich-text.ts';

const VOCABULARY = 40_000;
const ITEMS = 10;
const SYLLABLES =
  'ar be con da el fi gra ho in jo ka lor mi nu op per qua ri sta tor un ver wi xe yl zo pre tion ment ing'.split(
    ' ',
  );
const NAMES = 'Mara Jonas Ruya Ben Ines Tomo Nova Piet Lea Omar Sofia Emil Aya Karl Zoe Ivo'.split(' ');
const FAMILIES = 'Lind Maur Kimura Berg Haddad Novak Silva Jansen Weiss Okafor'.split(' ');

export interface BigLibrary {
  readonly records: readonly { readonly id: MeetingId; readonly record: MeetingRecord }[];
  /** The words, the most common first. */
  readonly words: readonly string[];
}

/** `characters` of text in each meeting, half a week apart, the last of them today. */
export function buildBigLibrary(meetings: number, characters: number, today: CalendarDate): BigLibrary {
  const random = createRandom(11);
  const words = makeWords(random);
  const pick = () => words[Math.floor(VOCABULARY ** random()) - 1] ?? 'the';
  const say = (length: number) => {
    let text = pick();
    while (text.length < length) text += ` ${pick()}`;
    return text;
  };
  const people = Array.from({ length: 40 }, (_, index): Person => {
    const name = `${NAMES[index % NAMES.length]} ${FAMILIES[index % FAMILIES.length]}`;
    return { ...NOBODY, id: `person-${index}` as PersonId, name };
  });
  const records = Array.from({ length: meetings }, (_, index) => {
    const id = `bench-meeting-${String(index).padStart(6, '0')}` as MeetingId;
    const attendees = Array.from(
      { length: 8 },
      (_, at) => people[(index * 3 + at) % people.length] ?? NOBODY,
    );
    const items = Array.from({ length: ITEMS }, (_, at): RecordItem => {
      const presenters = [attendees[at % attendees.length]?.id ?? NOBODY.id];
      const own = `${id}-${at}`;
      const lines = Array.from({ length: characters / ITEMS / 125 }, () => paragraph(say(110)));
      const decision: RichBlock = {
        ...{ type: 'decision', attrs: { id: `${own}-d` as DecisionId, replaces: null } },
        content: [{ type: 'text', text: say(90) }],
      };
      const action = { ...ACTION, id: `${own}-a` as ActionId, assignees: presenters };
      const todo: RichBlock = { type: 'actionItem', attrs: action, content: [paragraph(say(60))] };
      const minutes: RichDoc = { type: 'doc', content: [...lines, decision, todo] };
      return { ...ITEM, id: own as ItemId, title: say(20), presenters, minutes };
    });
    const date = addDays(today, Math.round((index - meetings + 1) * 3.5));
    const series = `Series ${index % 12}`;
    const record: MeetingRecord = {
      ...RECORD,
      meta: { ...RECORD.meta, title: `${series}, ${say(15)}`, series },
      people: attendees,
      days: [
        {
          id: `${id}-day` as DayId,
          date,
          title: '',
          blocks: [{ id: `${id}-block` as BlockId, title: '', moderators: [], items }],
        },
      ],
    };
    return { id, record };
  });
  return { records, words };
}

const NOBODY: Person = {
  ...{ id: 'nobody' as PersonId, kind: 'attendee', name: '', email: '', organisation: '', role: '' },
  ...{ remark: '', apology: null, timeZone: null, guestOf: [] },
};
const ITEM: Omit<RecordItem, 'id' | 'minutes'> = { ...BLANK_RECORD_ITEM, duration: '30' };
const ACTION: Omit<ActionItemNode['attrs'], 'id'> = {
  ...{ assignees: [], helpers: [], due: null, status: 'open', deferredTo: null, carriedFrom: null },
};
const RECORD: MeetingRecord = {
  meta: {
    ...{ title: '', series: '', timeZone: 'Europe/Berlin' as TimeZone, template: false },
    createdAt: 0 as Instant,
  },
  ...{ logistics: [], people: [], days: [], proposals: [], comments: [], run: [], attendance: [] },
  ...{ attachments: [], next: [], publications: [] },
};

function paragraph(text: string): Extract<RichBlock, { type: 'paragraph' }> {
  return { type: 'paragraph', content: [{ type: 'text', text }] };
}

function makeWords(random: () => number): readonly string[] {
  const words = new Set<string>();
  const syllable = () => SYLLABLES[Math.floor(random() * SYLLABLES.length)] ?? 'a';
  while (words.size < VOCABULARY) {
    // Common words are short ones.
    const count = 1 + Math.floor(Math.log10(words.size + 1) * 0.8 + random());
    words.add(Array.from({ length: count }, syllable).join(''));
  }
  return [...words];
}

/** Park and Miller's generator: the same numbers in every run. */
function createRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}
