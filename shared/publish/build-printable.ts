// Lays a redacted meeting out as a document.

import { writtenLanguage } from './labels/meeting-language.ts';
import { attachmentsTable, closingLine, nextMeetings, proposalsTable, timesTable } from './layout/annex.ts';
import { estimateLines, paragraph, spans, textOfSpans, words } from './layout/blocks.ts';
import { type Context, createContext } from './layout/context.ts';
import { agendaOfDay, minutesOfDay } from './layout/days.ts';
import { approvalBlock, factsTable, subtitleOf, unlessTitle } from './layout/head.ts';
import type { Block, Printable } from './layout/model.ts';
import { overviewBlocks } from './layout/overview.ts';
import { cancelledTable, registersOf, registerTable } from './layout/registers.ts';
import { movedSections } from './layout/review.ts';
import type { PlacedLines } from './layout/rich-text.ts';
import { holdersOf } from './layout/roles.ts';
import { amendmentsTable, approvedNotes, standingNotes } from './layout/standing.ts';
import { placeSummary } from './layout/summary-place.ts';
import { linkBlocks } from './layout/tickets.ts';
import { meetingDates, stampedStatus } from './layout/times.ts';
import { hasMinutes, isExtract, MAX_FOOTER } from './publish-options.ts';
import type { Copy } from './redact.ts';

/** Minutes of one day get a table of contents from about three pages on. */
const CONTENTS_FROM_LINES = 110;
const CONTENTS_FROM_ENTRIES = 5;
const CHARACTERS_PER_LINE = 95;
const LONGEST_IN_FOOTER = 50;

export function layOut(copy: Copy, context: Context = createContext(copy)): Printable {
  const { title, status, options, t } = context;
  const subtitle = subtitleOf(context);
  return {
    language: copy.language,
    mainLanguage: writtenLanguage(copy.record) ?? copy.language,
    locale: copy.locale,
    paper: options.paper,
    title,
    status,
    ...(copy.isConfidential && { classification: t('confidential') }),
    description: words(' · ', status, subtitle),
    authors: holdersOf('note-taker', context),
    masthead: [unlessTitle(copy.record.meta.series, context), stampedStatus(context, copy.hours)],
    logo: options.logo?.startsWith('data:image/')
      ? { type: 'image', src: options.logo, alt: t('logo'), width: null }
      : null,
    footer: [
      words(
        ' · ',
        shorten(title, LONGEST_IN_FOOTER),
        meetingDates(context),
        shorten(status, LONGEST_IN_FOOTER),
      ),
      shorten(options.footer ?? '', MAX_FOOTER),
    ],
    blocks: [
      { type: 'heading', level: 1, spans: spans(title) },
      ...paragraph(subtitle, 'subtitle'),
      ...linkBlocks(bodyOf(context), context.tracker),
    ],
  };
}

function bodyOf(context: Context): readonly Block[] {
  const { record, options, leftOut, t } = context;
  const head = [
    ...overviewBlocks(context),
    ...factsTable(context),
    ...[...standingNotes(context), ...approvedNotes(null, context)].flatMap((note) => paragraph(note)),
    ...paragraph(leftOut.length === 0 ? '' : t('leftOut', leftOut.join(', ')), 'small'),
  ];
  const annex = [...attachmentsTable(context), ...proposalsTable(context), ...timesTable(context)];
  if (!hasMinutes(options.what)) {
    return [
      ...head,
      ...record.days.flatMap((day) => agendaOfDay(day, context)),
      ...nextMeetings(context),
      ...annex,
    ];
  }
  const lines: PlacedLines = new Map();
  const days = record.days.flatMap((day) => minutesOfDay(day, context, lines));
  // The review has printed the action items of earlier meetings.
  const listed = new Map([...lines].filter(([, line]) => isExtract(options.what) || !line.isReviewed));
  const registers = registersOf(listed, context).map((each) => registerTable(each, context));
  if (isExtract(options.what)) return registers.flat();

  const severalDays = record.days.length > 1;
  const summary = placeSummary(options.summary ? [...registers, cancelledTable(context)] : [], context);
  const body = [
    ...summary.before,
    ...days,
    ...closingLine(context),
    ...nextMeetings(context),
    ...amendmentsTable(context),
    ...approvalBlock(context),
    // The annex ends the last day's running head.
    ...[...summary.after, ...movedSections(context), ...annex].map((block, index) =>
      index === 0 && severalDays ? { ...block, runningHead: '' } : block,
    ),
  ];
  const isLong = severalDays || estimateLines(days, CHARACTERS_PER_LINE) >= CONTENTS_FROM_LINES;
  return [...head, ...summary.pointers, ...(isLong ? contentsOf(body, context) : []), ...body];
}

function contentsOf(body: readonly Block[], { t }: Context): readonly Block[] {
  const entries = body.flatMap((block) =>
    block.type === 'heading' && block.anchor
      ? [{ level: block.level - 1, text: shorten(textOfSpans(block.spans), 120), anchor: block.anchor }]
      : [],
  );
  if (entries.length < CONTENTS_FROM_ENTRIES) return [];
  return [
    { type: 'heading', level: 2, spans: spans(t('contents')) },
    { type: 'contents', entries },
  ];
}

function shorten(text: string, limit: number): string {
  const characters = [...text.replace(/\s+/gu, ' ').trim()];
  return characters.length > limit ? `${characters.slice(0, limit - 1).join('')}…` : characters.join('');
}
