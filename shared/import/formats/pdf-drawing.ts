// What a page of a PDF draws, and in which order: its letters, and the areas that it paints. pdf.js gives text without colours
// or the places of single letters, so this follows its list of drawing operators. Places are in points from the top left corner.

import type { PDFPageProxy } from 'pdfjs-dist/types/src/display/api.js';
import { BLACK, type Color, isBlack } from '../tree/ink.ts';
import { type Box, boxOf, filledAreas, type Matrix, multiply, overlap, strokedAreas } from './pdf-shapes.ts';

export interface Paint {
  readonly box: Box;
  readonly order: number;
  readonly color: Color;
  /** It fills all of its box, and nothing shows through. */
  readonly isSolid: boolean;
  readonly isPicture?: true;
  /** The id of the annotation that it belongs to. */
  readonly annotation?: string | undefined;
}

export interface Letter {
  readonly text: string;
  /** Where it starts on the baseline. */
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly width: number;
  /** The middle of its body. What covers that makes the letter unreadable. */
  readonly core: Box;
  readonly order: number;
  /** `null` also for a letter that is not drawn, as in a scan's text layer. */
  readonly color: Color;
  readonly isInHiddenLayer: boolean;
}

export interface PageDrawing {
  readonly letters: readonly Letter[];
  readonly paints: readonly Paint[];
}

/** The numbers of pdf.js's `OPS`. Each host loads the library in its own way, so it cannot be imported here. */
export const OPS = {
  ...{ setLineWidth: 2, setGState: 9, save: 10, restore: 11, transform: 12, stroke: 20, closeStroke: 21 },
  ...{ fill: 22, eoFill: 23, endPath: 28, clip: 29, eoClip: 30, beginText: 31, setCharSpacing: 33 },
  ...{ setWordSpacing: 34, setHScale: 35, setLeading: 36, setFont: 37, setTextRenderingMode: 38 },
  ...{ setTextRise: 39, moveText: 40, setLeadingMoveText: 41, setTextMatrix: 42, nextLine: 43, showText: 44 },
  ...{ setStrokeColorN: 53, setFillColorN: 55, setStrokeRGBColor: 58, setFillRGBColor: 59, shadingFill: 62 },
  ...{ beginMarkedContent: 69, beginMarkedContentProps: 70, endMarkedContent: 71, paintFormXObjectBegin: 74 },
  ...{ paintFormXObjectEnd: 75, beginGroup: 76, endGroup: 77, beginAnnotation: 80, constructPath: 91 },
  ...{ setStrokeTransparent: 92, setFillTransparent: 93 },
};

const IDENTITY: Matrix = [1, 0, 0, 1, 0, 0];
const SMALLEST_PICTURE = 8;

const START = {
  matrix: IDENTITY,
  clip: [-Infinity, -Infinity, Infinity, Infinity] as Box,
  /** A mask, a clip of another shape or a translucent group lets only a part of the paint through. */
  isVeiled: false,
  /** What is drawn makes a mask, and is not on the page. */
  isMask: false,
  ...{ hasMask: false, blend: 'source-over', fillAlpha: 1, strokeAlpha: 1, lineWidth: 1 },
  ...{ fill: BLACK as Color, stroke: BLACK as Color },
  ...{ font: '', size: 0, mode: 0, letterGap: 0, wordGap: 0, stretch: 1, leading: 0, rise: 0 },
  /** The start of the line of text, and how far its letters have got. */
  ...{ line: IDENTITY, advance: 0 },
};

type State = typeof START;
type Glyph = number | { readonly unicode: string; readonly width: number; readonly isSpace: boolean };

const SETTERS: Readonly<Record<number, keyof State>> = {
  [OPS.setLineWidth]: 'lineWidth',
  [OPS.setCharSpacing]: 'letterGap',
  [OPS.setWordSpacing]: 'wordGap',
  [OPS.setLeading]: 'leading',
  [OPS.setTextRenderingMode]: 'mode',
  [OPS.setTextRise]: 'rise',
  [OPS.setStrokeRGBColor]: 'stroke',
  [OPS.setFillRGBColor]: 'fill',
};
const PARAMETERS: Readonly<Record<string, keyof State>> = {
  ...{ LW: 'lineWidth', ca: 'fillAlpha', CA: 'strokeAlpha', BM: 'blend', SMask: 'hasMask' },
};

export async function readDrawing(
  page: PDFPageProxy,
  isLayerShown: (layer: unknown) => boolean,
): Promise<PageDrawing> {
  const { fnArray, argsArray } = await page.getOperatorList();
  const base = page.getViewport({ scale: 1 }).transform;
  const letters: Letter[] = [];
  const paints: Paint[] = [];
  const saved: State[] = [];
  /** For each open piece of marked content, whether it is in a hidden layer. */
  const layers: boolean[] = [];
  let state: State = { ...START, matrix: base };
  let [order, clips, annotation] = [0, false, undefined as string | undefined];

  const isOpaque = (color: Color, alpha: number): boolean => {
    // A black highlighter multiplies, which gives black.
    const replaces = state.blend === 'source-over' || (/multiply|darken/.test(state.blend) && isBlack(color));
    return replaces && alpha > 0.95 && !state.isVeiled && !state.hasMask;
  };
  const paint = (area: Box, color: Color, isSolid: boolean, more?: Pick<Paint, 'isPicture'>): void => {
    const box = overlap(area, state.clip);
    if (box && !state.isMask && !layers.at(-1))
      paints.push({ box, order, color, isSolid, annotation, ...more });
  };
  const clipTo = (box: Box): void => {
    state.clip = overlap(box, state.clip) ?? [0, 0, 0, 0];
  };
  // Pictures are not decoded, and so are not in the list. What is left of one is the scaling of the unit square to its size.
  const transform = (matrix: Matrix): void => {
    state.matrix = multiply(state.matrix, matrix);
    const box = boxOf([0, 0, 1, 1], state.matrix);
    if (Math.max(box[2] - box[0], box[3] - box[1]) >= SMALLEST_PICTURE)
      paint(box, null, false, { isPicture: true });
  };
  const newLine = (x: number, y: number, from = state.line): void => {
    Object.assign(state, { line: multiply(from, [1, 0, 0, 1, x, y]), advance: 0 });
  };
  const drawPath = (op: number, path: ArrayLike<number>): void => {
    const { matrix, fill, stroke, fillAlpha, strokeAlpha, lineWidth } = state;
    const isStroke = op === OPS.stroke || op === OPS.closeStroke;
    const areas = isStroke && !clips ? [] : filledAreas(path, matrix);
    if (!isStroke && op !== OPS.endPath && fillAlpha > 0)
      for (const { box, isWhole } of areas) paint(box, fill, isWhole && isOpaque(fill, fillAlpha));
    if (op !== OPS.fill && op !== OPS.eoFill && op !== OPS.endPath && strokeAlpha > 0)
      for (const { box, isWhole } of strokedAreas(path, matrix, lineWidth))
        paint(box, stroke, isWhole && isOpaque(stroke, strokeAlpha));
    const [only, other] = areas;
    if (clips && only?.isWhole && !other) clipTo(only.box);
    else if (clips) state.isVeiled = true;
    clips = false;
  };
  const showText = (glyphs: readonly Glyph[]): void => {
    const font = page.commonObjs.has(state.font) ? page.commonObjs.get(state.font) : null;
    if (!font || font.vertical || annotation !== undefined || state.isMask) return;
    const { size, stretch, rise, mode, fill, stroke } = state;
    const matrix = multiply(state.matrix, state.line);
    const [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0] = matrix;
    const isFlat = (mode === 0 || (mode === 2 && fill === stroke)) && state.blend === 'source-over';
    const color = isFlat && state.fillAlpha > 0 ? fill : null;
    for (const glyph of glyphs) {
      if (typeof glyph === 'number') {
        state.advance -= (glyph * size * stretch) / 1000;
        continue;
      }
      const [at, width] = [state.advance, glyph.width * (font.fontMatrix?.[0] ?? 0.001) * size * stretch];
      const core = boxOf([at + width * 0.4, rise + size * 0.15, at + width * 0.6, rise + size * 0.5], matrix);
      letters.push({
        ...{ text: glyph.unicode, x: a * at + c * rise + e, y: b * at + d * rise + f, core, order, color },
        ...{ size: Math.abs(size) * Math.hypot(c, d), width: Math.abs(width) * Math.hypot(a, b) },
        isInHiddenLayer: layers.at(-1) === true,
      });
      // A white number may be set on a disc.
      if (/[█■●⬤]/.test(glyph.unicode))
        paint(boxOf([at, rise, at + width, rise + size], matrix), null, false);
      state.advance += width + (state.letterGap + (glyph.isSpace ? state.wordGap : 0)) * stretch;
    }
  };

  for (const op of fnArray) {
    const [first, second, third, fourth] = argsArray[order] ?? [];
    const name = SETTERS[op];
    if (name) Object.assign(state, { [name]: first });
    switch (op) {
      case OPS.save:
        saved.push({ ...state });
        break;
      case OPS.beginGroup:
        saved.push({ ...state });
        state.isVeiled = !isOpaque(BLACK, state.fillAlpha) || state.blend !== 'source-over';
        state.isMask ||= Boolean(first.smask);
        if (first.bbox) clipTo(boxOf(first.bbox, multiply(state.matrix, first.matrix ?? IDENTITY)));
        break;
      case OPS.paintFormXObjectBegin:
        saved.push({ ...state });
        if (first) transform(first);
        if (second) clipTo(boxOf(second, state.matrix));
        break;
      case OPS.restore:
      case OPS.endGroup:
      case OPS.paintFormXObjectEnd:
        state = saved.pop() ?? state;
        break;
      case OPS.beginAnnotation:
        annotation = first;
        state = { ...START, matrix: multiply(multiply(base, third), fourth), clip: boxOf(second, base) };
        break;
      case OPS.transform:
        transform(argsArray[order]);
        break;
      case OPS.setGState:
        for (const [key, value] of first)
          if (key === 'Font') [state.font, state.size] = value;
          else if (PARAMETERS[key]) Object.assign(state, { [PARAMETERS[key]]: value });
        break;
      case OPS.setFillColorN:
      case OPS.setFillTransparent:
        state.fill = null;
        break;
      case OPS.setStrokeColorN:
      case OPS.setStrokeTransparent:
        state.stroke = null;
        break;
      case OPS.clip:
      case OPS.eoClip:
        clips = true;
        break;
      case OPS.constructPath:
        drawPath(first, second[0] ?? []);
        break;
      case OPS.shadingFill:
        paint(state.clip, null, false);
        break;
      case OPS.beginMarkedContent:
      case OPS.beginMarkedContentProps:
        layers.push(layers.at(-1) === true || (first === 'OC' && !isLayerShown(second)));
        break;
      case OPS.endMarkedContent:
        layers.pop();
        break;
      case OPS.setFont:
        [state.font, state.size] = [first, second];
        break;
      case OPS.setHScale:
        state.stretch = first / 100;
        break;
      case OPS.beginText:
      case OPS.setTextMatrix:
        newLine(0, 0, first ?? IDENTITY);
        break;
      case OPS.setLeadingMoveText:
      case OPS.moveText:
        if (op === OPS.setLeadingMoveText) state.leading = -second;
        newLine(first, second);
        break;
      case OPS.nextLine:
        newLine(0, -state.leading);
        break;
      case OPS.showText:
        showText(first);
    }
    order += 1;
  }
  return { letters, paints };
}
