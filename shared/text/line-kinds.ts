// The kinds of line that minutes track. What differs by layer (icons, translations) is a `Record<LineKind, ...>` there,
// so a kind added here does not compile until every layer knows it. See docs/line-kinds.md.

interface KindSpec {
  /** The rich text node that holds it. Kinds without fields of their own share `remark`. */
  readonly node: 'actionItem' | 'decision' | 'remark';
  /** Also part of the Markdown format. */
  readonly name: string;
  /** Starts its number (Q3) and, typed with a colon, creates the line. Unique; publications store it. */
  readonly letter: Uppercase<string>;
  /** For a line with a checkbox, which is followed up until it is ticked. */
  readonly followUp: {
    /** Its state once ticked. Also part of the Markdown format. */
    readonly settled: string;
  } | null;
}

/** In menu order. The keys are stored in documents and files. */
export const LINE_KINDS = {
  decision: { node: 'decision', name: 'Decision', letter: 'D', followUp: null },
  actionItem: {
    node: 'actionItem',
    name: 'Action item',
    letter: 'A',
    followUp: { settled: 'done' },
  },
  information: { node: 'remark', name: 'Information', letter: 'I', followUp: null },
  question: {
    node: 'remark',
    name: 'Question',
    letter: 'Q',
    followUp: { settled: 'answered' },
  },
  topic: {
    node: 'remark',
    name: 'Parked topic',
    letter: 'T',
    followUp: { settled: 'taken up' },
  },
} as const satisfies Readonly<Record<string, KindSpec>>;

export type LineKind = keyof typeof LINE_KINDS;

export type RemarkKind = {
  [K in LineKind]: (typeof LINE_KINDS)[K]['node'] extends 'remark' ? K : never;
}[LineKind];

export const ALL_LINE_KINDS = Object.keys(LINE_KINDS) as readonly LineKind[];

export const REMARK_KINDS: readonly RemarkKind[] = ALL_LINE_KINDS.filter(
  (kind): kind is RemarkKind => LINE_KINDS[kind].node === 'remark',
);

export function isRemarkKind(value: unknown): value is RemarkKind {
  return REMARK_KINDS.some((kind) => kind === value);
}

type FollowUpKind = {
  [K in LineKind]: (typeof LINE_KINDS)[K]['followUp'] extends null ? never : K;
}[LineKind];

export function needsFollowUp(kind: LineKind): kind is FollowUpKind {
  return LINE_KINDS[kind].followUp !== null;
}

/** What to type at the start of a line: "q:". */
export function typedPrefix(kind: LineKind): string {
  return `${LINE_KINDS[kind].letter.toLowerCase()}:`;
}

/** "answered", "taken up"; '' for a kind without a checkbox. */
export function settledWord(kind: LineKind): string {
  return LINE_KINDS[kind].followUp?.settled ?? '';
}

/** The settled word, or '' while the remark is open. */
export function remarkState(remark: { readonly kind: RemarkKind; readonly settled: boolean }): string {
  return remark.settled ? settledWord(remark.kind) : '';
}
