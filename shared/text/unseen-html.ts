// Parts of pasted or imported HTML that a reader does not see. Tracked changes count as accepted.

type Attributes = Readonly<Record<string, string | undefined>>;

export type UnseenKind = 'comment' | 'deletion' | 'hidden';

const COMMENT_CLASS = /\b(?:msocom(?:anch|anchor|txt|off)|MsoCommentText)\b/i;
const COMMENT_STYLE = /(?:^|;)mso-(?:element|special-character):comment/i;
const OUT_OF_SIGHT =
  /(?:^|;)(?:display:none|mso-hide:all|opacity:0(?![.\d])|clip:rect\([01]px|clip:rect\(0[ ,])|^(?=.*overflow:hidden)(?=(?:.*;)?(?:max-)?height:0(?![.\d]))/i;
const NO_COLOR = /^(?:transparent|#(?:\w{3}0|\w{6}00)|(?:rgb|hsl)a?\((?:(?:[^,]*,){3}|[^/]*\/) ?0%?\))$/i;
/** These draw letters that have no color of their own. */
const PAINTED = /background-clip:text|background:[^;]* text\b|text-(?:shadow|stroke|fill-color):(?!none)/i;

/** Why an element is unseen with all that it holds; `null` if it shows. `style` is as `StyleOf` gives it. */
export function unseenAs(tag: string, attrs: Attributes, style: string): UnseenKind | null {
  if (tag === 'comment' || COMMENT_CLASS.test(attrs.class ?? '') || COMMENT_STYLE.test(style))
    return 'comment';
  if (trackedChange(tag, attrs) === 'del') return 'deletion';
  return attrs.hidden !== undefined || OUT_OF_SIGHT.test(style) ? 'hidden' : null;
}

/** The inherited properties that hide text. An element inside can show its own text again. */
export interface Ink {
  readonly isInvisible: boolean;
  readonly hasNoSize: boolean;
  readonly isClear: boolean;
  readonly isPainted: boolean;
}

export const PLAIN_INK: Ink = { isInvisible: false, hasNoSize: false, isClear: false, isPainted: false };

export function inkOf(tag: string, attrs: Attributes, style: string, around: Ink): Ink {
  const visibility = /(?:^|;)visibility:([vhc])/i.exec(style)?.[1];
  const size = /(?:^|;)font-size:([\d.]+|\w)/i.exec(style)?.[1];
  const color = /(?:^|;)color:(?!inherit)([^;]*)/i.exec(style)?.[1] ?? attrs.color;
  return {
    isInvisible: visibility ? !/v/i.test(visibility) : around.isInvisible,
    hasNoSize: size ? Number(size) === 0 : around.hasNoSize,
    isClear: color ? NO_COLOR.test(color) : around.isClear && tag !== 'a',
    isPainted: around.isPainted || PAINTED.test(style),
  };
}

/** A `del` without Word's author is struck text, as a wiki writes it. */
export function trackedChange(
  tag: string,
  { class: classes = '', cite = '' }: Attributes,
): 'del' | 'ins' | null {
  if ((tag === 'del' || tag === 'ins') && cite.startsWith('mailto:')) return tag;
  if (/\b(?:msoDel\b|TrackChangeTextDeletion)/i.test(classes)) return 'del';
  return /\b(?:msoIns\b|TrackChangeTextInsertion)/i.test(classes) ? 'ins' : null;
}
