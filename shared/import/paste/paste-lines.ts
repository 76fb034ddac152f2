// An agenda as lines of text: days, blocks, moderators, items as a page would write them, and
// under an item its preparation.

import { listOf } from '../../grammar/numbering.ts';
import { readTime, takeHours, type WrittenTime } from '../../grammar/times.ts';
import { message } from '../../i18n/message.ts';
import { createAgendaBuilder } from '../recognise/agenda/agenda-builder.ts';
import {
  type DayDraft,
  type ItemDraft,
  paragraphNode,
  plainItem,
  textNode,
} from '../recognise/agenda/agenda-draft.ts';
import { readItemLine } from '../recognise/agenda/item-line.ts';
import { type DayLabel, mergeLabels, readDayLabel } from '../recognise/dates/day-label.ts';
import { moderatorLabel } from '../recognise/vocabulary.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { idsOf } from '../tree/line-ids.ts';
import type { TextLine } from './paste-rows.ts';

export interface LineContext {
  readonly report: ReportDraft;
  readonly accepts: (name: string) => boolean;
}

/** Hours that stand over items. */
type HoursLine = WrittenTime & { readonly line: number };

/** A pasted outline has decided already which of its lines are items and sections. */
export type AgendaLine = TextLine & { readonly item?: ItemDraft; readonly isSection?: boolean };

export function readAgendaLines(lines: readonly AgendaLine[], context: LineContext): DayDraft[] {
  const { report, accepts } = context;
  const list = listOf(() => lines.flatMap(({ text, isInner }) => (isInner ? [] : text)));
  const builder = createAgendaBuilder(report);
  const { days } = builder;
  /** `hours` stand over the items that follow; `isAlone`: so far one item is below them. */
  const at: { open: ItemDraft | null; hours: HoursLine | null; isAlone: boolean } = {
    open: null,
    hours: null,
    isAlone: false,
  };
  const written = new Map<DayDraft, string>();

  for (const { line, text, isInner, isHeading, item, isSection, nodes = [textNode(text)] } of lines) {
    const { words, hours } = isInner ? { words: text, hours: null } : takeHours(text);
    const over = hours && { ...hours, line };
    const begin = over && { ...over, end: null };
    const day = isInner ? null : readDayLabel(words);
    if (!item && !isInner) report.read(line, text.slice(words.length), 'start');
    if (item) addItem(item);
    else if (moderatorLabel(text) > 0) builder.startModerators([textNode(text)], line);
    else if (isInner && at.open) at.open.notes.push(paragraphNode(nodes, line));
    else if (day) {
      startDay(day, line, text);
      startHours(begin);
    } else if (over && words === '') startHours(over);
    else if (
      isSection ||
      (isHeading && readTime(words) === null) ||
      (text.endsWith(':') && /^[^:]{1,60}:?$/.test(words))
    ) {
      builder.startBlock(line, words.replace(/:$/, ''));
      startHours(begin);
    } else if (/[\p{L}\p{N}]/u.test(text)) {
      const { read, ...fields } = readItemLine(text, { accepts, list });
      for (const part of read) report.read(line, part, 'item');
      addItem({ ...plainItem('', line), ...fields, ids: idsOf(nodes) });
    } else report.find('leftover', line, text, message('import.finding.noWords'));
  }
  startHours(null);
  for (const [day, text] of written)
    if (day.blocks.length === 0) report.find('leftover', day.line, text, message('import.finding.emptyDay'));
  return days.filter((day) => day.blocks.length > 0);

  /** "Day 1", and in the next line its date, are one day. */
  function startDay(label: DayLabel, line: number, text: string): void {
    report.read(line, label.read, 'day');
    const last = days.at(-1);
    const both = last?.blocks.length === 0 && last.label ? mergeLabels(last.label, label) : null;
    if (last && both) {
      last.label = both;
      written.set(last, `${written.get(last)}, ${text}`);
    } else {
      const day: DayDraft = { line, label, blocks: [] };
      days.push(day);
      written.set(day, text);
      at.open = null;
    }
  }

  function startHours(hours: HoursLine | null): void {
    if (at.hours) report.find('leftover', at.hours.line, at.hours.text, message('import.finding.unusedTime'));
    at.hours = hours;
    at.isAlone = false;
  }

  /** Hours over items say when the first of them starts; one that is alone below its hours takes all of them. */
  function addItem(read: ItemDraft): void {
    const items = days.at(-1)?.blocks.at(-1)?.items ?? [];
    const first = at.isAlone ? items.pop() : undefined;
    if (first) items.push({ ...first, end: null });
    const over = read.start === null || read.start === at.hours?.start ? at.hours : null;
    const item = over
      ? { ...read, start: over.start, end: read.end ?? over.end, halfless: over.halfless }
      : read;
    if (over) at.hours = null;
    startHours(null);
    at.isAlone = over?.end != null && read.end === null;
    builder.addItem(item);
    at.open = item;
  }
}
