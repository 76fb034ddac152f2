// What has changed in approved minutes. Both states are laid out as the copy prints them and compared line by line, so the
// list is in the copy's language and holds nothing that the copy leaves out.

import { alignLines } from '../../domain/compare/compare-lines.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { confidentialItems, marked } from '../../domain/plan/confidential.ts';
import { mapItems, withoutTaskWork, withSaidOf } from '../../domain/versions/said.ts';
import { childrenOf, textOf, textOfSpans, words } from '../layout/blocks.ts';
import { createContext } from '../layout/context.ts';
import { minutesOfDay } from '../layout/days.ts';
import { factsTable, subtitleOf } from '../layout/head.ts';
import type { Block } from '../layout/model.ts';
import type { PublishOptions } from '../publish-options.ts';
import { latestPublished } from '../published.ts';
import { type Amendment, type Copy, redact } from '../redact.ts';
import { openVersion } from './open-version.ts';

interface Line {
  readonly words: string;
  readonly id: null;
  readonly place: string;
}

/** `redact`, with the amendments where approved minutes have changed. */
export function redactWithAmendments(meeting: MeetingRecord, options: PublishOptions): Copy {
  const copy = redact(meeting, options);
  return options.what === 'minutes' ? { ...copy, amendments: amendmentsOf(meeting, copy) } : copy;
}

function amendmentsOf(meeting: MeetingRecord, { options, language, t }: Copy): readonly Amendment[] {
  const approved = latestPublished(meeting)?.approved;
  if (!approved?.isAmended) return [];
  const opened = meeting.asVersion ? null : openVersion(meeting, approved);
  const before = opened?.ok ? opened.value.record : meeting.asVersion?.amends;
  const unlisted = [{ place: '', before: '', after: t('otherAmendments') }];
  if (!before) return unlisted;
  const secret = new Set([before, meeting].flatMap(({ days }) => [...confidentialItems(days)]));
  const linesOf = ({ review: _, approved: __, ...state }: MeetingRecord): readonly Line[] => {
    const record: MeetingRecord = {
      ...mapItems(withoutTaskWork(state, 'approved'), (item) => marked(item, secret.has(item.id))),
      meta: { ...withSaidOf(state.meta, meeting.meta), language },
      attachments: state.attachments.map((file) => ({ ...file, item: null })),
    };
    const context = createContext(redact(record, { ...options, images: new Map() }));
    const days = context.record.days.flatMap((day) => minutesOfDay(day, context, new Map()));
    const head = [context.title, subtitleOf(context)].map((text) => ({ words: text, id: null, place: '' }));
    return [...head, ...flatten([...factsTable(context), ...days])];
  };
  const changes = alignLines(linesOf(before), linesOf(meeting)).flatMap(({ before: old, after: now }) =>
    old?.words === now?.words
      ? []
      : { place: (now ?? old)?.place ?? '', before: old?.words ?? '', after: now?.words ?? '' },
  );
  return changes.length > 0 ? changes : unlisted;
}

function flatten(blocks: readonly Block[]): readonly Line[] {
  let place = '';
  const textsOf = (block: Block): readonly string[] => {
    if (block.type === 'heading')
      return [words(' · ', textOfSpans(block.spans), textOfSpans(block.aside ?? []))];
    if (block.type === 'table')
      return block.rows.map(({ cells }) => cells.map(textOf).join(block.style === 'facts' ? ': ' : ' | '));
    if (block.type === 'list' || block.type === 'box') return childrenOf(block).flatMap(textsOf);
    if (block.type !== 'paragraph') return [textOf([block])];
    return [textOfSpans(block.spans.filter(({ tick, note }) => !tick && !note))];
  };
  return blocks.flatMap((block) => {
    if (block.type === 'heading' && block.anchor) place = textOfSpans(block.spans);
    return textsOf(block).flatMap((text) => (text.trim() ? { words: text.trim(), id: null, place } : []));
  });
}
