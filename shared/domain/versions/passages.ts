// The passages of a meeting: each line of its texts, each picture, and each field that somebody typed. They are found by
// shape, so that a new kind of line is covered too.

import { LINE_NODES } from '../../text/line-nodes.ts';
import { textAttrs } from '../../text/rich-text-attrs.ts';
import { ALL_FIELDS } from '../fields/tables.ts';
import type { Attachment } from '../meeting.ts';
import { formatEstimate, hasRemark, parseEstimate } from '../plan/estimate.ts';

/** What stands in place of a passage that was erased or is withheld. */
export const GAP = '[…]';

export interface Passage {
  /** With the addresses of its links. Of a picture: its content hash and its description. */
  readonly words: string;
  /** The file name of a picture. */
  readonly picture?: string;
}

interface Node {
  readonly type?: string;
  readonly text?: string;
  readonly attrs?: Readonly<Record<string, unknown>>;
  readonly marks?: readonly Node[];
  readonly content?: readonly Node[];
}

const TYPED_FIELDS: ReadonlySet<string> = new Set([
  // A version stores no email addresses.
  ...ALL_FIELDS.flatMap(([name, { typed }]) => (typed && name !== 'email' ? name : [])),
  // These belong to a reviewed task, the page layout and a vote.
  ...['text', 'footer', 'wording'],
  ...textAttrs(LINE_NODES.values()),
]);
const LENGTHS = new Set(ALL_FIELDS.flatMap(([name, { type }]) => (type === 'length' ? name : [])));
/** In a version, these lists hold only ids, times and the names of writers. */
const SKIPPED: ReadonlySet<string> = new Set(['run', 'publications', 'comments']);
const GAP_LINE = { type: 'paragraph', content: [{ type: 'text', text: GAP }] } as const;

/** Whether a field's value is only a length such as "30 min", which is never erased: planned times depend on it. */
export function isBareLength(field: string, value: unknown): boolean {
  return LENGTHS.has(field) && typeof value === 'string' && !hasRemark(value);
}

/** What replaces a field's text. A length loses its remark and keeps its minutes. */
function gapFor(field: string, text: string): string {
  const length = LENGTHS.has(field) && parseEstimate(text);
  return length ? formatEstimate(length) + (length.sure ? '' : '?') : GAP;
}

/**
 * `value` with a gap for each passage that `isGone`. `place` is its path in `value`, which tells nothing of its words and
 * is the same after other gaps were made. With `wholeLines`, a task or decision goes with all its fields.
 */
export function withGaps<T>(
  value: T,
  files: readonly Attachment[],
  isGone: (passage: Passage, place: string) => boolean,
  wholeLines = false,
): T {
  const goes = (words: string, place: string): boolean =>
    words.trim() !== '' && words !== GAP && isGone({ words }, place);
  function visit(part: unknown, key: string, place: string): unknown {
    if (typeof part === 'string')
      return TYPED_FIELDS.has(key) && !isBareLength(key, part) && goes(part, place)
        ? gapFor(key, part)
        : part;
    if (typeof part !== 'object' || part === null || SKIPPED.has(key)) return part;
    if (Array.isArray(part)) return part.map((entry, i) => visit(entry, key, `${place}/${i}`));
    const node: Node = part;
    if (node.type === 'image' && key === 'content') {
      const file = files.find(({ id }) => id === node.attrs?.file);
      const words = `${file?.sha256 ?? node.attrs?.file} ${node.attrs?.alt}`;
      return isGone({ words, picture: file?.name ?? '' }, place) ? GAP_LINE : part;
    }
    const isLine = node.content?.some(({ type }) => type === 'text');
    const content: readonly Node[] | false | undefined = isLine
      ? goes(wordsOf(node), place) && GAP_LINE.content
      : node.content?.map((child, i) => visit(child, 'content', `${place}/${i}`) as Node);
    const isGap = content && (isLine || content[0]?.content === GAP_LINE.content);
    if (isGap && wholeLines && node.attrs?.id) return GAP_LINE;
    return Object.fromEntries(
      Object.entries(part).map(([name, field]) => [
        name,
        name === 'content' ? content || field : visit(field, name, `${place}/${name}`),
      ]),
    );
  }
  return visit(value, '', '') as T;
}

function wordsOf({ content = [] }: Node): string {
  const text = content.map((node) => node.text ?? '\n').join('');
  const links = content.flatMap(({ marks = [] }) => marks.flatMap(({ attrs }) => attrs?.href ?? []));
  return [text, ...new Set(links.filter((href) => !text.includes(String(href))))].join(' ');
}

/** Each once, by its words, in reading order. */
export function passagesIn(value: unknown, files: readonly Attachment[]): ReadonlyMap<string, Passage> {
  const found = new Map<string, Passage>();
  withGaps(value, files, (passage) => !found.set(passage.words, passage));
  return found;
}
