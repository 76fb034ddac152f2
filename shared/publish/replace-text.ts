// Search and replace in every string of a record. Unchanged parts keep their identity.

import type { RichMark } from '../text/rich-text.ts';
import { safeHref } from '../text/safe-href.ts';

export type Replacement = readonly [pattern: RegExp, replace: (match: string) => string];

interface Inline {
  readonly type?: string;
  readonly text?: string;
  readonly marks?: readonly RichMark[];
}

/** The patterns must be global. A match may span text nodes of different styles. */
export function replaceText<T>(value: T, rules: readonly Replacement[]): T {
  if (typeof value === 'string')
    return rules.reduce<string>((text, [pattern, replace]) => text.replace(pattern, replace), value) as T;
  if (typeof value !== 'object' || value === null) return value;
  const isRun = Array.isArray(value) && value.some((node) => node?.type === 'text');
  let result: T = isRun ? (rules.reduce<readonly Inline[]>(acrossNodes, value) as T) : value;
  for (const key in result) {
    const mapped = key === 'type' ? result[key] : replaceText(result[key], rules);
    if (mapped === result[key]) continue;
    if (result === value) result = Object.assign(Array.isArray(value) ? [] : {}, value);
    result[key] = mapped;
  }
  return result === value ? value : (withoutLink(result as Inline, (href) => safeHref(href) === null) as T);
}

/** A link whose target was replaced leads nowhere, and becomes plain text. */
function withoutLink(node: Inline, isGone: (href: string) => boolean): Inline {
  if (node.type !== 'text' || !node.marks) return node;
  const { marks: all, ...plain } = node;
  const marks = all.filter((mark) => mark.type !== 'link' || !isGone(mark.attrs.href));
  return marks.length > 0 ? { ...plain, marks } : plain;
}

function acrossNodes(nodes: readonly Inline[], [pattern, replace]: Replacement): readonly Inline[] {
  const texts = nodes.map((node) => node.text ?? '\n');
  const whole = texts.join('');
  if (whole.replace(pattern, replace) === whole) return nodes;
  const letters = whole.split('');
  for (const { index, 0: match } of whole.matchAll(pattern)) {
    const put = replace(match);
    // The letters that stay at either end keep their style.
    let [head, tail] = [0, 0];
    while (head < match.length - 1 && match[head] === put[head]) head += 1;
    while (head + tail < Math.min(match.length - 1, put.length) && match.at(-1 - tail) === put.at(-1 - tail))
      tail += 1;
    letters.fill('', index + head, index + match.length - tail)[index + head] = put.slice(
      head,
      put.length - tail,
    );
  }
  let at = 0;
  return nodes.flatMap((node, i) => {
    const from = at;
    at += texts[i]?.length ?? 0;
    const text = letters.slice(from, at).join('');
    if (text === '') return [];
    if (node.type !== 'text' || text === node.text) return [node];
    // A number that was cut must not stay behind as the target of its link.
    return [withoutLink({ ...node, text }, (href) => /^tel:/i.test(href))];
  });
}
