// The short form of a meeting for a mail, a chat or a wiki: what was decided, who does what, who was there.

import { cleanText } from '../html-text.ts';
import { nextMeetingLine } from '../layout/annex.ts';
import { joined, spans, textOfSpans } from '../layout/blocks.ts';
import { type Context, createContext } from '../layout/context.ts';
import { agendaList, dayHeading, minutesOfDay } from '../layout/days.ts';
import { typedLines, withList } from '../layout/decision-list.ts';
import { joinFacts, peopleFacts, subtitleOf } from '../layout/head.ts';
import type { Span } from '../layout/model.ts';
import { overviewLines } from '../layout/overview.ts';
import { registersOf } from '../layout/registers.ts';
import { reviewBlocks, unlistedWords } from '../layout/review.ts';
import type { PlacedLines } from '../layout/rich-text.ts';
import { approvedNotes, standingNotes } from '../layout/standing.ts';
import { meetingDates } from '../layout/times.ts';
import { hasMinutes, isExtract } from '../publish-options.ts';
import type { Copy } from '../redact.ts';
import { type Body, type BodyLine, editedLines, GAP, linkLines, writeBody } from './mail-body.ts';

export interface Summary extends Body {
  readonly subject: string;
}

type Line = readonly Span[];
interface List {
  readonly title: string;
  readonly lines: readonly Line[];
}

const textLine = (line: Line): BodyLine => ({ kind: 'text', spans: line });

export function summarize(copy: Copy): Summary {
  const context: Context = { ...createContext(copy), months: 'long' };
  const { title, status, t, options, language } = context;
  const facts = isExtract(options.what)
    ? []
    : hasMinutes(options.what)
      ? peopleFacts(context)
      : joinFacts(context);
  const details = [
    ...facts.filter(([, value]) => value.length > 0).map(([label, value]) => spans(`${t(label)}: `, value)),
    ...(options.what === 'decisions' ? [] : unlistedWords(context).map((line) => spans(line))),
  ].map(textLine);
  // Minutes begin with their results.
  const isResultFirst = options.what === 'minutes';
  const head = [
    joined(' · ', [status, subtitleOf(context)]),
    ...[...standingNotes({ ...context, amendments: [] }), ...approvedNotes('anywhere', context)].map((note) =>
      spans(note),
    ),
  ];
  const lists = listsOf(context).map((list) =>
    list.lines.length > 0 ? list : { ...list, lines: [spans(t('none'))] },
  );
  const overview = overviewLines(context);
  const lines: readonly BodyLine[] = [
    { kind: 'title', spans: spans(title) },
    ...head.map(textLine),
    ...overview.flatMap((part) => [GAP, ...part]),
    ...(isResultFirst ? [] : [...(overview.length > 0 && details.length > 0 ? [GAP] : []), ...details]),
    ...lists.flatMap((list) => [
      GAP,
      { kind: 'heading', spans: spans(list.title) } as const,
      ...list.lines.map((line) => ({ kind: 'bullet', spans: line }) as const),
    ]),
    ...(isResultFirst && details.length > 0 ? [GAP, ...details] : []),
    ...linkLines(options.mailLink, t),
  ];
  const extract = isExtract(options.what) && lists[0]?.title;
  const edits = options.mail ?? {};
  const dates = meetingDates(context);
  const subject =
    edits.subject ??
    textOfSpans(
      joined(', ', [`${extract || status}: ${title}`, ` ${title}`.includes(` ${dates}`) ? '' : dates]),
    );
  const mark = t('confidential');
  const lacksMark = copy.isConfidential && !subject.toLowerCase().startsWith(mark.toLowerCase());
  return {
    subject: cleanText(lacksMark ? `${mark} · ${subject}` : subject).replace(/\s+/gu, ' '),
    ...writeBody(
      edits.text === undefined ? lines : editedLines(lines, edits.text, language),
      language,
      copy.tracker,
    ),
  };
}

function listsOf(context: Context): readonly List[] {
  const { record, options, t } = context;
  const placed: PlacedLines = new Map();
  if (hasMinutes(options.what)) for (const day of record.days) minutesOfDay(day, context, placed);
  else if (record.review) reviewBlocks(record.review.item, context, placed);
  // The action items of earlier meetings follow today's results in a list of their own.
  const isMinutes = options.what === 'minutes';
  const earlier: PlacedLines = new Map([...placed].filter(([, line]) => isMinutes && line.isReviewed));
  for (const key of earlier.keys()) placed.delete(key);
  const registers = [
    ...registersOf(placed, context),
    ...registersOf(earlier, context).map((register) => ({ ...register, title: t('earlierActions') })),
  ].map(({ title, lines }) => ({
    title,
    lines: lines.map(({ number, content, summary, list }) =>
      typedLines(
        withList(
          spans(`${number} `, summary ?? content).filter(({ note }) => !note),
          list,
        ),
      ),
    ),
  }));
  if (isExtract(options.what)) return registers;
  const agenda = record.days.map((day) => ({
    title: textOfSpans(dayHeading(day, t('agenda'), context).spans),
    lines: agendaList(day, context),
  }));
  const next = record.next.map((meeting) => nextMeetingLine(meeting, context));
  return [
    ...(registers.length > 0 && hasMinutes(options.what) ? [] : agenda),
    ...registers,
    ...(next.length > 0 ? [{ title: t('next'), lines: next }] : []),
  ];
}
