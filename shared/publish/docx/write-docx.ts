// A document as a Word file.

import {
  Document,
  Footer,
  Header,
  type ILevelsOptions,
  Packer,
  PageNumber,
  Paragraph,
  Tab,
  TextRun,
} from 'docx';
import type { Exported, ExportWarning } from '../exported.ts';
import { cleanText } from '../html-text.ts';
import { LOGO_ROOM } from '../images.ts';
import { translator } from '../labels/labels.ts';
import type { Printable } from '../layout/model.ts';
import { INDENT, MARGIN, PAPER_SIZES, paginate } from '../layout/pages.ts';
import { docxBlocks, type Place, TWIPS } from './docx-blocks.ts';
import { documentStyles, styleId } from './docx-styles.ts';

const twips = (points: number): number => Math.round(points * TWIPS);

export async function writeDocx(doc: Printable): Promise<Exported> {
  const t = translator(doc.language);
  const starts: number[] = [];
  const footnotes: string[] = [];
  const warnings: ExportWarning[] = [];
  const [width, height] = PAPER_SIZES[doc.paper];
  const margin = twips(MARGIN);
  const sections = paginate(doc).map((run, index) => {
    const place: Place = {
      width: run.width,
      height: run.height,
      style: 'body',
      depth: 0,
      starts,
      footnotes,
      warnings,
    };
    // As `text`, not among `children`: there the library would take the word CURRENT for a page number.
    const text = (words: string): TextRun => new TextRun({ text: cleanText(words) });
    const line = (left: string, ...right: readonly TextRun[]): Paragraph =>
      new Paragraph({
        style: styleId('margin'),
        tabStops: [{ type: 'right', position: twips(run.width) }],
        children: [text(left), new TextRun({ children: [new Tab()] }), ...right],
      });
    const page = [`${t('page')} `, PageNumber.CURRENT, ` ${t('pageOf')} `, PageNumber.TOTAL_PAGES].map(
      (part) => new TextRun({ children: [part] }),
    );
    const top =
      index > 0
        ? []
        : [
            ...docxBlocks(doc.logo ? [doc.logo] : [], { ...place, ...LOGO_ROOM }),
            line(doc.masthead[0], text(doc.masthead[1])),
          ];
    return {
      properties: {
        page: {
          size: {
            width: twips(width),
            height: twips(height),
            orientation: run.landscape ? 'landscape' : 'portrait',
          } as const,
          margin: { top: margin, right: margin, bottom: margin, left: margin },
        },
      },
      headers: { default: new Header({ children: [line('', text(run.runningHead))] }) },
      footers: {
        default: new Footer({
          children: [line(doc.footer[0], ...page), ...(doc.footer[1] ? [line(doc.footer[1])] : [])],
        }),
      },
      children: [...top, ...docxBlocks(run.blocks, place)],
    };
  });
  const author = cleanText(doc.authors.join(', ')) || 'Quorum';
  const file = new Document({
    title: cleanText(doc.title),
    description: cleanText(doc.description),
    creator: author,
    lastModifiedBy: author,
    styles: documentStyles(doc.locale),
    numbering: {
      config: [
        { reference: 'bullets', levels: listLevels(null) },
        ...starts.map((start, index) => ({ reference: `numbers-${index}`, levels: listLevels(start) })),
      ],
    },
    footnotes: Object.fromEntries(
      footnotes.map((address, at) => [
        at + 1,
        {
          children: [
            new Paragraph({
              style: styleId('links'),
              children: [new TextRun({ text: ` ${cleanText(address)}` })],
            }),
          ],
        },
      ]),
    ),
    sections,
  });
  return { bytes: new Uint8Array(await Packer.toArrayBuffer(file)), warnings };
}

function listLevels(start: number | null): ILevelsOptions[] {
  return Array.from({ length: 9 }, (_, level) => ({
    level,
    ...(start === null
      ? { format: 'bullet', text: level % 2 === 0 ? '•' : '–' }
      : { format: 'decimal', text: `%${level + 1}.`, start }),
    style: { paragraph: { indent: { left: twips((level + 1.5) * INDENT), hanging: twips(INDENT) - 20 } } },
  }));
}
