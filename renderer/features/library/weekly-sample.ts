// The words of the weekly sample: two half-hour meetings of an invented team, a week apart. They name no weekday, season or
// time of day, because the sample takes place whenever somebody opens it.

import { addDays, instantOf } from '../../../shared/domain/calendar/zones.ts';
import { defaultsOf } from '../../../shared/domain/fields/field.ts';
import {
  BLANK_BLOCK,
  BLANK_DAY,
  BLANK_RECORD,
  BLANK_RECORD_ITEM,
  PERSON,
} from '../../../shared/domain/fields/tables.ts';
import type {
  ActionId,
  BlockId,
  DayId,
  DecisionId,
  EventId,
  ItemId,
  NewId,
  PersonId,
} from '../../../shared/domain/ids.ts';
import type { MeetingRecord, Person, RecordItem } from '../../../shared/domain/meeting.ts';
import { SAMPLE_TASK } from '../../../shared/domain/registers/tasks.ts';
import type { RunEvent } from '../../../shared/domain/run/run-event.ts';
import { REVIEW_ID, REVIEW_TITLES } from '../../../shared/domain/series/standing.ts';
import {
  type CalendarDate,
  type Instant,
  MINUTE,
  type TimeOfDay,
  type TimeZone,
} from '../../../shared/domain/time.ts';
import type { Paragraph, RichBlock, RichDoc } from '../../../shared/text/rich-text.ts';

export interface SampleTime {
  readonly today: CalendarDate;
  readonly start: TimeOfDay;
  readonly timeZone: TimeZone;
  readonly createdAt: Instant;
}

const paragraph = (text: string): Paragraph => ({ type: 'paragraph', content: [{ type: 'text', text }] });
const text = (...content: readonly RichBlock[]): RichDoc => ({ type: 'doc', content });

// i18n-ignore: the sample meeting is in English
export function weeklySample(
  { today, start, timeZone, createdAt }: SampleTime,
  newId: NewId,
): { readonly last: MeetingRecord; readonly current: MeetingRecord } {
  const person = (name: string): Person => ({
    ...defaultsOf(PERSON),
    id: newId() as PersonId,
    kind: 'attendee',
    name,
  });
  const people = [person('Noor Haddad'), person('Emil Varga'), person('Tess Okoro')] as const;
  const [noor, emil, tess] = people;
  const item = (title: string, minutes: number, by: Person): RecordItem => ({
    ...BLANK_RECORD_ITEM,
    ...{ id: newId() as ItemId, title, duration: `${minutes}`, presenters: [by.id] },
  });
  const action = (who: Person, words: string, days: number): RichBlock => ({
    type: 'actionItem',
    attrs: {
      ...{ id: `${SAMPLE_TASK}${newId()}` as ActionId, assignees: [who.id], due: addDays(today, days) },
      ...{ helpers: [], status: 'open', deferredTo: null, carriedFrom: null },
    },
    content: [paragraph(words)],
  });
  const decision = (words: string): RichBlock => ({
    ...paragraph(words),
    ...{ type: 'decision', attrs: { id: newId() as DecisionId, replaces: null } },
  });
  const meeting = (date: CalendarDate, items: readonly RecordItem[]): MeetingRecord => ({
    ...BLANK_RECORD,
    meta: {
      ...BLANK_RECORD.meta,
      title: 'Bakery weekly',
      series: 'Bakery weekly (sample)',
      timeZone,
      createdAt,
      occurrence: date,
    },
    people,
    days: [
      {
        ...BLANK_DAY,
        id: newId() as DayId,
        date,
        blocks: [{ ...BLANK_BLOCK, id: newId() as BlockId, items }],
      },
    ],
  });

  const orders = item('Orders and deliveries', 10, emil);
  const other = item('Any other business', 5, noor);
  const held = [
    {
      ...orders,
      start,
      minutes: text(
        paragraph('The rye bread sold out on four days. Flour costs 8% more from next month.'),
        decision('We bake 20 more rye loaves a day.'),
        action(emil, 'Ask two other mills for a price', 0),
      ),
    },
    {
      ...item('A stall at the market', 15, tess),
      minutes: text(
        paragraph('A stall is free from next month. We would need the van, and two people.'),
        action(tess, 'Find out what the stall costs', 0),
        action(noor, 'Ask the team who would work there', 7),
      ),
    },
    { ...other, minutes: text(paragraph('The small oven works again.')) },
  ];
  const lastWeek = addDays(today, -7);
  return {
    last: {
      ...meeting(lastWeek, held),
      run: runAsPlanned(held, instantOf(lastWeek, start, timeZone), noor.name, newId),
    },
    current: meeting(today, [
      { ...item(REVIEW_TITLES.en, 5, noor), id: REVIEW_ID, start },
      {
        ...orders,
        prep: text(paragraph('The extra rye loaves all sold. The café next door asks for 30 rolls a day.')),
      },
      {
        ...item('Do we take the market stall?', 10, tess),
        prep: text(paragraph('The market needs our answer within ten days.')),
      },
      other,
    ]),
  };
}

/** The timer's log of a meeting in which every item took its planned time. */
function runAsPlanned(items: readonly RecordItem[], begin: Instant, by: string, newId: NewId): RunEvent[] {
  let at = begin;
  return [...items, null].map((item, index): RunEvent => {
    const [press, from] = [{ id: newId() as EventId, at, by }, items[index - 1]?.id];
    at = (at + Number(item?.duration ?? 0) * MINUTE) as Instant;
    if (!item) return { ...press, type: 'end' };
    return from ? { ...press, type: 'next', from, to: item.id } : { ...press, type: 'start', item: item.id };
  });
}
