// The text of a PDF's page as a reader sees it: without what is covered or has its background's colour, and with what is struck out.
// Where the background is not known, as on a picture or a gradient, text counts as seen.

import type { TextContent, TextItem } from 'pdfjs-dist/types/src/display/api.js';
import { BLACK, isBlack, isInvisibleOn, WHITE } from '../tree/ink.ts';
import type { Letter, PageDrawing, Paint } from './pdf-drawing.ts';
import { apply, type Box, boxOf, contains, type Matrix, touches } from './pdf-shapes.ts';

export type ShownText = TextItem & { readonly isStruck?: boolean };
export type ShownItem = ShownText | Exclude<TextContent['items'][number], TextItem>;

/** The part of pdf.js's description of an annotation that is read here. */
export interface Annotation {
  readonly id: string;
  readonly subtype: string;
  readonly rect: readonly number[];
}

type Look = 'hidden' | 'struck' | 'plain';

/** Paints are looked up by rows of this height, in points. */
const ROW = 16;
const MOST_ROWS = 1000;
/** A row with more paints is part of a map or a chart. */
const MOST_PAINTS = 2000;
/** How far ahead an item's first letter is looked for. Letters outside the page are in no item. */
const MOST_SKIPPED = 5000;

const rowOf = (y: number): number => Math.min(Math.max(Math.floor(y / ROW), 0), MOST_ROWS);
const widthOf = (box: Box): number => box[2] - box[0];
/** pdf.js takes ligatures apart, and adds and drops spaces. */
const lengthOf = (text: string): number => text.normalize('NFKD').replace(/[\s\p{Cf}]/gu, '').length;

/** `view` turns the page's coordinates into those of the drawing. `hidden` has the passages that were taken out. */
export function asShown(
  items: TextContent['items'],
  drawing: PageDrawing,
  annotations: readonly Annotation[],
  view: Matrix,
): { items: ShownItem[]; hidden: string[] } {
  const letters = drawing.letters.filter(({ text }) => lengthOf(text) > 0);
  const looks = looksOf(letters, paintsOf(drawing, annotations, view));
  if (looks.size === 0) return { items, hidden: [] };
  const hidden: string[] = [];
  let [next, isAdjacent] = [0, false];
  const shown = items.flatMap((item): ShownItem[] => {
    if (!('str' in item) || lengthOf(item.str) === 0) return [item];
    const [x, y] = apply(item.transform[4], item.transform[5], view);
    const isFirst = (letter?: Letter): boolean =>
      letter !== undefined && Math.hypot(letter.x - x, letter.y - y) < 0.5;
    let start = next;
    while (start < next + MOST_SKIPPED && start < letters.length && !isFirst(letters[start])) start += 1;
    if (!isFirst(letters[start])) return [item];
    next = start;
    for (let left = lengthOf(item.str); left > 0 && next < letters.length; next += 1)
      left -= lengthOf(letters[next]?.text ?? '');
    return splitItem(item, letters.slice(start, next), looks).flatMap(([look, piece]) => {
      if (look === 'hidden') hidden.push(isAdjacent ? `${hidden.pop()} ${piece.str}` : piece.str);
      isAdjacent = look === 'hidden';
      return look === 'hidden' ? { ...piece, str: ' ' } : { ...piece, isStruck: look === 'struck' };
    });
  });
  return { items: shown, hidden: hidden.filter((text) => /[\p{L}\p{N}]/u.test(text)) };
}

/** A note or a form's field may lie on text without being meant to hide it; a rectangle or anything black is. */
function paintsOf({ paints }: PageDrawing, annotations: readonly Annotation[], view: Matrix): Paint[] {
  const subtypes = new Map(annotations.map(({ id, subtype }) => [id, subtype]));
  const drawn = paints.flatMap((paint) => {
    const subtype = paint.annotation === undefined ? '' : (subtypes.get(paint.annotation) ?? 'other');
    if (subtype === '' || subtype === 'Square' || isBlack(paint.color)) return paint;
    return /^(?:StrikeOut|Line|Ink)$/.test(subtype) ? { ...paint, isSolid: false } : [];
  });
  // A redaction that was marked but not applied is drawn only as an outline.
  const marked = annotations.filter(({ subtype }) => subtype === 'Redact');
  const boxes = marked.map(({ rect }) => boxOf(rect, view));
  return [...drawn, ...boxes.map((box) => ({ box, order: Infinity, color: BLACK, isSolid: true }))];
}

/** Has only the letters that are hidden or struck out. */
function looksOf(letters: readonly Letter[], paints: readonly Paint[]): Map<Letter, Look> {
  const rows: Paint[][] = [];
  for (const paint of paints)
    for (let row = rowOf(paint.box[1] - ROW); row <= rowOf(paint.box[3]); row += 1) {
      rows[row] ??= [];
      rows[row]?.push(paint);
    }
  const looks = new Map<Letter, Look>();
  const crossed = new Map<Paint, Letter[]>();
  for (const letter of letters) {
    const row = rows[rowOf(letter.core[1])] ?? [];
    if (row.length > MOST_PAINTS) continue;
    const near = row.filter(({ box }) => touches(box, letter.core));
    if (isHidden(letter, near)) looks.set(letter, 'hidden');
    else
      for (const line of near.filter((paint) => crosses(paint, letter)))
        if (!crossed.get(line)?.push(letter)) crossed.set(line, [letter]);
  }
  // A table's rule that runs through text is much longer than that text.
  for (const [line, under] of crossed)
    if (under.reduce((sum, { width }) => sum + width, 0) >= widthOf(line.box) * 0.6)
      for (const letter of under) looks.set(letter, 'struck');
  return looks;
}

/** `near` has the paints that touch the letter, in their order. */
function isHidden({ core, order, color, size, isInHiddenLayer }: Letter, near: readonly Paint[]): boolean {
  const fills = ({ box, isSolid }: Paint): boolean =>
    isSolid && contains(box, core) && widthOf(box) > size / 2;
  const cover = near.findLast((paint) => paint.order > order && fills(paint));
  if (cover && isBlack(cover.color)) return true;
  // Some scanners put the recognised text under the picture of the page.
  if (near.some((paint) => paint.isPicture && paint.order > (cover?.order ?? order))) return false;
  if (cover || (isInHiddenLayer && !near.some(({ isPicture }) => isPicture))) return true;
  const behind = near.findLast((paint) => paint.order < order);
  return isInvisibleOn(color, behind ? (fills(behind) ? behind.color : null) : WHITE);
}

/** Whether a thin line runs through the middle of the letter. One in another colour behind it is a stripe of the background. */
function crosses({ box, color, order, isPicture }: Paint, letter: Letter): boolean {
  const height = (letter.y - (box[1] + box[3]) / 2) / letter.size;
  const isThin = box[3] - box[1] <= letter.size * 0.2 && widthOf(box) >= letter.width * 0.8;
  const shows = order > letter.order ? color !== WHITE || color === letter.color : color === letter.color;
  return !isPicture && isThin && shows && height > 0.17 && height < 0.5;
}

/** Cuts an item where the look of its letters changes. A space goes with the letter before it. */
function splitItem(
  item: TextItem,
  drawn: readonly Letter[],
  looks: ReadonlyMap<Letter, Look>,
): [Look, TextItem][] {
  const lookOf = (letter?: Letter): Look => (letter && looks.get(letter)) ?? 'plain';
  if (drawn.every((letter) => lookOf(letter) === lookOf(drawn[0]))) return [[lookOf(drawn[0]), item]];
  // Text that runs from right to left is drawn from its end.
  const letters = item.dir === 'rtl' ? drawn.toReversed() : drawn;
  const units = letters.flatMap((letter) => Array<Letter>(lengthOf(letter.text)).fill(letter));
  const pieces: { look: Look; str: string; first: Letter | undefined; last: Letter | undefined }[] = [];
  let at = 0;
  for (const character of item.str) {
    const [letter, length, open] = [units[at], lengthOf(character), pieces.at(-1)];
    at += length;
    if (open && (length === 0 || lookOf(letter) === open.look))
      Object.assign(open, { str: open.str + character }, length > 0 && { last: letter });
    else pieces.push({ look: lookOf(letter), str: character, first: letter, last: letter });
  }
  const offset = (letter?: Letter): number =>
    letter && drawn[0] ? Math.hypot(letter.x - drawn[0].x, letter.y - drawn[0].y) : 0;
  const [a, b, c, d, e, f] = item.transform;
  return pieces.map(({ look, str, first, last }, index) => {
    const from = Math.min(offset(first), offset(last));
    const width = Math.max(...[first, last].map((one) => offset(one) + (one?.width ?? 0))) - from;
    const step = from / (Math.hypot(a, b) || 1);
    const transform = [a, b, c, d, e + a * step, f + b * step];
    return [look, { ...item, str, width, transform, hasEOL: item.hasEOL && index === pieces.length - 1 }];
  });
}
