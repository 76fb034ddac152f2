// The PDF's layout as a document without pages, for a wiki, a repository or the clipboard. It does not depend on today's date.

import type { Attachment } from '../../domain/meeting.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { layOut } from '../build-printable.ts';
import { cells, descendants, joined, paragraph } from '../layout/blocks.ts';
import { type Context, createContext } from '../layout/context.ts';
import { unlessTitle } from '../layout/head.ts';
import type { Block } from '../layout/model.ts';
import { overviewBlocks } from '../layout/overview.ts';
import { linkBlocks } from '../layout/tickets.ts';
import { meetingDates, meetingTimes } from '../layout/times.ts';
import { nameTarget } from '../markdown/markdown-text.ts';
import type { Copy } from '../redact.ts';
import { blocksMarkdown } from './blocks-markdown.ts';

export interface Readable {
  readonly markdown: string;
  /** The pictures that the Markdown links to. */
  readonly pictures: readonly Attachment[];
}

/** Seen from this date, no action item is overdue, and a reference to another meeting always has its year. */
const BEFORE_ALL_DATES = '0000-01-01' as CalendarDate;

/** `pathOf` gives a picture's path relative to the Markdown file, with slashes and not encoded. Without one, the picture is only named. */
export function writeReadable(
  copy: Copy,
  pathOf: (picture: Attachment) => string | null = () => null,
): Readable {
  const blocks = readableBlocks(copy, (picture) => pathOf(picture)?.split('/').map(nameTarget).join('/'));
  const shown = new Set(descendants(blocks).map((block) => block.type === 'image' && block.file));
  return { markdown: blocksMarkdown(blocks), pictures: copy.pictures.filter(({ id }) => shown.has(id)) };
}

export function readableBlocks(
  copy: Copy,
  sourceOf: (picture: Attachment) => string | undefined,
): readonly Block[] {
  // The summary would repeat every decision and action item, and nobody can sign a wiki page.
  const context = createContext({ ...copy, options: { ...copy.options, summary: false, approval: false } });
  // The overview goes into the head, so that it does not part the date from the other facts.
  const { overview: _, ...record } = context.record;
  const { blocks } = layOut(copy, { ...context, record, today: BEFORE_ALL_DATES, sourceOf });
  const body = blocks.slice(1).filter((block) => block.type !== 'paragraph' || block.style !== 'subtitle');
  return [
    ...blocks.slice(0, 1),
    ...headOf(context),
    ...(copy.options.what === 'minutes' ? withItemsAtTop(body) : body),
  ];
}

/** Replaces the PDF's masthead and subtitle. The place is among the facts that follow. */
function headOf(context: Context): readonly Block[] {
  const { t, record, title, days } = context;
  const series = title.includes(record.meta.series) ? '' : unlessTitle(record.meta.series, context);
  const theme = days.size === 1 ? unlessTitle(record.days[0]?.title ?? '', context) : '';
  const facts = [
    [t('date'), meetingDates(context)],
    [t('time'), meetingTimes(context)],
  ];
  const rows = facts.filter(([, value]) => value).map((fact) => ({ cells: cells(...fact) }));
  const overview = linkBlocks(overviewBlocks(context), context.tracker);
  return [
    ...paragraph(joined(' · ', [statusOf(context), series, theme])),
    ...overview,
    // Without it, a list at the overview's end would run on into the list of facts.
    ...(overview.length > 0 ? [{ type: 'rule' } as const] : []),
    { type: 'table', style: 'facts', header: false, widths: [], rows },
  ];
}

/** Avoids "draft": many teams never publish a version, and a folder follows the meeting also after they have. */
function statusOf({ t, status }: Context): string {
  const version = /\d\w*/.exec(status)?.[0] ?? '';
  if (status === t('workingCopy', version)) return t('basedOn', version);
  if (status === t('approvedWorkingCopy', version)) return t('basedOnApproved', version);
  return status === t('draft') ? '' : status;
}

/** Removes the heading "Minutes" of a one-day meeting, and moves the headings under it up a level. */
function withItemsAtTop(blocks: readonly Block[]): readonly Block[] {
  let isInside = false;
  const raise = (block: Block): readonly Block[] => {
    if (block.type === 'box') return [{ ...block, blocks: block.blocks.flatMap(raise) }];
    if (block.type !== 'heading') return [block];
    if (block.level === 2) isInside = block.anchor === 'items';
    if (!isInside) return [block];
    return block.level === 2 ? [] : [{ ...block, level: block.level - 1 }];
  };
  return blocks.flatMap(raise);
}
