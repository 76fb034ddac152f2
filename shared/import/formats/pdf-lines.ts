// The lines of a PDF's page, from its pieces of text and the values of its form.

import { isBlack } from '../tree/ink.ts';
import type { Paint } from './pdf-drawing.ts';
import type { PdfLine } from './pdf-paragraphs.ts';
import { type Box, boxOf, contains, type Matrix } from './pdf-shapes.ts';
import type { Annotation } from './pdf-shown.ts';

/** In points, from the top left corner of the page to the start of the baseline. */
export interface Piece {
  readonly text: string;
  readonly left: number;
  readonly y: number;
  readonly width: number;
  readonly size: number;
  readonly isBold: boolean;
  readonly isStruck: boolean;
}

export interface FormAnnotation extends Annotation {
  readonly annotationFlags: number;
  /** A text box's intent. */
  readonly it?: string;
  readonly contentsObj?: { readonly str: string };
  readonly fieldType?: string;
  readonly fieldValue?: string | readonly string[] | null;
  readonly options?: readonly { readonly exportValue: string; readonly displayValue: string }[];
  readonly password?: boolean;
  readonly checkBox?: boolean;
  readonly radioButton?: boolean;
  readonly exportValue?: string;
  readonly buttonValue?: string;
}

export interface Field {
  readonly text: string;
  readonly box: Box;
  readonly isHidden: boolean;
}

/** The flags Hidden and NoView. */
const NOT_SHOWN = 0b100010;
const USUAL_SIZE = 11;

export const isTyped = ({ subtype, it }: FormAnnotation): boolean =>
  subtype === 'FreeText' && it?.toLowerCase() === 'freetexttypewriter';

/** The filled fields of a page, and what was typed onto it in their place. */
export function fieldsOf(
  annotations: readonly FormAnnotation[],
  paints: readonly Paint[],
  view: Matrix,
): Field[] {
  const black = paints.filter(({ annotation, color, isSolid }) => annotation && isSolid && isBlack(color));
  return annotations.flatMap((annotation) => {
    const [text, box] = [shownValue(annotation).trim(), boxOf(annotation.rect, view)];
    const [x, y] = [box[0] + (box[2] - box[0]) / 4, (box[1] + box[3]) / 2];
    const isCovered = (paint: Paint): boolean =>
      paint.annotation !== annotation.id && contains(paint.box, [x, y - 2, x, y + 2]);
    if (text === '') return [];
    const isHidden = (annotation.annotationFlags & NOT_SHOWN) !== 0 || annotation.password === true;
    return { text, box, isHidden: isHidden || box[0] === box[2] || black.some(isCovered) };
  });
}

function shownValue(annotation: FormAnnotation): string {
  const { fieldType, fieldValue, options, checkBox, radioButton } = annotation;
  if (isTyped(annotation)) return annotation.contentsObj?.str ?? '';
  if (checkBox || radioButton) {
    const own = checkBox ? annotation.exportValue : annotation.buttonValue;
    return fieldValue === own && own !== 'Off' ? '☒' : '☐';
  }
  if (fieldType !== 'Tx' && fieldType !== 'Ch') return '';
  const label = (value: string): string =>
    options?.find(({ exportValue }) => exportValue === value)?.displayValue ?? value;
  return [fieldValue ?? []].flat().map(label).join(', ');
}

/** Puts each value into the line that its field starts in, or else below the nearest text above it. */
export function withFields(pieces: readonly Piece[], fields: readonly Field[]): Piece[] {
  let all = [...pieces];
  for (const { text, box } of fields.toSorted((a, b) => a.box[1] - b.box[1] || a.box[0] - b.box[0])) {
    const [left, top, right, bottom] = box;
    const level = all.filter(
      ({ y, size }) => y - size / 3 > top && y - size / 3 < Math.min(bottom, top + 24),
    );
    const inLine = level.filter(({ y, size }) => Math.abs(y - (level[0]?.y ?? 0)) < size * 0.6);
    const before = inLine.findLast((piece) => piece.left < left);
    const above = all.reduce<Piece | undefined>(
      (best, piece) => (piece.y - piece.size / 3 <= top && piece.y >= (best?.y ?? 0) - 1 ? piece : best),
      undefined,
    );
    const beside = before ?? inLine[0];
    const at = !before && beside ? all.indexOf(beside) : all.indexOf((before ?? above) as Piece) + 1;
    // In the size of the running text, so that it is no heading.
    const size = beside?.size ?? pieces[pieces.length >> 1]?.size ?? USUAL_SIZE;
    const lines = text.split(/\s*[\r\n]\s*/).map((line, index) => ({
      ...{ text: ` ${line} `, left, size, isBold: false, isStruck: false },
      y: (beside?.y ?? top + size) + index * size * 2,
      width: Math.min(right - left, (line.length * size) / 2),
    }));
    all = [...all.slice(0, at), ...lines, ...all.slice(at)];
  }
  return all;
}

export function linesOf(pieces: readonly Piece[], pageWidth: number): PdfLine[] {
  const lines: PdfLine[] = [];
  let isSpaced = false;
  for (const { text, left, y, width, ...look } of pieces) {
    const [line, run, right, size] = [lines.at(-1), { ...look, text: text.trim() }, left + width, look.size];
    if (line && Math.abs(line.y - y) < Math.max(size, line.size) * 0.6) {
      const gap = (left - line.right) / size;
      const isApart = isSpaced || /^\s/.test(text) || gap > 0.12 || gap < -1;
      line.runs.push(isApart ? { ...run, text: ` ${run.text}` } : run);
      Object.assign(line, { right }, size > line.size && { size, y });
    } else lines.push({ runs: [run], left, right, y, size, pageWidth });
    isSpaced = /\s$/.test(text);
  }
  return lines;
}
