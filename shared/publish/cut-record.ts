// Removes the parts that the options switch off, and what no copy prints: template hints and empty bullets. Part of redact.ts.

import { isRawMaterial } from '../domain/files/import-source.ts';
import type { Day, MeetingRecord, RecordItem } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { TEMPLATE_HINTS } from '../domain/plan/template-hints.ts';
import { plainText } from '../domain/registers/registers.ts';
import { appendItem } from '../text/list-numbers.ts';
import { EMPTY_RICH_DOC, type RichBlock, type RichDoc } from '../text/rich-text.ts';
import { type Translate, translator } from './labels/labels.ts';
import { hasMinutes, isExtract, type PublishOptions } from './publish-options.ts';
import { withoutAbsenceReasons } from './without-absence-reasons.ts';

export interface Cut {
  readonly record: MeetingRecord;
  /** What the switches removed, in words: "preparation notes". */
  readonly leftOut: readonly string[];
  /** How many stored reasons for absence were removed. */
  readonly reasons: number;
}

export function cutRecord(
  record: MeetingRecord,
  options: PublishOptions,
  t: Translate = translator('en'),
): Cut {
  const minutes = hasMinutes(options.what);
  const days = record.days.filter((day) => options.days === null || options.days.includes(day.id));
  const items = agendaItems(days);
  const printed = new Set(items.map(({ id }) => id));
  const attachments = record.attachments.filter(
    (file) => !isRawMaterial(file) && (file.item === null || options.days === null || printed.has(file.item)),
  );
  // Those on passages are in no copy, and no copy says who is behind a name.
  const comments = record.comments
    .filter(({ proposal, text }) => proposal !== null && text !== '')
    .map(({ id, proposal, by, at, text }) => ({ id, proposal, by, at, text }));
  const told = options.absenceReasons ? record : withoutAbsenceReasons(record, minutes);
  const leftOut = [
    days.length < record.days.length && t('someDays', record.days.length - days.length, record.days.length),
    !options.preparation &&
      items.some(({ prep }) => !isEmptyText(withoutHints(prep))) &&
      t('omitPreparation'),
    !options.attachments && attachments.length > 0 && t('omitAttachments'),
    !options.proposals && minutes && record.proposals.length > 0 && t('omitProposals'),
    options.proposals && !options.comments && comments.length > 0 && t('omitComments'),
  ];
  const { overview = EMPTY_RICH_DOC, ...rest } = record;
  // The hash would confirm a guess at the imported document.
  const { importedSize: _, importedHash: __, ...meta } = record.meta;
  const lead = isExtract(options.what) ? EMPTY_RICH_DOC : tidy(overview.content);
  return {
    record: {
      ...rest,
      meta,
      ...(!isEmptyText(lead) && { overview: lead }),
      people: told.people,
      days: days.map((day) => cutDay(day, options)),
      comments: options.proposals && options.comments ? comments : [],
      attendance: minutes ? told.attendance : [],
      run: minutes && options.actualTimes ? record.run : [],
      attachments: options.attachments ? attachments : [],
      proposals: options.proposals
        ? record.proposals.map((each) => ({ ...each, notes: withoutHints(each.notes) }))
        : [],
    },
    leftOut: leftOut.filter((words) => words !== false),
    reasons:
      told.people.filter((person, i) => person !== record.people[i]).length +
      told.attendance.filter((span, i) => span !== record.attendance[i]).length,
  };
}

export function isEmptyText(doc: RichDoc): boolean {
  return plainText(doc).trim() === '' && !doc.content.some((block) => block.type === 'horizontalRule');
}

function cutDay(day: Day<RecordItem>, options: PublishOptions): Day<RecordItem> {
  const cutItem = (item: RecordItem): RecordItem => ({
    ...item,
    prep: options.preparation ? withoutHints(item.prep) : EMPTY_RICH_DOC,
    minutes: hasMinutes(options.what) ? tidy(item.minutes.content) : EMPTY_RICH_DOC,
    slots: item.slots.map(cutItem),
  });
  return { ...day, blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(cutItem) })) };
}

function withoutHints({ content }: RichDoc): RichDoc {
  return tidy(content.filter((block) => block.type !== 'paragraph' || !TEMPLATE_HINTS.has(plainText(block))));
}

function tidy(blocks: readonly RichBlock[]): RichDoc {
  const content = withoutEmptyBullets(blocks);
  return content.length === 0 ? EMPTY_RICH_DOC : { type: 'doc', content };
}

/** The items after an empty one keep their numbers. */
function withoutEmptyBullets(blocks: readonly RichBlock[]): readonly RichBlock[] {
  return blocks.flatMap((block): readonly RichBlock[] => {
    if (block.type !== 'bulletList' && block.type !== 'orderedList') return [block];
    const lists: RichBlock[] = [];
    block.content.forEach((item, index) => {
      const content = withoutEmptyBullets(item.content);
      if (content.some((part) => part.type !== 'paragraph' || plainText(part).trim() !== ''))
        appendItem(
          lists,
          { ...item, content },
          block.type === 'orderedList' ? block.attrs.start + index : null,
        );
    });
    return lists;
  });
}
