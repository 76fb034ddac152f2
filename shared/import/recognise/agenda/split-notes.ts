// Tells preparation from minutes in the one cell or section where a page keeps both.

import { markerOf } from '../../../grammar/markers.ts';
import { readVote, resultOf } from '../../../grammar/result.ts';
import { NEAR, sentencesOf } from '../../rich-text/motion-draft.ts';
import { printedKind } from '../../rich-text/printed-lines.ts';
import {
  hasBlock,
  headingLevel,
  isBlank,
  isElement,
  isList,
  linesOf,
  oneLine,
  textOf,
} from '../../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../../tree/html-tree.ts';
import { textLabel } from '../vocabulary.ts';

export interface SplitNotes {
  readonly prep: readonly HtmlNode[];
  readonly minutes: readonly HtmlNode[];
  /** Labels that were read and are in neither text. */
  readonly labels: readonly { readonly line: number; readonly text: string }[];
  /** False when the page does not say which is which. */
  readonly sure: boolean;
}

/** By labels, else by a rule across, else by two pieces side by side, else by whether anything came out of it. */
export function splitNotes(nodes: readonly HtmlNode[]): SplitNotes {
  const filled = nodes.filter((node) => isElement(node, 'hr') || !isBlank([node]));
  if (filled.length === 0) return split([], []);
  const inner = filled.length === 1 && isElement(filled[0], 'div') ? filled[0].children : [];
  const said = byLabels(filled) ?? byRule(filled) ?? byPieces(filled) ?? byLabels(inner) ?? byRule(inner);
  return (
    said ?? {
      ...(hasOutcome(nodes) || hasVotedMotion(nodes) ? split([], nodes) : split(nodes, [])),
      sure: false,
    }
  );
}

/** The text of a meeting that was held: all of it is minutes, unless labels divide it. */
export function splitMinutes(nodes: readonly HtmlNode[]): SplitNotes {
  return byLabels(nodes) ?? split([], nodes);
}

function split(prep: readonly HtmlNode[], minutes: readonly HtmlNode[]): SplitNotes {
  return { prep, minutes, labels: [], sure: true };
}

function byLabels(nodes: readonly HtmlNode[]): SplitNotes | null {
  const prep: HtmlNode[] = [];
  const minutes: HtmlNode[] = [];
  const labels: { line: number; text: string }[] = [];
  let into = prep;
  for (const node of nodes) {
    const label = isLabel(node) ? textLabel(textOf([node])) : null;
    if (label === null) into.push(node);
    else {
      into = label === 'prep' ? prep : minutes;
      labels.push({ line: isElement(node) ? node.line : 0, text: textOf([node]) });
    }
  }
  return labels.length > 0 ? { prep, minutes, labels, sure: true } : null;
}

/** A heading, or a paragraph that is bold as a whole. */
function isLabel(node: HtmlNode): node is HtmlElement {
  if (!isElement(node)) return false;
  if (headingLevel(node) !== null || isElement(node, 'b', 'strong')) return true;
  const own = node.children.filter((child) => !isBlank([child]));
  return isElement(node, 'p', 'div') && own.length === 1 && isElement(own[0], 'b', 'strong');
}

function byRule(nodes: readonly HtmlNode[]): SplitNotes | null {
  const at = nodes.findIndex((node) => isElement(node, 'hr'));
  return at < 0 ? null : split(nodes.slice(0, at), nodes.slice(at + 1));
}

/** Two or more boxes: the first was written before. Boxes that are single lines are just lines. */
function byPieces(nodes: readonly HtmlNode[]): SplitNotes | null {
  const areBoxes = nodes.length > 1 && nodes.every((node) => isElement(node, 'div'));
  return areBoxes && nodes.some((box) => box.children.some(hasBlock))
    ? split(nodes.slice(0, 1), nodes.slice(1))
    : null;
}

/** An action item or a decision anywhere in the text. */
export function hasOutcome(nodes: readonly HtmlNode[]): boolean {
  return nodes.some((node) => {
    if (node.type === 'text') return markerOf(oneLine(node.text)) !== null;
    if (node.corrected && node.corrected.role !== 'rest') return node.corrected.role !== 'text';
    if (isList(node) || node.children.some(hasBlock)) return hasOutcome(node.children);
    const text = textOf([node]);
    return markerOf(text) !== null || printedKind(text) !== undefined || hasOutcome(node.children);
  });
}

/** An agenda may give notice of a motion, or say that it is withdrawn or postponed, but cannot know its vote. */
function hasVotedMotion(nodes: readonly HtmlNode[]): boolean {
  let moved = -1;
  return linesOf(nodes)
    .flatMap((line) => sentencesOf(line, () => true))
    .some(({ sentence, said }, i) => {
      if (said) moved = i;
      const vote =
        moved < 0 ? null : readVote(sentence, said?.hasWording ? 'own' : i - moved > NEAR ? 'far' : 'near');
      const result = vote && resultOf([vote]);
      return result !== null && result.stated !== 'withdrawn' && result.stated !== 'postponed';
    });
}
