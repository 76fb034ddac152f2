// Styles are written in pixels at the usual font size of 16 px, and built in rem. So a larger default font enlarges
// columns, controls and breakpoints together with the text, as zooming does.

const USUAL_FONT_SIZE = 16;
/** Lines, focus rings and the one pixel of a visually hidden element keep their size. */
const HAIRLINE = 2;
/** Strings and addresses come first, so that nothing inside them counts as a length. */
const LENGTH = /"[^"]*"|'[^']*'|url\([^)]*\)|(?<![\w.])(\d*\.?\d+)px\b/g;

export function toRelative(value: string, unit: 'rem' | 'em'): string {
  return value.replace(LENGTH, (match, pixels: string | undefined) =>
    Number(pixels) > HAIRLINE ? `${Number(pixels) / USUAL_FONT_SIZE}${unit}` : match,
  );
}

/** A PostCSS plugin. */
export const relativeUnits = {
  postcssPlugin: 'quorum:relative-units',
  Declaration(declaration: { value: string }): void {
    declaration.value = toRelative(declaration.value, 'rem');
  },
  AtRule(rule: { readonly name: string; params: string }): void {
    // In a media query, em is the default font size in every browser. In a container query it is the container's.
    if (rule.name === 'media') rule.params = toRelative(rule.params, 'em');
    if (rule.name === 'container') rule.params = toRelative(rule.params, 'rem');
  },
};
