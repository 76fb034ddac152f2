// Parts of pasted or imported HTML that are not its text. Tracked changes count as accepted.

type Attributes = Readonly<Record<string, string | undefined>>;

const COMMENT_CLASS = /\b(?:msocom(?:anch|anchor|txt|off)|MsoCommentText)\b/i;
const UNSEEN_STYLE = /(?:^|;)\s*(?:display\s*:\s*none|mso-(?:element|special-character):\s*comment)/i;

/** Hidden elements, margin comments and their anchors, and tracked deletions. */
export function isUnseen(tag: string, attrs: Attributes): boolean {
  return (
    attrs.hidden !== undefined ||
    UNSEEN_STYLE.test(attrs.style ?? '') ||
    COMMENT_CLASS.test(attrs.class ?? '') ||
    tag === 'comment' ||
    trackedChange(tag, attrs) === 'del'
  );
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
