// The names in a piece of a page, where a link may mark a person.

import { looksLikeName, type Names, splitNames } from '../../../grammar/names.ts';
import { contains, isBlank, isBlock, isElement, textOf } from '../../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../../tree/html-tree.ts';

/** The names of a cell: each link to a person is one, the words between are taken apart. */
export function namesOf(nodes: readonly HtmlNode[]): Names {
  const words = (node: HtmlNode): string => {
    if (node.type === 'text') return node.text;
    if (isPersonLink(node)) return `\0${linkName(node)}\0`;
    const inner = node.children.map(words).join('');
    return node.tag === 'br' || isBlock(node) ? `\n${inner}\n` : inner;
  };
  const runs = nodes.map(words).join('').split('\0');
  const found = runs.map((text, i) =>
    i % 2 === 1 ? { names: [text], notes: [], rest: [] } : splitNames(text),
  );
  const all = (key: keyof Names): string[] => found.flatMap((one) => one[key]);
  return { names: [...new Set(all('names'))], notes: all('notes'), rest: all('rest') };
}

/** A few words in a script without capitals, other than "everybody" and "undecided". */
const CASELESS_NAME =
  /^(?!全[員员体體]|所有人|[未待]定|전원|미정|الجميع|כולם)(?:(?:^|[ ・·])\p{Lo}[\p{Lo}\p{Lm}\p{M}]{0,11}){1,4}$/u;

/** The names of a cell whose column is known to hold people. */
export function namesInColumn(nodes: readonly HtmlNode[]): Names {
  const { names, notes, rest } = namesOf(nodes);
  const split = (text: string): string[] => text.split(/[、，،] ?/);
  const caseless = rest.filter((text) => split(text).every((name) => CASELESS_NAME.test(name)));
  return {
    names: [...new Set([...names, ...caseless.flatMap(split)])],
    notes,
    rest: rest.filter((text) => !caseless.includes(text)),
  };
}

/** True when nothing but people is mentioned. */
export function areNames(nodes: readonly HtmlNode[]): boolean {
  const { names, rest } = namesOf(nodes);
  return names.length > 0 && rest.length === 0;
}

/** Attributes by which a wiki marks a link or word as a person. */
export function isPersonMark(attrs: HtmlElement['attrs']): boolean {
  return 'data-mention-id' in attrs || /\buser-?(?:link|mention)\b/i.test(attrs.class ?? '');
}

function isPersonLink(element: HtmlElement): boolean {
  if (isBlank(element.children) || contains(element, isBlock)) return false;
  return isPersonMark(element.attrs) || (isElement(element, 'a') && looksLikeName(linkName(element)));
}

function linkName(element: HtmlElement): string {
  return textOf(element.children).replace(/^@/, '');
}
