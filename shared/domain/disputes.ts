// Text that has an open conflict. A record holds one version of it, with the mark `disputed`.

import type { RichDoc, RichInline, RichMark } from '../text/rich-text.ts';
import { joinTexts, orderMarks } from '../text/rich-text-check.ts';
import { DISPUTED } from '../text/runs.ts';
import type { Language } from './language.ts';
import type { MeetingRecord, RecordItem } from './meeting.ts';

const LABELS: Readonly<Record<Language, string>> = {
  en: 'disputed',
  de: 'strittig',
  fr: 'contesté',
  es: 'en disputa',
};

interface Node {
  readonly type: string;
  readonly marks?: readonly RichMark[];
  readonly content?: readonly Node[];
}

/** The titles of the items and proposals that have a dispute. A dispute in the overview has the meeting's title. */
export function disputedTitles({
  meta,
  overview,
  days,
  proposals,
  reviewNotes = [],
}: MeetingRecord): string[] {
  const within = (item: RecordItem): readonly RecordItem[] => [item, ...item.slots.flatMap(within)];
  const items = days.flatMap(({ blocks }) => blocks.flatMap((block) => block.items.flatMap(within)));
  return [
    ...(overview && hasDispute(overview) ? [meta] : []),
    ...items.filter(
      ({ id, prep, minutes }) =>
        hasDispute(prep) ||
        hasDispute(minutes) ||
        reviewNotes.some(({ item, text }) => item === id && hasDispute(text)),
    ),
    ...proposals.filter(({ notes }) => hasDispute(notes)),
  ].map(({ title }) => title);
}

/** Says in words what the mark does, so that it survives every format: the text is highlighted, and a label follows it. */
export function labelDisputes(
  record: MeetingRecord,
  language: Language = record.meta.language ?? 'en',
): MeetingRecord {
  if (disputedTitles(record).length === 0) return record;
  const text = (doc: RichDoc): RichDoc => labelText(doc, language);
  const item = (one: RecordItem): RecordItem => ({
    ...one,
    prep: text(one.prep),
    minutes: text(one.minutes),
    slots: one.slots.map(item),
  });
  return {
    ...record,
    ...(record.overview && { overview: text(record.overview) }),
    days: record.days.map((day) => ({
      ...day,
      blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(item) })),
    })),
    proposals: record.proposals.map((proposal) => ({ ...proposal, notes: text(proposal.notes) })),
    ...(record.reviewNotes && {
      reviewNotes: record.reviewNotes.map((note) => ({ ...note, text: text(note.text) })),
    }),
  };
}

/** The same for one text. */
export function labelText(doc: RichDoc, language: Language): RichDoc {
  return labelled(doc, ` [${LABELS[language]}]`) as RichDoc;
}

/** For a text that takes the place of `current`: a line whose conflict is still open there needs no label. */
export function labelEnded(doc: RichDoc, current: RichDoc, language: Language): RichDoc {
  const disputesIn = (node: Node): readonly string[] => {
    const own = node.content?.filter(isDisputed) ?? [];
    return own.length > 0 ? [JSON.stringify(own)] : (node.content?.flatMap(disputesIn) ?? []);
  };
  const open = new Set(disputesIn(current));
  const label = (node: Node): Node => {
    if (disputesIn(node).every((words) => open.has(words))) return node;
    if (node.content?.some(isDisputed)) return labelled(node, ` [${LABELS[language]}]`);
    return { ...node, content: node.content?.map(label) ?? [] };
  };
  return label(doc) as RichDoc;
}

/** `words` were edited from what `content` reads as: without the labels that it was shown with. */
export function withoutLabels(words: string, content: readonly RichInline[]): string {
  return content.some(isDisputed) ? withoutAnyLabels(words) : words;
}

export function withoutAnyLabels(words: string): string {
  return Object.values(LABELS).reduce((text, label) => text.replaceAll(` [${label}]`, ''), words);
}

/** With every label in English, so that labelled texts can be compared. */
export function withEnglishLabels(words: string): string {
  return Object.values(LABELS).reduce(
    (text, label) => text.replaceAll(`[${label}]`, `[${LABELS.en}]`),
    words,
  );
}

function isDisputed(node: Node | undefined): boolean {
  return node?.marks?.some(({ type }) => type === DISPUTED) === true;
}

function hasDispute(node: Node): boolean {
  return isDisputed(node) || node.content?.some(hasDispute) === true;
}

export function labelled(node: Node, label: string): Node {
  if (!node.content || !hasDispute(node)) return node;
  const content = node.content.flatMap((child, i, all): readonly Node[] => {
    if (!isDisputed(child)) return [labelled(child, label)];
    const { marks = [], text } = child as Extract<RichInline, { type: 'text' }>;
    const kept = marks.filter(({ type }) => type !== DISPUTED && type !== 'highlight');
    const shown: RichInline =
      node.type === 'codeBlock'
        ? { type: 'text', text }
        : { type: 'text', text, marks: orderMarks([...kept, { type: 'highlight' }]) };
    const next = all.slice(i + 1).find(({ type }) => type !== 'hardBreak');
    const note: RichInline = { type: 'text', text: /\s$/.test(text) ? `${label.trim()} ` : label };
    return isDisputed(next) ? [shown] : [shown, note];
  });
  return { ...node, content: joinTexts(content as RichInline[]) };
}
