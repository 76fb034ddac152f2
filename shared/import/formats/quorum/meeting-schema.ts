// The shape of a meeting in its JSON form (docs/formats.md), field by field as the types of shared/domain have it.
// Unknown fields are passed over, texts go through checkRichDoc.

import * as v from 'valibot';
import { COMMENT_ACTIONS, MAX_COMMENT } from '../../../domain/comments/comment.ts';
import { answersSchema } from '../../../domain/doubts/answers-schema.ts';
import { TABLES } from '../../../domain/fields/tables.ts';
import { asOverview } from '../../../domain/overview.ts';
import { storedPlanSchema } from '../../../domain/plan/plan-schema.ts';
import { isLineName, NUMBER_TEXT } from '../../../domain/registers/line-numbers.ts';
import { MAX_FROZEN } from '../../../domain/versions/frozen.ts';
import { EMPTY_RICH_DOC } from '../../../text/rich-text.ts';
import { checkRichDoc } from '../../../text/rich-text-check.ts';
import { date, fieldSchemas, id, ids, instant, MOST_ENTRIES, text, whole } from './field-schemas.ts';
import { seriesFields } from './series-schema.ts';

/** Slots of a round may hold rounds, but nobody nests them deeper. */
const MOST_LEVELS = 6;

const richDoc = v.pipe(
  v.unknown(),
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const checked = checkRichDoc(dataset.value);
    if (checked.ok) return checked.value;
    addIssue({ message: `${checked.error.path} ${checked.error.problem}`.trim() });
    return NEVER;
  }),
);

/** A list of entities, each with an id of its own. */
function list<Schema extends v.GenericSchema<unknown, { readonly id: string }>>(entity: Schema) {
  return v.pipe(
    v.array(entity),
    v.maxLength(MOST_ENTRIES),
    v.check((entries) => new Set(entries.map((entry) => entry.id)).size === entries.length, 'duplicate ID'),
  );
}

const meta = v.object({ ...fieldSchemas(TABLES.meta, 'title series timeZone'), createdAt: whole });
const joinWay = v.object({ id, ...fieldSchemas(TABLES.logistics, 'kind label value details') });
const person = v.object({
  id,
  ...fieldSchemas(TABLES.people, 'kind name email organisation role remark apology guestOf'),
});

const itemFields = {
  id,
  ...fieldSchemas(TABLES.items, 'kind title presenters presenterNote start duration cancelled tickets'),
  prep: richDoc,
  minutes: richDoc,
};

interface ItemOutput extends v.InferOutput<v.ObjectSchema<typeof itemFields, undefined>> {
  readonly slots: readonly ItemOutput[];
}

function item(levels: number): v.GenericSchema<unknown, ItemOutput> {
  const slots: v.GenericSchema<unknown, readonly ItemOutput[]> =
    levels === 0 ? v.pipe(v.array(v.never()), v.maxLength(0)) : v.lazy(() => list(item(levels - 1)));
  return v.object({ ...itemFields, slots });
}

/** A document keeps the blocks of all days side by side, and the items of all blocks. */
function areOnlyOnce(days: v.InferOutput<typeof day>[]): boolean {
  const blocks = days.flatMap((each) => each.blocks);
  const withSlots = (entry: ItemOutput): string[] => [entry.id, ...entry.slots.flatMap(withSlots)];
  const items = blocks.flatMap((each) => each.items.flatMap(withSlots));
  return (
    new Set(blocks.map((each) => each.id)).size === blocks.length && new Set(items).size === items.length
  );
}

const block = v.object({
  id,
  ...fieldSchemas(TABLES.blocks, 'title moderators'),
  items: list(item(MOST_LEVELS)),
});
const day = v.object({ id, ...fieldSchemas(TABLES.days, 'date title'), blocks: list(block) });

const proposal = v.object({
  id,
  ...fieldSchemas(TABLES.proposals, 'title requestedBy requestNote estimate state reason item'),
  notes: richDoc,
});

const offset = v.pipe(whole, v.minValue(0));
const passage = v.object({
  item: id,
  field: v.picklist(['prep', 'minutes']),
  ranges: v.pipe(v.array(v.tuple([offset, offset, offset])), v.maxLength(MAX_COMMENT)),
  words: text,
  isChanged: v.boolean(),
});
const comment = v.object({
  ...{ id, proposal: v.nullable(id), by: text, at: instant, text },
  ...{ author: v.exactOptional(id), mentions: v.exactOptional(ids), parent: v.exactOptional(id) },
  action: v.exactOptional(v.picklist(COMMENT_ACTIONS)),
  seen: v.exactOptional(ids),
  replacement: v.exactOptional(text),
  passage: v.exactOptional(passage),
});

const attendance = v.object({ id, ...fieldSchemas(TABLES.attendance, 'person from to note') });

const minutes = v.pipe(v.number(), v.finite());
const plan = storedPlanSchema(id);
const press = { id, at: whole, by: text };
const runEvent = v.variant('type', [
  v.object({ ...press, type: v.literal('start'), item: id, plan: v.exactOptional(plan) }),
  v.object({ ...press, type: v.picklist(['pause', 'resume']), from: v.optional(v.nullable(id)) }),
  v.object({
    ...press,
    type: v.literal('end'),
    from: v.optional(v.nullable(id)),
    overruled: v.optional(v.literal(true)),
  }),
  v.object({
    ...press,
    type: v.literal('next'),
    from: id,
    to: id,
    interrupts: v.optional(v.literal(true)),
    plan: v.exactOptional(plan),
  }),
  v.object({ ...press, type: v.literal('back'), from: id, to: id }),
  v.object({ ...press, type: v.literal('plan'), plan }),
  v.object({ ...press, type: v.literal('skip'), item: id }),
  v.object({
    ...press,
    type: v.literal('skip-to'),
    from: id,
    to: id,
    turn: id,
    afterGap: v.optional(v.literal(true)),
    overruled: v.optional(v.literal(true)),
  }),
  v.object({ ...press, type: v.literal('extend'), item: id, minutes }),
  v.object({
    ...press,
    type: v.literal('replan'),
    after: v.nullable(id),
    changes: v.pipe(v.array(v.object({ item: id, minutes, after: v.optional(id) })), v.maxLength(1_000)),
  }),
  v.object({
    ...press,
    type: v.literal('hand-over'),
    role: v.picklist(['chair', 'note-taker']),
    person: id,
  }),
  v.object({ ...press, type: v.literal('shift'), day: id, minutes }),
  v.object({ ...press, type: v.literal('split'), from: id, to: id, since: whole }),
  v.object({ ...press, type: v.literal('backdate'), event: id, to: whole }),
  v.object({ ...press, type: v.literal('undo'), event: id, reset: v.optional(v.literal(true)) }),
]);

const attachment = v.object({
  id,
  ...fieldSchemas(TABLES.attachments, 'name label author date type size sha256 item'),
});

const next = v.object({ id, ...fieldSchemas(TABLES.next, 'title dates mode note') });

const lineName = v.pipe(v.string(), v.check(isLineName, 'invalid line name'));
const lines = v.optional(v.pipe(v.array(lineName), v.maxLength(MOST_ENTRIES)), []);
const publication = v.object({
  ...{ id, at: instant, by: text, seal: text, lines, hidden: lines },
  number: v.exactOptional(v.pipe(whole, v.minValue(1))),
  frozen: v.exactOptional(v.pipe(v.string(), v.maxLength(MAX_FROZEN))),
  withheld: v.exactOptional(v.array(text)),
  answers: v.exactOptional(answersSchema),
  approval: v.exactOptional(v.object({ at: instant, by: text, date, meeting: v.nullable(id) })),
});
const number = v.pipe(v.string(), v.regex(NUMBER_TEXT, 'invalid line number'));
const sent = v.object({ line: lineName, number, at: instant, day: v.nullable(date) });

export const meetingSchema = v.object({
  meta,
  overview: v.exactOptional(
    v.pipe(
      richDoc,
      v.transform((text) => asOverview(text).overview ?? EMPTY_RICH_DOC),
    ),
  ),
  logistics: list(joinWay),
  people: list(person),
  days: v.pipe(list(day), v.check(areOnlyOnce, 'duplicate block or item ID')),
  proposals: list(proposal),
  comments: v.optional(list(comment), []),
  run: list(runEvent),
  attendance: v.optional(list(attendance), []),
  attachments: list(attachment),
  next: list(next),
  publications: v.optional(list(publication), []),
  withdrawnVersion: v.exactOptional(v.pipe(whole, v.minValue(1))),
  numbers: v.exactOptional(v.pipe(v.array(sent), v.maxLength(MOST_ENTRIES))),
  reviewNotes: v.exactOptional(
    v.pipe(v.array(v.object({ task: id, item: id, text: richDoc })), v.maxLength(MOST_ENTRIES)),
  ),
  answers: v.exactOptional(answersSchema),
  ...seriesFields,
});
