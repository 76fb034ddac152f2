// What a meeting's JSON holds of its series (domain/series/from-series.ts).

import * as v from 'valibot';
import { ROLES } from '../../../domain/follow-up/updates.ts';
import { NOTE_KEY } from '../../../domain/registers/registers.ts';
import { STATUSES } from '../../../text/rich-text-attrs.ts';
import { date, id, instant, MOST_ENTRIES, repeat, text, zone } from './field-schemas.ts';

const many = <Schema extends v.GenericSchema>(entry: Schema) =>
  v.pipe(v.array(entry), v.maxLength(MOST_ENTRIES));

const noteKey = v.pipe(v.string(), v.regex(NOTE_KEY, 'invalid ID'));
const people = many(v.object({ id, name: text }));
const task = v.object({
  ...{ id, meeting: id, day: v.nullable(date), number: text, text, assignees: people, helpers: people },
  ...{
    due: v.nullable(date),
    status: v.picklist(STATUSES),
    confidential: v.boolean(),
    reworded: v.exactOptional(date),
    closedOn: v.exactOptional(date),
    isDeleted: v.exactOptional(v.literal(true)),
    disputed: v.exactOptional(v.literal(true)),
    notes: v.exactOptional(
      many(
        v.object({
          key: noteKey,
          text,
          from: v.exactOptional(v.picklist(['review', 'list'])),
          date: v.exactOptional(date),
          by: v.exactOptional(text),
        }),
      ),
    ),
  },
});
const details = v.object({
  status: v.exactOptional(v.picklist(STATUSES)),
  due: v.exactOptional(v.nullable(date)),
  ...v.entriesFromList(['assignees', 'helpers'], v.exactOptional(many(id))),
});
const change = v.object({ before: details, after: details, length: v.pipe(v.number(), v.safeInteger()) });
const review = v.object({
  item: id,
  tasks: many(task),
  missing: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
});

const made = {
  ...{ id, task: id, meeting: id, by: text, date, at: instant, replaces: many(id) },
  ...{
    inReview: v.exactOptional(v.literal(true)),
    forReview: v.exactOptional(id),
    copyOf: v.exactOptional(id),
    asOf: v.exactOptional(date),
  },
};
const updates = many(
  v.variant('field', [
    v.object({ ...made, field: v.literal('status'), to: v.picklist(STATUSES) }),
    v.object({ ...made, field: v.literal('due'), to: v.nullable(date) }),
    v.object({ ...made, field: v.literal('deferredTo'), to: v.nullable(text) }),
    v.object({ ...made, field: v.literal('person'), person: id, to: v.nullable(v.picklist(ROLES)) }),
    v.object({ ...made, field: v.literal('note'), to: text }),
    v.object({ ...made, field: v.literal('wording'), to: v.null() }),
  ]),
);
const values = v.object({
  ...{ status: v.picklist(STATUSES), due: v.nullable(date), deferredTo: v.nullable(text) },
  ...v.entriesFromList(ROLES, many(id)),
});
const followed = v.object({ id, agreed: values, current: values, notes: many(v.object({ date, text })) });

const MOST_MINUTES = 1e9;
const minutes = v.nullable(v.pipe(v.number(), v.minValue(0), v.maxValue(MOST_MINUTES)));
const eventId = v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{1,300}$/, 'invalid ID'));
const days = many(v.object({ id: eventId, date, start: minutes, end: minutes, timeZone: zone }));
const venue = v.exactOptional(v.object({ place: text, link: text }));
const schedule = v.object({
  title: text,
  venue,
  rules: many(v.object({ from: date, repeat: v.nullable(repeat) })),
  days,
  skipped: many(date),
  beforeRules: v.exactOptional(many(date)),
  meetings: many(
    v.object({ date: v.nullable(date), days, isOwn: v.boolean(), title: v.exactOptional(text), venue }),
  ),
});

export const seriesFields = {
  review: v.exactOptional(review),
  isReviewWritten: v.exactOptional(v.literal(true)),
  schedule: v.exactOptional(schedule),
  lateMarks: v.exactOptional(many(id)),
  approved: v.exactOptional(many(v.object({ day: date, version: text }))),
  leftRoom: v.exactOptional(
    many(v.object({ person: id, item: id, from: v.nullable(instant), to: v.nullable(instant) })),
  ),
  laterNotes: v.exactOptional(
    many(
      v.object({
        key: noteKey,
        change: v.exactOptional(change),
        confidential: v.exactOptional(v.literal(true)),
      }),
    ),
  ),
  updates: v.exactOptional(updates),
  seenUpdates: v.exactOptional(many(id)),
  followUp: v.exactOptional(v.object({ tasks: many(followed), updates, people })),
  withheldTasks: v.exactOptional(many(id)),
};
