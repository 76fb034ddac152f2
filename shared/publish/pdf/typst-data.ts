// Turns blocks into the JSON that template.ts reads: fonts chosen, directions found, pictures sized.

import { cleanText } from '../html-text.ts';
import { bytesOfAddress, type Picture, pictureWidth, readPicture } from '../images.ts';
import { languageRuns } from '../labels/script-language.ts';
import { descendants, estimateLines, isRtl, textOf, textOfSpans } from '../layout/blocks.ts';
import { LONGEST_WORD, TABLE_POINTS } from '../layout/fit-table.ts';
import type { Block, ImageBlock, Printable, Row, Span } from '../layout/model.ts';
import { INDENT } from '../layout/pages.ts';
import { arrangeContents } from './contents.ts';
import { type FittedTable, notesOf, numberColumns } from './fit-columns.ts';
import type { FontPicker } from './fonts.ts';
import { bindDots, breakLongWords, CODE_WIDTH, cutTo, spanWidth } from './line-breaks.ts';
import type { LinkNotes } from './link-notes.ts';
import { isShortEntry, isShortForm, KEEP_LINES, type Keeps, POINTS_PER_CHARACTER } from './page-breaks.ts';
import type { PartHeading } from './page-runs.ts';

export interface Room {
  /** Points. */
  readonly width: number;
  readonly height: number;
  readonly rtl?: boolean;
  /** The font size in a table's cell. */
  readonly points?: number;
  /** The column of a user's table, which was made wide enough for all but very long words. */
  readonly fitted?: boolean;
  readonly keeps?: Keeps;
}

export interface TypstData {
  spans(spans: readonly Span[], room?: Room): Promise<readonly unknown[]>;
  blocks(blocks: readonly Block[], room: Room): Promise<readonly unknown[]>;
}

/** Gives the path under which Typst finds the picture; `null` where it cannot be printed. */
export type PlacePicture = (picture: Picture | null, alt: string) => Promise<string | null>;

/** The font size to reckon with outside tables. It is above the real one, because a list's indent is only estimated. */
const TEXT_POINTS = 11.5;
/** What fits a line of a heading, of the contents or of the footer, in em. */
const SHORT_LINE = 19;
/** The most that an item's name takes of the running head, in em. */
const RUNNING_ITEM = 36;
/** Wrapped code starts two characters further in than its line, but no further than this. */
const DEEPEST_HANG = 18;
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
  { mainLanguage, blocks: all }: Printable,
  linkNotes: LinkNotes,
  placePicture: PlacePicture,
): TypstData {
  const cancelled = new Set(
    all.flatMap((block) =>
      block.type === 'heading' && block.anchor && block.spans.some(({ strike }) => strike)
        ? block.anchor
        : [],
    ),
  );
  const runsOf = async (whole: string, isCode: boolean) => {
    const runs = await mapInOrder(languageRuns(whole, mainLanguage), async ({ text, ...tag }) =>
      (await fonts.split(text, isCode, tag.lang)).map((run) => ({ ...run, ...tag })),
    );
    return runs.flat();
  };
  const spans: TypstData['spans'] = async (parts, room) => {
    const result: unknown[] = [];
    const line = room ? room.width / (room.points ?? TEXT_POINTS) : SHORT_LINE;
    const fits = (span: Span): boolean => spanWidth(span, fonts.measure) <= line;
    for (const { text, href, ...style } of bindDots(parts, (text) => fits({ text, bold: true }))) {
      const isShort = (word: string): boolean =>
        room && !room.fitted ? fits({ ...style, text: word }) : word.length <= LONGEST_WORD;
      if (style.tick) {
        result.push({ tick: style.tick });
        continue;
      }
      if (style.note) {
        result.push({ note: linkNotes.mark(style.note) });
        continue;
      }
      for (const run of await runsOf(printable(text), style.code === true)) {
        const span = {
          ...style,
          ...run,
          ...(href && href.length < MAX_URL && { href }),
          text: breakLongWords(run.text, isShort),
        };
        if (run.text !== '')
          result.push(Object.keys(span).length === 1 && span.text === run.text ? run.text : span);
      }
    }
    return result;
  };
  const isTall = (content: readonly Block[], width: number): boolean =>
    estimateLines(content, width / POINTS_PER_CHARACTER) > KEEP_LINES;

  const table = async (block: FittedTable, room: Room): Promise<object> => {
    const { widths, gaps, scale = 1 } = block;
    const fitted = block.style === 'grid';
    const inner = widths.map((width, at) => (room.width * width) / 100 - (gaps?.[at] ?? 10 * scale));
    const across = { ...room, points: TABLE_POINTS * scale, fitted };
    const row = async (source: Row) => {
      const widthOf = (at: number): number => (source.cells.length > 1 && inner[at]) || room.width;
      const box = notesOf(block, source);
      const beside = source.cells.map((cell) => cell.filter((each) => each !== box));
      const isTallBeside = beside.some((cell, at) => isTall(cell, widthOf(at)));
      const notes = box && !isTallBeside ? [box] : [];
      return {
        anchor: source.anchor,
        shaded: source.shaded === true,
        tall: isTallBeside || isTall(notes, room.width),
        ...room.keeps?.get(source),
        cells: await mapInOrder(isTallBeside ? source.cells : beside, (cell, at) =>
          blocks(cell, { ...across, width: widthOf(at) }),
        ),
        ...(notes.length > 0 && { notes: await blocks(notes, across) }),
      };
    };
    const rows = await mapInOrder(block.rows, row);
    const isLong =
      rows.length > 4 || rows.some(({ tall }) => tall) || estimateLines([block], 40) > 2 * KEEP_LINES;
    // A repeated header would repeat its anchors, and its links would be untagged.
    const repeat =
      !rows[0]?.tall &&
      !descendants(block.rows[0]?.cells.flat() ?? []).some(
        (each) => 'anchor' in each || ('spans' in each && each.spans.some(({ href }) => href)),
      );
    const tall = isLong && !isShortForm(block);
    return { ...block, repeat, scale, inner, rows, tall, numeric: fitted ? numberColumns(block) : [] };
  };

  const code = async (text: string, room: Room): Promise<object> => {
    const lines = printable(text).split('\n');
    const perLine = Math.floor(room.width / (room.points ?? TEXT_POINTS) / CODE_WIDTH);
    const indent = lines.reduce(
      (deepest, line) => (line.length > perLine ? Math.max(deepest, line.search(/\S|$/u)) : deepest),
      0,
    );
    const hang = Math.min(indent + 2, DEEPEST_HANG, perLine / 4);
    const rest = { ...room, width: room.width * (1 - hang / perLine) - INDENT };
    return {
      type: 'code',
      hang: room.fitted ? 0 : hang * CODE_WIDTH,
      lines: await mapInOrder(lines, (line) => spans([{ text: line, code: true }], rest)),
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
        const { aside = [], level, day, runningItem }: PartHeading = block;
        const beside =
          textOfSpans([...block.spans, ...aside]).length * POINTS_PER_CHARACTER < room.width - 20;
        const tall = textOfSpans([...block.spans, ...aside]).length > (level === 1 ? 200 : 800);
        return {
          ...block,
          beside,
          tall,
          spans: await spans(block.spans),
          aside: await spans(aside, room),
          ...(runningItem && {
            runningItem: await spans([{ text: cutTo(RUNNING_ITEM, runningItem, fonts.measure) }]),
          }),
          ...(day !== undefined && { day: await spans([{ text: day }]) }),
        };
      }
      case 'list':
        return {
          ...block,
          items: await mapInOrder(block.items, async (item) => ({
            tall: !isShortEntry(item, indented.width),
            ...room.keeps?.get(item),
            blocks: await blocks(item, indented),
          })),
        };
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
      case 'contents': {
        const { entries, half } = arrangeContents(block, cancelled, room.width, fonts.measure);
        return {
          type: 'contents',
          half,
          entries: await mapInOrder(entries, async (entry) => ({
            ...entry,
            spans: await spans(entry.spans),
          })),
        };
      }
      case 'code':
        return code(block.text, room);
      case 'rule':
        return block;
    }
  };

  const blocks: TypstData['blocks'] = (list, room) =>
    mapInOrder(list, async (block) => {
      const rtl = directionOf(block, room.rtl === true);
      const keep = room.keeps?.get(block);
      const node = { ...(await convert(block, { ...room, rtl })), ...keep };
      if (rtl) return { ...node, rtl };
      if (room.rtl) return { ...node, ltr: true };
      // A plain paragraph is just its text: most are, and the template is quicker with them.
      const only =
        block.type === 'paragraph' && block.style === 'body' && !keep && 'spans' in node ? node.spans : null;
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
