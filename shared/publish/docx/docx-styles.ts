// Named Word styles, so that a reader can restyle the whole document. Sizes are half-points, distances twips.

import type { IParagraphStyleOptions, IStylesOptions } from 'docx';
import type { BoxStyle, ParagraphStyle } from '../layout/model.ts';

export const DIM = '54595F';
export const SOFT = 'F4F4F1';
export const HAIRLINE = { style: 'single', size: 4, color: 'D4D4CF' } as const;
const INK = '16181B';

export type StyleKey = ParagraphStyle | BoxStyle | 'code' | 'cell' | 'head' | 'list' | 'margin' | 'contents';

const bar = (color: string, style: 'single' | 'dotted' = 'single') => ({
  indent: { left: 180 },
  border: { left: { style, size: 14, color, space: 6 } },
});

const STYLES: Readonly<Record<StyleKey, Omit<IParagraphStyleOptions, 'id'> & { readonly name: string }>> = {
  body: { name: 'Body Text' },
  subtitle: { name: 'Subtitle', run: { color: DIM }, paragraph: { spacing: { after: 200 } } },
  small: { name: 'Note', run: { color: DIM, size: 18 } },
  links: { name: 'Link Targets', run: { color: DIM, size: 16 } },
  label: {
    name: 'Label',
    run: { color: DIM, size: 17, bold: true },
    paragraph: { keepNext: true, ...bar(HAIRLINE.color) },
  },
  section: { name: 'Session', paragraph: { keepNext: true, spacing: { before: 200 } } },
  break: {
    name: 'Break',
    run: { color: DIM },
    paragraph: { spacing: { before: 200 }, border: { top: HAIRLINE, bottom: HAIRLINE } },
  },
  preparation: { name: 'Preparation', run: { size: 18, color: '3D4248' }, paragraph: bar(HAIRLINE.color) },
  quote: { name: 'Quote', run: { color: DIM }, paragraph: bar(HAIRLINE.color) },
  strong: { name: 'Decision', paragraph: { keepLines: true, ...bar(INK) } },
  dotted: { name: 'Remark', paragraph: bar(DIM, 'dotted') },
  task: { name: 'Action Item', paragraph: { keepLines: true, indent: { left: 240, hanging: 240 } } },
  code: {
    name: 'Code',
    run: { font: 'Courier New', size: 18 },
    paragraph: { shading: { type: 'clear', fill: SOFT } },
  },
  cell: { name: 'Table Text', run: { size: 18 }, paragraph: { spacing: { after: 0 } } },
  head: {
    name: 'Table Heading',
    run: { size: 18, bold: true },
    paragraph: { keepNext: true, spacing: { after: 0 } },
  },
  list: { name: 'List', paragraph: { spacing: { after: 30 } } },
  margin: { name: 'Footer', run: { color: DIM, size: 16 }, paragraph: { spacing: { after: 0 } } },
  contents: { name: 'Contents Entry', run: { size: 18 }, paragraph: { spacing: { after: 20 } } },
};

export const styleId = (key: StyleKey): string => STYLES[key].name.replaceAll(' ', '');

export function documentStyles(locale: string): IStylesOptions {
  const heading = (outlineLevel: number, size: number, before: number) => ({
    run: { size, bold: true, color: INK },
    paragraph: { keepNext: true, outlineLevel, spacing: { before, after: 60 } },
  });
  return {
    default: {
      document: {
        run: { font: 'Arial', size: 20, language: { value: locale } },
        paragraph: { spacing: { after: 80 } },
      },
      title: { run: { size: 42, bold: true }, paragraph: { spacing: { before: 120 } } },
      heading1: heading(0, 25, 300),
      heading2: heading(1, 21, 200),
      heading3: heading(2, 20, 140),
      heading4: heading(3, 20, 120),
      heading5: heading(4, 20, 120),
    },
    paragraphStyles: [
      { id: 'Normal', name: 'Normal', quickFormat: true },
      ...(Object.keys(STYLES) as StyleKey[]).map((key) => ({
        id: styleId(key),
        basedOn: 'Normal',
        quickFormat: true,
        ...STYLES[key],
      })),
    ],
  };
}
