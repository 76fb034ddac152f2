import { type Fields, flatten, sameValue, type TreeReader } from '../../flatten.ts';
import type { RichBlock, RichDoc, RichInline } from '../../rich-text.ts';
import { EMPTY_RICH_DOC } from '../../rich-text.ts';
import { textOf, toRuns } from '../../runs.ts';
import type { Line, SharedText } from '../model.ts';
import { readRichText } from '../read/read-rich-text.ts';
import { indexOf, type TextIndex } from '../read/text-index.ts';
import { type Draft, newDraft } from './draft.ts';
import { findRemoved, matchRemoved } from './match.ts';
import { reconcile } from './reconcile.ts';
import { storeGhosts } from './settle.ts';

interface PlainNode {
  readonly type: string;
  readonly attrs?: Fields;
  readonly content?: readonly PlainNode[];
}

const PLAIN: TreeReader<PlainNode> = {
  type: (node) => node.type,
  attrs: (node) => node.attrs ?? {},
  children: (node) => node.content ?? [],
};

export function draftsOf(blocks: readonly RichBlock[]): Draft[] {
  return flatten<PlainNode>(blocks, PLAIN).map(({ node, fields }) =>
    newDraft(fields, toRuns((node.content ?? []) as readonly RichInline[], fields.type === 'codeBlock')),
  );
}

/** Makes a text say `content`. Lines and words that it has already keep their identity. */
export function replaceText(text: SharedText, content: RichDoc): void {
  if (sameValue(text.length > 0 ? readRichText(text).doc : EMPTY_RICH_DOC, content)) return;
  const index = indexOf(text);
  const isFirst = text.length === 0;
  const draft = (): Draft[] => matchedDrafts(index.layout().lines, content);
  reconcile(index, withoutGhosts(index, draft), () => false, isFirst ? 'edit' : 'rewrite');
}

function matchedDrafts(lines: readonly Line[], content: RichDoc): Draft[] {
  const drafts = draftsOf(content.content);
  matchRemoved(
    findRemoved(lines, drafts).filter(({ line }) => line.segments.length > 0),
    drafts,
    true,
  );
  matchByPlace(lines, drafts);
  for (const draft of drafts) {
    const { spans = [] } = draft.origin ?? {};
    if (spans.some(({ ghost }) => ghost) && textOf(spans) === textOf(draft.runs)) draft.kept = null;
  }
  return drafts;
}

/** Drafts whose changed lines hold stored characters only. `draft` is called again if some had to be stored first. */
export function withoutGhosts(index: TextIndex, draft: () => Draft[]): Draft[] {
  const drafts = draft();
  const unchanged = new Set(drafts.flatMap(({ kept, origin }) => (kept ? [] : [origin])));
  const changed = index.layout().lines.filter((line) => !unchanged.has(line));
  return storeGhosts(index, changed) ? draft() : drafts;
}

/** A line that was rewritten completely is still the one between its neighbours. */
export function matchByPlace(lines: readonly Line[], drafts: readonly Draft[]): void {
  const places = new Map<Line | null, number>(lines.map((line, i) => [line, i]));
  const taken = new Set(drafts.map(({ origin }) => origin));
  let next = 0;
  for (const draft of drafts) {
    const line = lines[next];
    if (!draft.origin && line && !taken.has(line)) {
      draft.origin = line;
      taken.add(line);
    }
    next = (places.get(draft.origin) ?? next - 1) + 1;
  }
}
