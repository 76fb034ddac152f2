// What OpenDocument's frames and shapes do to what is seen: they crop pictures, and may lie behind the text.

import type { HtmlElement } from '../tree/html-tree.ts';
import { BANNER_WIDTH, type Color, WHITE } from '../tree/ink.ts';
import { type CropOf, unlessMirrored } from './crop-picture.ts';
import { inches } from './lengths.ts';
import { backgroundOf, type PropertiesOf } from './odt-shown.ts';

const GRAPHIC = /^style:graphic-properties$/;

/** `undefined` if the frame shows all of its picture. */
export function cropOfFrame({ attrs }: HtmlElement, propertiesOf: PropertiesOf): CropOf | undefined {
  const { 'fo:clip': rect = '', 'style:mirror': mirror = '' } = propertiesOf(
    attrs['draw:style-name'],
    GRAPHIC,
  );
  const clip = /^rect\((.*)\)/.exec(rect)?.[1];
  const [top = 0, right = 0, bottom = 0, left = 0] = (clip?.match(/[^\s,]+/g) ?? []).map((side) =>
    inches(side),
  );
  if (Math.max(top, right, bottom, left) <= 0) return undefined;
  return (width, height) => {
    // The lengths go by the picture's resolution, which its program may have read otherwise. The frame's shape confirms it.
    const shape = inches(attrs['svg:width']) / inches(attrs['svg:height']);
    const isConfirmed = Math.abs((width - left - right) / (height - top - bottom) / shape - 1) < 0.03;
    const crop = [left / width, top / height, right / width, bottom / height] as const;
    return isConfirmed
      ? unlessMirrored(crop, mirror.includes('horizontal'), mirror.includes('vertical'))
      : null;
  };
}

/** Unknown if the page styles differ in it, or if a wide picture or shape lies behind the text somewhere. */
export function pageColor(
  layouts: readonly HtmlElement['attrs'][],
  drawings: readonly HtmlElement[],
  propertiesOf: PropertiesOf,
): Color {
  const isBanner = ({ attrs }: HtmlElement): boolean => {
    const own = { ...propertiesOf(attrs['draw:style-name'], GRAPHIC), ...attrs };
    // LibreOffice also puts shapes into the background that stand in their line, or that the text flows around.
    return (
      own['style:run-through'] === 'background' &&
      own['text:anchor-type'] !== 'as-char' &&
      (own['style:wrap'] ?? 'run-through') === 'run-through' &&
      !own['draw:name']?.startsWith('PowerPlusWaterMark') &&
      inches(own['svg:width']) * 72 >= BANNER_WIDTH
    );
  };
  const [color = WHITE, other] = new Set(layouts.map((layout) => backgroundOf(layout, WHITE)));
  return other !== undefined || drawings.some(isBanner) ? null : color;
}
