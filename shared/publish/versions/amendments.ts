// What has changed in approved minutes. Both states are laid out as the copy prints them and compared line by line, so the
// list is in the copy's language and holds nothing that the copy leaves out.

import { alignLines } from '../../domain/compare/compare-lines.ts';
import { overlay } from '../../domain/doubts/answers.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { confidentialItems, marked } from '../../domain/plan/confidential.ts';
import { canonical, mapItems, withoutTaskWork, withSaidOf } from '../../domain/versions/said.ts';
import { labelStruck, struckIn } from '../../text/struck.ts';
import { withDoubtedTitles } from '../doubts/screen-meeting.ts';
import { childrenOf, textOf, textOfSpans, words } from '../layout/blocks.ts';
import { createContext } from '../layout/context.ts';
import { minutesOfDay } from '../layout/days.ts';
import { factsTable, subtitleOf } from '../layout/head.ts';
import type { Block } from '../layout/model.ts';
import { overviewBlocks } from '../layout/overview.ts';
import { approvedNotes } from '../layout/standing.ts';
import type { PublishOptions } from '../publish-options.ts';
import { latestPublished } from '../published.ts';
import { type Amendment, type Copy, redact } from '../redact.ts';
import { openVersion } from './open-version.ts';

/** The options of a copy that leaves no text out. */
const WHOLE = {
  confidential: true,
  dialIn: true,
  preparation: true,
  absenceReasons: true,
  days: null,
} as const;
/** The fields of a laid-out line that do not count as its formatting. */
const NOT_FORMATTING: ReadonlySet<string> = new Set(['anchor', 'to', 'webTo', 'note', 'tick']);

interface Line {
  readonly words: string;
  readonly id: null;
  readonly place: string;
  /** Differs where only the formatting does. */
  readonly look: string;
}

/** `redact`, with the amendments where approved minutes have changed. */
export function redactWithAmendments(meeting: MeetingRecord, options: PublishOptions): Copy {
  const copy = redact(meeting, options);
  return options.what === 'minutes' ? { ...copy, amendments: amendmentsOf(meeting, copy) } : copy;
}

function amendmentsOf(
  meeting: MeetingRecord,
  { options, revision, language, t }: Copy,
): readonly Amendment[] {
  const approved = latestPublished(meeting)?.approved;
  if (!approved?.isAmended) return [];
  // `asVersion` marks a stored, published version, which carries the state that it amends.
  const opened = meeting.asVersion ? null : openVersion(meeting, approved);
  const before = opened?.ok ? opened.value.record : meeting.asVersion?.amends;
  const unlisted = [{ place: '', before: '', after: t('otherAmendments') }];
  if (!before) return unlisted;
  const secret = new Set(
    [before, meeting].flatMap((state) => [...confidentialItems(withDoubtedTitles(state).days)]),
  );
  // Both states get the same answers on what to print, so that a later Print or Leave out is no amendment.
  const answers = overlay(meeting.answers, before.answers);
  // `meeting.approved` lists the earlier minutes that this meeting approved. Without its series, it lacks that list.
  const stated =
    meeting.asVersion || meeting.approved ? meeting : { ...meeting, approved: before.approved ?? [] };
  // A reviewed action item counts where this meeting's own notes or updates on it differ. The rest is other meetings' text.
  const reviewedIn = ({ reviewNotes = [], updates = [] }: MeetingRecord, id: string): string =>
    JSON.stringify(
      canonical(
        [...reviewNotes, ...updates.filter(({ inReview }) => inReview)].filter(({ task }) => task === id),
        [],
      ),
    );
  const isAmended = ({ id }: { readonly id: string }): boolean =>
    reviewedIn(before, id) !== reviewedIn(meeting, id) &&
    meeting.review?.tasks.some((task) => task.id === id) === true;
  const linesOf = ({ review, ...state }: MeetingRecord, shown: PublishOptions): readonly Line[] => {
    const record: MeetingRecord = {
      ...mapItems(withoutTaskWork(state, 'approved'), (item) => marked(item, secret.has(item.id))),
      ...(review?.tasks.some(isAmended) && {
        review: { ...review, missing: 0, tasks: review.tasks.filter(isAmended) },
      }),
      ...(!(before.leftRoom && meeting.leftRoom) && { leftRoom: [] }),
      answers,
      meta: { ...withSaidOf(state.meta, meeting.meta), language },
      attachments: state.attachments.map((file) => ({ ...file, item: null })),
      // Both states follow the copy's rules, so that a changed rule is no amendment.
      ...(state.asVersion && { asVersion: { ...state.asVersion, revision } }),
    };
    const context = createContext(redact(record, { ...shown, images: new Map(), placeholders: false }));
    const days = context.record.days.flatMap((day) => minutesOfDay(day, context, new Map()));
    const head = [context.title, subtitleOf(context), ...approvedNotes(null, context)];
    return [
      ...head.map((text) => ({ words: text, id: null, place: '', look: '' })),
      ...flatten([...overviewBlocks(context), ...factsTable(context), ...days], struckIn(context.language)),
    ];
  };
  const compare = (shown: PublishOptions) => alignLines(linesOf(before, shown), linesOf(stated, shown));
  const changes = compare(options).flatMap(({ before: old, after: now }) =>
    old?.words === now?.words
      ? []
      : { place: (now ?? old)?.place ?? '', before: old?.words ?? '', after: now?.words ?? '' },
  );
  const all = compare({ ...options, ...WHOLE }).filter(
    ({ before: old, after: now }) => old?.words !== now?.words || old?.look !== now?.look,
  );
  return changes.length > 0 && all.length <= changes.length ? changes : [...changes, ...unlisted];
}

function flatten(blocks: readonly Block[], struck: (text: string) => string): readonly Line[] {
  let place = '';
  const line = (text: string, laidOut: unknown): readonly Line[] => {
    const look = JSON.stringify(laidOut, (key, value: unknown) =>
      NOT_FORMATTING.has(key) ? undefined : value,
    );
    return text.trim() ? [{ words: text.trim(), id: null, place, look }] : [];
  };
  const linesOf = (block: Block): readonly Line[] => {
    if (block.type === 'heading')
      return line(words(' · ', textOfSpans(block.spans), textOfSpans(block.aside ?? [])), block.level);
    if (block.type === 'table')
      return block.rows.flatMap(({ cells }) =>
        line(cells.map(textOf).join(block.style === 'facts' ? ': ' : ' | '), cells),
      );
    // A changed vote or note says whose it is.
    if (block.type === 'box' && block.anchor)
      return block.blocks
        .flatMap(linesOf)
        .map((one, at, [head]) =>
          at === 0 ? one : { ...one, place: words(' · ', place, head?.words ?? '') },
        );
    if (block.type === 'list' || block.type === 'box') return childrenOf(block).flatMap(linesOf);
    if (block.type !== 'paragraph') return line(textOf([block]), block.type);
    const spans = block.spans.filter(({ tick, note }) => !tick && !note);
    const runs = spans.map((span) => ({ ...span, text: textOfSpans([span]) }));
    return line(labelStruck(runs, struck), spans);
  };
  return blocks.flatMap((block) => {
    if (block.type === 'heading' && block.anchor) place = textOfSpans(block.spans);
    return linesOf(block);
  });
}
