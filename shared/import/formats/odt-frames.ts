// What OpenDocument's frames and shapes do to what is seen: they crop pictures, and may lie behind the text.

import type { HtmlElement } from '../tree/html-tree.ts';
import { BANNER_WIDTH, type Color, WHITE } from '../tree/ink.ts';
import type { CropOf } from './crop-picture.ts';
import { backgroundOf, type PropertiesOf } from './odt-shown.ts';

const GRAPHIC = /^style:graphic-properties$/;
const PER_INCH: Readonly<Record<string, number>> = { in: 1, cm: 2.54, mm: 25.4, pt: 72, pc: 6, px: 96 };

function inches(length = ''): number {
  return (Number.parseFloat(length) || 0) / (PER_INCH[length.slice(-2)] ?? 1);
}

/** `undefined` if the frame shows all of its picture. */
export function cropOfFrame({ attrs }: HtmlElement, propertiesOf: PropertiesOf): CropOf | undefined {
  const clip = /^rect\((.*)\)/.exec(propertiesOf(attrs['draw:style-name'], GRAPHIC)['fo:clip'] ?? '')?.[1];
  const [top = 0, right = 0, bottom = 0, left = 0] = (clip?.match(/[^\s,]+/g) ?? []).map((side) =>
    inches(side),
  );
  if (Math.max(top, right, bottom, left) <= 0) return undefined;
  return (width, height) => {
    // The lengths go by the picture's resolution, which its program may have read otherwise. The frame's shape confirms it.
    const shape = inches(attrs['svg:width']) / inches(attrs['svg:height']);
    const isConfirmed = Math.abs((width - left - right) / (height - top - bottom) / shape - 1) < 0.03;
    return isConfirmed ? [left / width, top / height, right / width, bottom / height] : null;
  };
}

/** Unknown if the page styles differ in it, or if a wide picture or shape lies behind the text somewhere. */
export function pageColor(
  layouts: readonly HtmlElement['attrs'][],
  drawings: readonly HtmlElement[],
  propertiesOf: PropertiesOf,
): Color {
  const isBanner = ({ attrs }: HtmlElement): boolean =>
    propertiesOf(attrs['draw:style-name'], GRAPHIC)['style:run-through'] === 'background' &&
    !attrs['draw:name']?.startsWith('PowerPlusWaterMark') &&
    inches(attrs['svg:width']) * 72 >= BANNER_WIDTH;
  const [color = WHITE, other] = new Set(layouts.map((layout) => backgroundOf(layout, WHITE)));
  return other !== undefined || drawings.some(isBanner) ? null : color;
}
