// Tags that minutes only talk about, as in "the <script> tag must go". Read as HTML, they would vanish, and some would take
// the rest of the document with them.

const TAG = /<(\/?)([a-z][a-z\d]*)(\s[^<>]{0,2000})?>/gi;
/** The parser hides their content, or takes it as raw text. */
const SWALLOWS =
  /^(?:head|title|script|style|template|noscript|noframes|noembed|iframe|object|svg|math|canvas|audio|video|datalist|select|textarea|xmp|plaintext)$/;
/** These are complete without a closing tag. */
const NEEDS_NO_END = /^(?:br|hr|wbr|img|input|col|source|p|li|d[td]|t[rdh]|thead|tbody|tfoot|colgroup)$/;
/** Some keyboards type a backtick for an apostrophe, and some writers for an opening quote. */
export const CODE_SPAN: RegExp = /(?<![\p{L}\d])`[^`'\n]{1,200}`(?![\p{L}\d])/gu;

/** The lines that no fence encloses. */
export function outsideFences(lines: readonly string[]): string[] {
  let fence: string | null = null;
  return lines.filter((line) => {
    const mark = /^\s{0,8}(`{3,}|~{3,})/.exec(line)?.[1];
    const wasInside = fence !== null;
    if (mark && (fence === null || mark.startsWith(fence))) fence = fence === null ? mark : null;
    return !wasInside && fence === null;
  });
}

/**
 * Gives a function that escapes the tags which these lines never close. With `keepsHidden` it also escapes closed ones whose
 * content would not show, and comments.
 */
export function escapeMentionedTags(
  lines: readonly string[],
  keepsHidden: boolean,
): (html: string) => string {
  const counts = new Map<string, { opened: number; closed: number; hasAttributes: boolean }>();
  for (const line of outsideFences(lines)) {
    if (!line.includes('<')) continue;
    for (const [, slash, tag = '', attributes] of line.replace(CODE_SPAN, '').matchAll(TAG)) {
      const count = counts.get(tag.toLowerCase()) ?? { opened: 0, closed: 0, hasAttributes: false };
      count[slash ? 'closed' : 'opened'] += 1;
      count.hasAttributes ||= attributes !== undefined;
      counts.set(tag.toLowerCase(), count);
    }
  }
  const names = [...counts].flatMap(([name, { opened, closed, hasAttributes }]) => {
    const isMentioned = SWALLOWS.test(name)
      ? keepsHidden || opened > closed
      : closed === 0 && !hasAttributes && !NEEDS_NO_END.test(name);
    return isMentioned ? name : [];
  });
  const showComments = (html: string): string => (keepsHidden ? html.replaceAll('<!--', '&lt;!--') : html);
  if (names.length === 0) return showComments;
  const mentioned = new Set(names);
  return (html) =>
    showComments(html).replace(/<(?=\/?([a-z][a-z\d]*)[\s>])/gi, (open, tag: string) =>
      mentioned.has(tag.toLowerCase()) ? '&lt;' : open,
    );
}
