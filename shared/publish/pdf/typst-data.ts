// Turns blocks into the JSON that template.ts reads: fonts chosen, directions found, pictures sized.

import { cleanText } from '../html-text.ts';
import { bytesOfAddress, type Picture, pictureWidth, readPicture } from '../images.ts';
import { languageRuns } from '../labels/script-language.ts';
import { descendants, estimateLines, isRtl, numericColumns, textOf, textOfSpans } from '../layout/blocks.ts';
import { LONGEST_WORD } from '../layout/fit-table.ts';
import type { Block, ImageBlock, Span, TableBlock } from '../layout/model.ts';
import { INDENT } from '../layout/pages.ts';
import type { FontPicker } from './fonts.ts';

export interface Room {
  /** Points. */
  readonly width: number;
  readonly height: number;
  readonly rtl?: boolean;
  /** The column was made wide enough for its words. */
  readonly fitted?: boolean;
}

export interface TypstData {
  spans(spans: readonly Span[], room?: Room): Promise<readonly unknown[]>;
  blocks(blocks: readonly Block[], room: Room): Promise<readonly unknown[]>;
}

/** Gives the path under which Typst finds the picture; `null` where it cannot be printed. */
export type PlacePicture = (picture: Picture | null, alt: string) => Promise<string | null>;

/** Anything taller may break across pages. */
const KEEP_LINES = 12;
const POINTS_PER_CHARACTER = 5.2;
/** Typst refuses longer addresses. */
const MAX_URL = 8_000;

/** One after the other: the order in which fonts and pictures are met must not depend on how fast they load. */
export async function mapInOrder<T, R>(
  list: readonly T[],
  map: (entry: T, index: number) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  for (const entry of list) results.push(await map(entry, results.length));
  return results;
}

export function createTypstData(
  fonts: FontPicker,
  mainLanguage: string,
  placePicture: PlacePicture,
): TypstData {
  const runsOf = async (whole: string, isCode: boolean) => {
    const runs = await mapInOrder(languageRuns(whole, mainLanguage), async ({ text, ...tag }) =>
      (await fonts.split(text, isCode, tag.lang)).map((run) => ({ ...run, ...tag })),
    );
    return runs.flat();
  };
  const spans: TypstData['spans'] = async (parts, room) => {
    const result: unknown[] = [];
    const longest =
      room && !room.fitted
        ? Math.min(LONGEST_WORD, Math.floor(room.width / POINTS_PER_CHARACTER) - 1)
        : LONGEST_WORD;
    for (const { text, href, ...style } of parts) {
      if (style.tick) {
        result.push({ tick: style.tick });
        continue;
      }
      for (const run of await runsOf(printable(text), style.code === true)) {
        const span = {
          ...style,
          ...run,
          ...(href && href.length < MAX_URL && { href }),
          text: breakLongWords(run.text, longest),
        };
        if (run.text !== '')
          result.push(Object.keys(span).length === 1 && span.text === run.text ? run.text : span);
      }
    }
    return result;
  };
  const isTall = (content: readonly Block[], width: number): boolean =>
    estimateLines(content, width / POINTS_PER_CHARACTER) > KEEP_LINES;

  const table = async (block: TableBlock, room: Room): Promise<object> => {
    const widthOf = (column: number): number => (room.width * (block.widths[column] ?? 100)) / 100;
    const fitted = block.style === 'grid';
    const rows = await mapInOrder(block.rows, async ({ anchor, shaded = false, cells }) => ({
      anchor,
      shaded,
      tall: cells.some((cell, column) => isTall(cell, widthOf(column))),
      cells: await mapInOrder(cells, (cell, column) =>
        blocks(cell, { ...room, width: widthOf(column) - (fitted ? 10 : 0), fitted }),
      ),
    }));
    const tall =
      rows.length > 4 || rows.some((row) => row.tall) || estimateLines([block], 40) > 2 * KEEP_LINES;
    // A repeated header would repeat its anchors, and its links would be untagged.
    const repeat =
      !rows[0]?.tall &&
      !descendants(block.rows[0]?.cells.flat() ?? []).some(
        (each) => 'anchor' in each || ('spans' in each && each.spans.some(({ href }) => href)),
      );
    return {
      repeat,
      scale: 1,
      ...block,
      rows,
      tall,
      numeric: numericColumns(block.rows, block.header).map((is) => is && fitted),
    };
  };

  const image = async (block: ImageBlock, room: Room): Promise<object> => {
    const picture = readPicture(bytesOfAddress(block.src));
    const path = await placePicture(picture, block.alt);
    if (picture && path)
      return {
        type: 'image',
        path,
        alt: cleanText(block.alt),
        width: pictureWidth(picture, block.width, room),
      };
    return { type: 'paragraph', style: 'small', spans: await spans([{ text: `[${block.alt}]` }]) };
  };

  const convert = async (block: Block, room: Room): Promise<object> => {
    const indented = { ...room, width: room.width - INDENT };
    switch (block.type) {
      case 'paragraph':
        return { ...block, spans: await spans(block.spans, room) };
      case 'heading': {
        const { aside = [], level } = block;
        const beside =
          textOfSpans([...block.spans, ...aside]).length * POINTS_PER_CHARACTER < room.width - 20;
        const tall = textOfSpans([...block.spans, ...aside]).length > (level === 1 ? 200 : 800);
        return { ...block, beside, tall, spans: await spans(block.spans), aside: await spans(aside) };
      }
      case 'list':
        return { ...block, items: await mapInOrder(block.items, (item) => blocks(item, indented)) };
      case 'box':
        return {
          ...block,
          tall: isTall(block.blocks, room.width / 2),
          blocks: await blocks(block.blocks, indented),
        };
      case 'table':
        return table(block, room);
      case 'image':
        return image(block, room);
      case 'contents':
        return {
          ...block,
          entries: await mapInOrder(block.entries, async ({ text, ...entry }) => ({
            ...entry,
            spans: await spans([{ text }]),
          })),
        };
      case 'code':
        return { type: 'code', spans: await spans([{ text: block.text, code: true }], room) };
      case 'rule':
        return block;
    }
  };

  const blocks: TypstData['blocks'] = (list, room) =>
    mapInOrder(list, async (block) => {
      const rtl = directionOf(block, room.rtl === true);
      const node = await convert(block, { ...room, rtl });
      if (rtl) return { ...node, rtl };
      if (room.rtl) return { ...node, ltr: true };
      // A plain paragraph is just its text: most are, and the template is quicker with them.
      const only =
        block.type === 'paragraph' && block.style === 'body' && 'spans' in node ? node.spans : null;
      return Array.isArray(only) && only.length === 1 && typeof only[0] === 'string' ? only[0] : node;
    });
  return { spans, blocks };
}

/** Numbers alone run the way of what surrounds them; Quorum's own tables and code run left to right. */
function directionOf(block: Block, inherited: boolean): boolean {
  if (block.type === 'code' || (block.type === 'table' && block.style !== 'grid')) return false;
  const text = textOf([block]);
  return /\p{L}/u.test(text) ? isRtl(text) : inherited;
}

function printable(text: string): string {
  return cleanText(text)
    .normalize('NFC')
    .replaceAll('\t', '    ')
    .replace(/[\u2028\u2029]/gu, '\n')
    .replace(/[\u2000-\u200a\u205f]/gu, ' ')
    .replace(/\u202f|(?<=\d) (?=\d{3}\b|[%\p{Sc}])/gu, '\u00a0')
    .replace(/[\u2010\u2011]/gu, '-');
}

/** Typst lets a word run out of its column. This cuts the text inside words longer than `longest`, except in numbers. */
function breakLongWords(text: string, longest: number): string | readonly string[] {
  const pieces: string[] = [];
  let start = 0;
  for (const { 0: word, index } of text.matchAll(/[!-~\u00a1-\u02ff\u0370-\u052f]{13,}/gu)) {
    if (word.length <= longest || (word.length < 40 && !/\p{L}/u.test(word))) continue;
    if (word.split(/(?<=[/-])(?=\p{L})/u).every((part) => part.length <= longest)) continue;
    for (let cut = index + 8; cut < index + word.length - 2; cut += 8) {
      pieces.push(text.slice(start, cut));
      start = cut;
    }
  }
  return start === 0 ? text : [...pieces, text.slice(start)];
}
