// The short form of a meeting for a mail, a chat or a wiki: who was there, what was decided, who does what.

import { STYLE_MARKS, withStyleTags } from '../../text/marks.ts';
import type { RichInline, RichMark } from '../../text/rich-text.ts';
import { cleanText, escapeHtml } from '../html-text.ts';
import { nextMeetingLine } from '../layout/annex.ts';
import { joined, spans, textOfSpan, textOfSpans } from '../layout/blocks.ts';
import { type Context, createContext } from '../layout/context.ts';
import { agendaList, dayHeading, minutesOfDay } from '../layout/days.ts';
import { joinFacts, peopleFacts, subtitleOf } from '../layout/head.ts';
import type { Span } from '../layout/model.ts';
import { registersOf } from '../layout/registers.ts';
import type { PlacedLines } from '../layout/rich-text.ts';
import { meetingDates } from '../layout/times.ts';
import { renderInlineMarkdown } from '../markdown/markdown-inline.ts';
import { fieldText } from '../markdown/markdown-text.ts';
import { hasMinutes, isExtract } from '../publish-options.ts';
import type { Copy } from '../redact.ts';

export interface Summary {
  readonly subject: string;
  readonly text: string;
  /** A fragment without a style sheet: mail and chat programs drop those. */
  readonly html: string;
  readonly markdown: string;
}

type Line = readonly Span[];
interface List {
  readonly title: string;
  readonly lines: readonly Line[];
}

export function summarize(copy: Copy): Summary {
  const context: Context = { ...createContext(copy), months: 'long' };
  const { title, status, t, options } = context;
  const facts = isExtract(options.what)
    ? []
    : hasMinutes(options.what)
      ? peopleFacts(context)
      : joinFacts(context);
  const head = joined('\n', [
    joined(' · ', [status, subtitleOf(context)]),
    ...facts.filter(([, value]) => value.length > 0).map(([label, value]) => spans(`${t(label)}: `, value)),
  ]);
  const lists = listsOf(context).map((list) =>
    list.lines.length > 0 ? list : { ...list, lines: [spans(t('none'))] },
  );
  const bullets = (lines: readonly string[]): string =>
    lines.map((line) => `- ${line.replaceAll('\n', '\n  ')}`).join('\n');
  const name = (isExtract(options.what) && lists[0]?.title) || status;
  return {
    subject: cleanText(textOfSpans(joined(', ', [`${name}: ${title}`, meetingDates(context)]))).replace(
      /\s+/gu,
      ' ',
    ),
    text: cleanText(
      [
        `${title}\n${toText(head)}`,
        ...lists.map((list) => `${list.title}\n${bullets(list.lines.map(toText))}`),
      ].join('\n\n'),
    ),
    html: [
      `<h2>${escapeHtml(title)}</h2><p>${toHtml(head)}</p>`,
      ...lists.map(
        (list) =>
          `<h3>${escapeHtml(list.title)}</h3><ul>${list.lines.map((line) => `<li>${toHtml(line)}</li>`).join('')}</ul>`,
      ),
    ].join('\n'),
    markdown: [
      `# ${fieldText(title)}\n\n${toMarkdown(head).replaceAll('\\\n', '  \n')}\n`,
      ...lists.map((list) => `## ${fieldText(list.title)}\n\n${bullets(list.lines.map(toMarkdown))}\n`),
    ].join('\n'),
  };
}

function listsOf(context: Context): readonly List[] {
  const { record, options, t } = context;
  const placed: PlacedLines = new Map();
  if (hasMinutes(options.what)) for (const day of record.days) minutesOfDay(day, context, placed);
  const registers = registersOf(placed, context).map(({ title, lines }) => ({
    title,
    lines: lines.map(({ number, content }) => spans(`${number} `, content).filter(({ note }) => !note)),
  }));
  if (isExtract(options.what)) return registers;
  const agenda = record.days.map((day) => ({
    title: textOfSpans(dayHeading(day, t('agenda'), context).spans),
    lines: agendaList(day, context),
  }));
  const next = record.next.map((meeting) => nextMeetingLine(meeting, context));
  return [
    ...(registers.length > 0 ? registers : agenda),
    ...(next.length > 0 ? [{ title: t('next'), lines: next }] : []),
  ];
}

function toText(line: Line): string {
  return line
    .map((span) => textOfSpan(span) + (span.href && !span.href.includes(span.text) ? ` <${span.href}>` : ''))
    .join('');
}

function toHtml(line: Line): string {
  return line
    .map((span) => {
      const html = withStyleTags(escapeHtml(span.text).replaceAll('\n', '<br>'), span);
      return span.href ? `<a href="${escapeHtml(span.href)}">${html}</a>` : html;
    })
    .join('');
}

function toMarkdown(line: Line): string {
  const nodes = line.map((span): RichInline => {
    if (span.text === '\n') return { type: 'hardBreak' };
    const marks: RichMark[] = STYLE_MARKS.filter((type) => span[type]).map((type) => ({ type }));
    if (span.href) marks.push({ type: 'link', attrs: { href: span.href } });
    return { type: 'text', text: span.text, marks };
  });
  return renderInlineMarkdown(nodes, 'paragraph');
}
