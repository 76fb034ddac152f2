// The JSON Schema of the `.json` format, derived from the schema that the reader checks files with. Texts derive from
// `RICH_NODES`. What JSON Schema cannot say (unique ids, real dates and zones) only the reader checks.

import { type JsonSchema, toJsonSchema } from '@valibot/to-json-schema';
import * as v from 'valibot';
import { MEETING_JSON_VERSION } from '../../../domain/files/format-numbers.ts';
import { isVotingRules, VOTING_RULES } from '../../../text/result-attr.ts';
import type { RichAttr } from '../../../text/rich-text-attrs.ts';
import { RICH_MARKS, RICH_NODES, type RichNodeName } from '../../../text/rich-text-check.ts';
import { meetingSchema } from './meeting-schema.ts';

type Properties = Record<string, JsonSchema>;

const ref = (name: string): JsonSchema => ({ $ref: `#/$defs/${name}` });
const list = (items: JsonSchema): JsonSchema => ({ type: 'array', items });
const node = (type: string, properties: Properties = {}, required: readonly string[] = []): JsonSchema => ({
  type: 'object',
  properties: { type: { const: type }, ...properties },
  required: ['type', ...required],
});

function attrs(rules: Readonly<Record<string, RichAttr>>): Properties {
  const properties = Object.entries(rules).map(([name, { schema }]) => [name, schema]);
  return properties.length > 0
    ? { attrs: { type: 'object', properties: Object.fromEntries(properties) } }
    : {};
}

function nodeSchema(type: string, required: readonly string[] = []): JsonSchema {
  const rule = RICH_NODES[type as RichNodeName];
  return node(
    type,
    { ...attrs(rule.attrs), ...(rule.content && { content: list(childSchema(rule.content)) }) },
    required,
  );
}

function childSchema(content: string): JsonSchema {
  const [first = '', ...others] = content.match(/\w+/g) ?? [];
  if (content.includes('block')) return ref('block');
  if (first === 'inline' || first === 'text') return ref('inline');
  return others.length > 0
    ? { anyOf: [first, ...others].map((type) => nodeSchema(type)) }
    : nodeSchema(first);
}

export function meetingJsonSchema(): string {
  const file = v.object({
    format: v.literal('quorum.meeting'),
    version: v.picklist(Array.from({ length: MEETING_JSON_VERSION }, (_, index) => index + 1)),
    ...meetingSchema.entries,
  });
  const { $defs, ...schema } = toJsonSchema(file, {
    target: 'draft-2020-12',
    errorMode: 'ignore',
    overrideSchema: ({ valibotSchema }) =>
      'check' in valibotSchema && valibotSchema.check === isVotingRules
        ? VOTING_RULES.schema
        : valibotSchema.type === 'unknown'
          ? ref('richText')
          : undefined,
  });
  const marks = Object.entries(RICH_MARKS).map(([type, rule]) => {
    const properties = attrs(rule.attrs);
    return node(type, properties, Object.keys(properties));
  });
  const texts: Properties = {
    richText: nodeSchema('doc', ['content']),
    block: {
      anyOf: Object.entries(RICH_NODES).flatMap(([type, { group }]) =>
        group === 'block' ? nodeSchema(type) : [],
      ),
    },
    inline: {
      anyOf: [
        node('text', { text: { type: 'string' }, marks: list({ anyOf: marks }) }, ['text']),
        node('hardBreak'),
      ],
    },
  };
  return `${JSON.stringify({ title: `Quorum meeting, versions 1 to ${MEETING_JSON_VERSION}`, ...schema, $defs: { ...$defs, ...texts } }, null, 2)}\n`;
}
