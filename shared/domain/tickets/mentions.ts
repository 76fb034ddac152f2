// Finds the tickets that a text names. Their links are derived wherever the text is shown, and are never stored in it.

import type { RichInline, TextNode } from '../../text/rich-text.ts';
import { repositoryOf, type Tracker } from './tracker.ts';

export interface Mention {
  /** As written: "DM-23818", "#12", "owner/repo#12". */
  readonly name: string;
  readonly href: string;
  readonly index: number;
}

/** The title that tells a derived link in Quorum's Markdown from a stored one. */
export const TICKET_TITLE = 'Open ticket';

/** Addresses are matched only to be passed over. */
const ADDRESS = String.raw`\b(?:https?://|www\.)\S+`;
const END = String.raw`(?![\w\p{sc=Latin}@-]|\.[a-z\d])`;
const KEYS = new RegExp(
  String.raw`${ADDRESS}|(?<![\w\p{sc=Latin}-])([A-Z][A-Z0-9_]{1,15})-([1-9]\d{0,8})${END}`,
  'gu',
);
const NUMBERS = new RegExp(
  String.raw`${ADDRESS}|(?<![\w\p{sc=Latin}&#.-])((?<![./])\w[\w-]{0,38}/(?!\.+#)[\w.-]{1,100})?#([1-9]\d{0,8})${END}`,
  'gu',
);

export function findMentions(text: string, tracker: Tracker | null): readonly Mention[] {
  if (!tracker) return [];
  const { prefix, projects } = tracker;
  return [...text.matchAll(projects.length > 0 ? KEYS : NUMBERS)].flatMap((match) => {
    const { 0: name, 1: scope, 2: number, index } = match;
    if (!number) return [];
    if (!scope) return { name, index, href: prefix + number };
    if (projects.length > 0) return projects.includes(scope) ? { name, index, href: prefix + name } : [];
    const site = repositoryOf(tracker)?.site;
    return site ? { name, index, href: `${site}/${scope}/issues/${number}` } : [];
  });
}

/** The address for an entry of an item's Tickets field, which stores "#12" as "12". */
export function hrefOfTicket(name: string, tracker: Tracker | null): string | null {
  const written = /^\d+$/.test(name) ? `#${name}` : name;
  return findMentions(written, tracker).find((each) => each.name === written)?.href ?? null;
}

/** Cuts the runs of a line where tickets start and end, and gives those parts their address. A key may span runs. */
export function splitAtMentions<R extends { readonly text: string }>(
  runs: readonly R[],
  tracker: Tracker | null,
  mayLink: (run: R) => boolean = () => true,
): readonly (R & { readonly ticket?: string })[] {
  if (!tracker) return runs;
  const line = runs.map((run) => (mayLink(run) ? run.text : ' '.repeat(run.text.length))).join('');
  const mentions = findMentions(line, tracker);
  if (mentions.length === 0) return runs;
  let [at, next] = [0, 0];
  return runs.flatMap((run) => {
    const [start, end] = [at, at + run.text.length];
    const parts: (R & { readonly ticket?: string })[] = [];
    while (at < end) {
      const { index = end, name = '', href = '' } = mentions[next] ?? {};
      const isInside = at >= index;
      const to = Math.min(end, isInside ? index + name.length : index);
      parts.push({ ...run, text: run.text.slice(at - start, to - start), ...(isInside && { ticket: href }) });
      if (isInside && to === index + name.length) next += 1;
      at = to;
    }
    return parts;
  });
}

export type LinkedText = TextNode & { readonly ticket?: string };

/** The same for rich text, where code and links stay as they are. */
export function withMentions(
  nodes: readonly RichInline[],
  tracker: Tracker | null,
): readonly (Exclude<RichInline, TextNode> | LinkedText)[] {
  if (!tracker) return nodes;
  return splitAtMentions(
    nodes.map((node) => (node.type === 'text' ? node : { ...node, text: '\n' })),
    tracker,
    (node) => node.type === 'text' && !node.marks?.some(({ type }) => type === 'code' || type === 'link'),
  );
}
