// What follows from the table in line-kinds.ts: the node that holds each kind, its attributes and their choices.

import type { Translations } from '../domain/language.ts';
import type { MessageKey } from '../i18n/message.ts';
import {
  ALL_LINE_KINDS,
  type ChoiceId,
  type CustomKind,
  type LineKind,
  REMARK_KINDS,
  type RemarkKind,
  type SimpleKind,
  specOf,
} from './line-kinds.ts';
import type { LineNode, RichInline } from './rich-text.ts';
import { FLAG, ID, oneOf, type RichAttr } from './rich-text-attrs.ts';

export type SimpleLine = Exclude<LineNode, { readonly type: CustomKind }>;

export function nodeOf(kind: LineKind): LineNode['type'] {
  return specOf(kind).isRemark ? 'remark' : (kind as Exclude<LineKind, RemarkKind>);
}

function attrsOf(kind: LineKind): Readonly<Record<string, RichAttr>> {
  const { isRemark, attrs, choices = {} } = specOf(kind);
  if (isRemark) return { id: ID, kind: oneOf('information', REMARK_KINDS), settled: FLAG };
  const chosen = Object.entries(choices).map(([field, ids]) => [
    field,
    oneOf(null, [...Object.keys(ids), null]),
  ]);
  return { id: ID, ...attrs, ...Object.fromEntries(chosen) };
}

/** The attributes of each node that holds a line, in the order of the JSON Schema. */
export const LINE_NODES = new Map(ALL_LINE_KINDS.toSorted().map((kind) => [nodeOf(kind), attrsOf(kind)]));

export function isLine(node: { readonly type: string }): node is LineNode {
  return LINE_NODES.has(node.type as LineNode['type']);
}

export function isSimpleLine(node: { readonly type: string }): node is SimpleLine {
  return isLine(node) && !specOf(kindOf(node)).attrs;
}

export function kindOf(line: SimpleLine): SimpleKind;
export function kindOf(line: LineNode): LineKind;
export function kindOf(line: LineNode): LineKind {
  return line.type === 'remark' ? line.attrs.kind : line.type;
}

export interface FieldChoice {
  readonly id: ChoiceId;
  readonly field: string;
  /** As stored: the id, or `true` for a checkbox. */
  readonly value: string | true;
  readonly words: Translations;
}

export function choicesOf(kind: LineKind): readonly FieldChoice[] {
  const { isRemark, choices = {} } = specOf(kind);
  return Object.entries(choices).flatMap(([field, ids]) =>
    Object.entries(ids).map(([id, words]) => ({ id: id as ChoiceId, field, value: isRemark ?? id, words })),
  );
}

/** What its fields are set to. */
export function chosenIn(line: LineNode): readonly FieldChoice[] {
  return choicesOf(kindOf(line)).filter(({ field, value }) => Reflect.get(line.attrs, field) === value);
}

/** Whether it is a remark whose checkbox is ticked. */
export function isSettled(line: LineNode): boolean {
  return line.type === 'remark' && chosenIn(line).length > 0;
}

/** What the interface calls a line: "Question" or "Question, answered". */
export function lineLabel(line: LineNode, t: (key: MessageKey) => string): string {
  return [t(`editor.kind.${kindOf(line)}`), ...chosenIn(line).map(({ id }) => t(`editor.chosen.${id}`))].join(
    ', ',
  );
}

export function simpleLine(
  kind: SimpleKind,
  id: string,
  content: readonly RichInline[],
  chosen: readonly FieldChoice[] = [],
): SimpleLine {
  const given = new Map<string, unknown>(chosen.map(({ field, value }) => [field, value]))
    .set('id', id)
    .set('kind', kind);
  const attrs = Object.entries(attrsOf(kind)).map(([name, { fallback }]) => [
    name,
    given.get(name) ?? fallback,
  ]);
  return {
    type: nodeOf(kind),
    attrs: Object.fromEntries(attrs),
    ...(content.length > 0 && { content }),
  } as SimpleLine;
}
