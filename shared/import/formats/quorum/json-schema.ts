// The JSON Schema of the `.json` format, derived from the schema that the reader checks files with. Texts are checked by code
// there, so they are described here. What JSON Schema cannot say (unique ids, real dates and zones) only the reader checks.

import { type JsonSchema, toJsonSchema } from '@valibot/to-json-schema';
import * as v from 'valibot';
import { REMARK_KINDS } from '../../../text/line-kinds.ts';
import { STYLE_MARKS } from '../../../text/marks.ts';
import type { RichBlock } from '../../../text/rich-text.ts';
import { meetingSchema } from './meeting-schema.ts';

type Properties = Record<string, JsonSchema>;

const ref = (name: string): JsonSchema => ({ $ref: `#/$defs/${name}` });
const list = (items: JsonSchema): JsonSchema => ({ type: 'array', items });
const nullable = (schema: JsonSchema): JsonSchema => ({ anyOf: [schema, { type: 'null' }] });
const attrs = (properties: Properties): Properties => ({ attrs: { type: 'object', properties } });
const node = (type: string, properties: Properties = {}, required: readonly string[] = []): JsonSchema => ({
  type: 'object',
  properties: { type: { const: type }, ...properties },
  required: ['type', ...required],
});

const text: JsonSchema = { type: 'string' };
const date = nullable({ type: 'string', pattern: '^\\d{4}-\\d{2}-\\d{2}$' });
const inline: Properties = { content: list(ref('inline')) };
const blocks: Properties = { content: list(ref('block')) };
const listItems: Properties = { content: list(node('listItem', blocks)) };

const BLOCKS: Readonly<Record<RichBlock['type'], Properties>> = {
  paragraph: inline,
  heading: { ...attrs({ level: { enum: [1, 2, 3] } }), ...inline },
  bulletList: listItems,
  orderedList: { ...attrs({ start: { type: 'integer' } }), ...listItems },
  blockquote: blocks,
  codeBlock: { ...attrs({ language: nullable(text) }), ...inline },
  table: {
    ...attrs({ header: { type: 'boolean' } }),
    content: list(node('tableRow', { content: list(node('tableCell', blocks)) })),
  },
  horizontalRule: {},
  image: attrs({
    file: nullable(text),
    alt: text,
    width: nullable({ type: 'number', minimum: 10, maximum: 100 }),
  }),
  actionItem: {
    ...attrs({
      id: text,
      assignees: list(text),
      helpers: list(text),
      due: date,
      status: { enum: ['open', 'in-progress', 'done', 'deferred', 'cancelled'] },
      deferredTo: nullable(text),
      carriedFrom: nullable(text),
    }),
    content: list({
      anyOf: [
        node('paragraph', inline),
        node('progressNote', { ...attrs({ date, by: nullable(text) }), ...inline }),
      ],
    }),
  },
  decision: { ...attrs({ id: text, replaces: nullable(text) }), ...inline },
  remark: {
    ...attrs({ id: text, kind: { enum: [...REMARK_KINDS] }, settled: { type: 'boolean' } }),
    ...inline,
  },
};

export function meetingJsonSchema(): string {
  const file = v.object({
    format: v.literal('quorum.meeting'),
    version: v.picklist([1, 2]),
    ...meetingSchema.entries,
  });
  const { $defs, ...schema } = toJsonSchema(file, {
    target: 'draft-2020-12',
    errorMode: 'ignore',
    overrideSchema: ({ valibotSchema }) => (valibotSchema.type === 'unknown' ? ref('richText') : undefined),
  });
  const marks = [...STYLE_MARKS.map((type) => node(type)), node('link', attrs({ href: text }), ['attrs'])];
  const texts: Properties = {
    richText: node('doc', blocks, ['content']),
    block: { anyOf: Object.entries(BLOCKS).map(([type, properties]) => node(type, properties)) },
    inline: { anyOf: [node('text', { text, marks: list({ anyOf: marks }) }, ['text']), node('hardBreak')] },
  };
  return `${JSON.stringify({ title: 'Quorum meeting, versions 1 and 2', ...schema, $defs: { ...$defs, ...texts } }, null, 2)}\n`;
}
