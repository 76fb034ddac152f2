// Every kind of line, plain and with each of its choices. A new kind is tested by being in LINE_KINDS.

import { ALL_LINE_KINDS, type LineKind } from '../../../shared/text/line-kinds.ts';
import { choicesOf, type FieldChoice, nodeOf } from '../../../shared/text/line-nodes.ts';
import type { RichDoc } from '../../../shared/text/rich-text.ts';
import { checkRichDoc } from '../../../shared/text/rich-text-check.ts';

export const WORDS = 'The roof (north) leaks';

export interface LineCase {
  readonly title: string;
  readonly kind: LineKind;
  readonly choice: FieldChoice | null;
}

export const LINE_CASES: readonly LineCase[] = ALL_LINE_KINDS.flatMap((kind) =>
  [null, ...choicesOf(kind)].map((choice) => ({ title: `${kind} ${choice?.id ?? ''}`, kind, choice })),
);

/** A text of that one line, with the id "line". */
export function textWith({ kind, choice }: LineCase): RichDoc {
  const type = nodeOf(kind);
  const attrs = {
    id: 'line',
    ...(type === 'remark' && { kind }),
    ...(choice && { [choice.field]: choice.value }),
  };
  const words = [{ type: 'text', text: WORDS }];
  const content = kind === 'actionItem' ? [{ type: 'paragraph', content: words }] : words;
  const checked = checkRichDoc({ type: 'doc', content: [{ type, attrs, content }] });
  if (!checked.ok) throw new Error(`${checked.error.path} ${checked.error.problem}`);
  return checked.value;
}

export const withoutIds = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (key, each) => (key === 'id' ? undefined : each)));
