// Quorum's own exports label every decision, motion and remark in bold, as in "Motion M3". No other line is read as one.

import type { DecisionId } from '../../domain/ids.ts';
import { lineName } from '../../domain/registers/line-numbers.ts';
import { VOTING_WORDS } from '../../domain/voting/voting-words.ts';
import { LINE_KINDS, SIMPLE_KINDS, type SimpleKind } from '../../text/line-kinds.ts';
import { choicesOf, simpleLine } from '../../text/line-nodes.ts';
import type { RichBlock, RichInline } from '../../text/rich-text.ts';
import type { TextContext } from './action-node.ts';
import { inlineText, isBoldInline, joinInline, sliceInline } from './rich-inline.ts';

type Kind = 'decision' | 'motion' | SimpleKind;

const AMENDMENTS: readonly string[] = VOTING_WORDS.amendment.map((name) => `${name} M`);
const KINDS: ReadonlyMap<string, Kind> = new Map([
  ...(['decision', 'motion', ...SIMPLE_KINDS] as const).flatMap((kind) =>
    LINE_KINDS[kind].names.map((name) => [`${name} ${LINE_KINDS[kind].letter}`, kind] as const),
  ),
  ...AMENDMENTS.map((head) => [head, 'motion'] as const),
]);

export const PRINTED_LABEL: string = `(${[...KINDS.keys()].join('|')})([1-9]\\d{0,5}[b-y]?):?`;
const LABEL: RegExp = new RegExp(`^${PRINTED_LABEL}(?: |$)`);

export const printedKind = (text: string): Kind | undefined => KINDS.get(LABEL.exec(text)?.[1] ?? '');

/** Reads a labelled paragraph, and notes its number. `null` for other paragraphs and other people's documents. */
export function printedLine(
  lines: readonly (readonly RichInline[])[],
  at: number,
  { printed, newId, report }: TextContext,
): RichBlock | null {
  if (!printed || !isBoldInline(lines[0]?.[0])) return null;
  const all = joinInline(lines);
  const [label = '', head = '', number = ''] = LABEL.exec(inlineText(all)) ?? [];
  const kind = KINDS.get(head);
  if (!kind) return null;
  const [id, content] = [newId() as DecisionId, sliceInline(all, label.length)];
  report.read(at, label, kind);
  printed.set(lineName(LINE_KINDS[kind].letter, id), number);
  if (kind === 'decision') return { type: kind, attrs: { id, replaces: null }, content };
  if (kind !== 'motion') return withChoice(kind, id, content);
  const amendment = AMENDMENTS.includes(head);
  return {
    type: kind,
    attrs: { id, amendment, amends: null, mover: null, seconder: null, result: null },
    content,
  };
}

/** "Who pays? · answered" is a ticked question. */
function withChoice(kind: SimpleKind, id: string, content: readonly RichInline[]): RichBlock {
  const text = inlineText(content).trimEnd();
  const at = text.lastIndexOf(' · ');
  const chosen = choicesOf(kind).filter(({ words }) => at >= 0 && words.includes(text.slice(at + 3)));
  return simpleLine(kind, id, chosen.length > 0 ? sliceInline(content, 0, at) : content, chosen);
}
