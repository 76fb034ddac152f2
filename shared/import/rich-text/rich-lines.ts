// Lines of running text to blocks: a line that begins with a tick or label is an action item or a decision of its own, the
// others are one paragraph with breaks.

import type { DecisionId } from '../../domain/ids.ts';
import { IMPLIED_DECISION, markerOf } from '../../grammar/markers.ts';
import { sentenceStarts } from '../../grammar/motion-text.ts';
import { isBox, laterLabels, namesOnly, readLine, saysNothing } from '../../grammar/read-line.ts';
import { message } from '../../i18n/message.ts';
import { simpleLine } from '../../text/line-nodes.ts';
import type { RichBlock, RichInline } from '../../text/rich-text.ts';
import { mayContinue } from '../tree/line-ends.ts';
import { actionNode, type TextContext } from './action-node.ts';
import { sourceOf } from './doubtful-decisions.ts';
import type { MotionReader } from './motion-reader.ts';
import { printedLine } from './printed-lines.ts';
import { inlineText, sliceInline, tidyInline } from './rich-inline.ts';

export interface LineContext extends TextContext {
  readonly motions: MotionReader;
}

const ACTION_MENTION =
  /\bACTIONS?\b(?! ITEMS)|\b(?:[Aa]ction(?: item| point)?|TODO|AP)\s?:|[([]action\b|\btook (?:an|the) action/;

/** "The roof leaks. Action: Ann to ring the roofer." is two lines. */
export function splitAtLabels(
  line: readonly RichInline[],
  test: (rest: string) => boolean = () => true,
): (readonly RichInline[])[] {
  const text = inlineText(line);
  const labelled = laterLabels(text);
  const isLabelled = (start: number): boolean =>
    labelled.includes(start) || /^(?:Proposed|Moved)\b.{0,60}[Ss]econded/.test(text.slice(start));
  const starts = sentenceStarts(text).filter(
    (start) => start === 0 || (isLabelled(start) && test(text.slice(start))),
  );
  return starts.length === 1 ? [line] : starts.map((start, i) => sliceInline(line, start, starts[i + 1]));
}

/** Quorum's own reference to an action item of an earlier meeting, such as "(2 Feb A6)". It is no new one. */
const REVIEWED = /\((?:\d\d?\.? \p{L}{3,5}\.?|\p{L}{3} \d\d?,?)(?: \d{4})? A\d+[a-z]?\)/u;

/** In Quorum's own exports, this marks an action item (own-export.ts) or a row of the list of decisions. */
const OWN_MARK: RegExp = /^(?:[☐☑] (?:.* )?— |\[decision\])/;

/** A label in running text says where an outcome begins, but not where it ends. */
export function doubtEnd(words: readonly RichInline[], line: number, { report }: TextContext): void {
  const text = inlineText(words).trim();
  if (sentenceStarts(text).length > 1) report.find('action', line, text, message('import.finding.runsOn'));
}

/** `numbers` are those of the lines in the source, or else that of the first. */
export function lineBlocks(
  lines: readonly (readonly RichInline[])[],
  numbers: readonly number[],
  context: LineContext,
): RichBlock[] {
  const labelled = printedLine(lines, numbers[0] ?? 1, context);
  if (labelled) return [labelled];
  const isOwn = context.printed !== undefined;
  const people = { isKnown: (name: string): boolean => context.people.isKnown(context.people.meant(name)) };
  const blocks: RichBlock[] = [];
  let paragraph: RichInline[] = [];
  const flush = (): void => {
    const content = tidyInline(paragraph);
    if (content.length > 0) blocks.push({ type: 'paragraph', content });
    paragraph = [];
  };
  for (const [line, i] of lines.flatMap((one, i) =>
    splitAtLabels(one, () => !isOwn).map((piece) => [piece, i] as const),
  )) {
    const at = numbers[numbers.length === lines.length ? i : 0] ?? 1;
    const text = inlineText(line);
    const written = markerOf(text, people);
    const isTask = (): boolean =>
      Boolean(written && isBox(written) && readLine(text, { ...people, from: null })?.isSure);
    const marker = !isOwn || OWN_MARK.test(text) || isTask() ? written : null;
    if (!marker && written?.kind === 'decision')
      context.report.find('action', at, text, message('import.finding.unreadDecision'));
    const isOwner = marker && namesOnly(text, marker, people);
    if (
      !marker ||
      isOwner ||
      (context.isAgenda && marker.kind !== 'action') ||
      saysNothing(text, marker) ||
      ((context.isQuoted || REVIEWED.test(text)) && isBox(marker))
    ) {
      if (isOwner || (!marker && ACTION_MENTION.test(text)))
        context.report.find('action', at, text, message('import.finding.unreadAction'));
      for (const piece of isOwn || context.isAgenda ? [line] : context.motions.read(line, at)) {
        if ('type' in piece) {
          flush();
          blocks.push(piece);
        } else if (paragraph.length === 0) paragraph.push(...piece);
        else paragraph.push({ type: 'hardBreak' }, ...piece);
      }
      continue;
    }
    flush();
    const words = sliceInline(line, marker.length);
    context.report.read(at, marker.label, marker.kind);
    if (mayContinue(text, inlineText(lines[i + 1] ?? [])))
      context.report.find('action', at, inlineText(words), message('import.finding.cutShort'));
    if (!inlineText(lines[i] ?? []).startsWith(text)) doubtEnd(words, at, context);
    if (marker.kind === 'action') blocks.push(actionNode(words, marker.done, at, context));
    else if (marker.kind !== 'decision') blocks.push(simpleLine(marker.kind, context.newId(), words));
    else {
      const attrs = { id: context.newId() as DecisionId, replaces: null };
      const decision: RichBlock = { type: 'decision', attrs, ...(words.length > 0 && { content: words }) };
      const content = marker.label === IMPLIED_DECISION ? words : line;
      sourceOf.set(decision, { line: at, text: { type: 'paragraph', content } });
      blocks.push(decision);
      if (!isOwn) context.motions.decision(decision, marker.label, at);
    }
  }
  flush();
  return blocks;
}
