// Whether text can be seen on its background. Colours are '#rrggbb'; `null` is one that is not known, such as a picture's.

export type Color = string | null;

export const [BLACK, WHITE] = ['#000000', '#ffffff'];

/** In points. A narrower picture behind the text is a logo, and no heading stands on it. */
export const BANNER_WIDTH = 140;

/** Colours that differ by this much of 255 look the same, as white and Office's lightest grey, #f2f2f2, do. */
const SAME = 16;

const channels = (color: string): number[] =>
  [1, 3, 5].map((at) => Number.parseInt(color.slice(at, at + 2), 16));

/** Reads six hex digits, with or without their sign. */
export function hexColor(text: string | undefined): Color {
  const digits = /^#?([\da-f]{6})$/i.exec(text ?? '')?.[1];
  return digits ? `#${digits.toLowerCase()}` : null;
}

export function isBlack(color: Color): boolean {
  return color !== null && Math.max(...channels(color)) <= 40;
}

/** Whoever blacks out dark grey or navy text does not see it either. */
export function isInvisibleOn(ink: Color, paper: Color): boolean {
  if (ink === null || paper === null) return false;
  const [own, behind] = [channels(ink), channels(paper)];
  const [red = 0, green = 0, blue = 0] = own;
  if (isBlack(paper) && 0.3 * red + 0.45 * green + 0.25 * blue <= 68 && Math.max(...own) <= 128) return true;
  return own.every((value, at) => Math.abs(value - (behind[at] ?? 0)) <= SAME);
}
