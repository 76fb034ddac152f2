// The patterns that Quorum brings along, and a meeting made of one. What a person saves as a template is a meeting of its
// own with `meta.template`; this file is about those that are nobody's.

import { ENGLISH, type MessageKey, type Translator } from '../../i18n/message.ts';
import { EMPTY_RICH_DOC, type RichDoc } from '../../text/rich-text.ts';
import { BLANK_BLOCK, BLANK_DAY, BLANK_RECORD, BLANK_RECORD_ITEM } from '../fields/tables.ts';
import type { BlockId, DayId, ItemId, NewId } from '../ids.ts';
import type { Day, ItemKind, MeetingRecord, RecordItem } from '../meeting.ts';
import type { CalendarDate, Instant, TimeOfDay, TimeZone } from '../time.ts';
import { USUAL_RULES, type VotingRules } from '../voting/rules.ts';

export interface BuiltInTemplate {
  readonly id: string;
  readonly title: MessageKey;
  /** What it is for, in a line. */
  readonly about: MessageKey;
  readonly voting?: VotingRules;
  readonly days: readonly (readonly PatternBlock[])[];
}

interface PatternBlock {
  readonly title: MessageKey | '';
  readonly items: readonly PatternItem[];
}

interface PatternItem {
  readonly title: MessageKey | '';
  /** As one would write it in a plan; '' takes no time. */
  readonly minutes: string;
  readonly kind?: ItemKind;
  /** Hour of a pinned start. */
  readonly at?: number;
  /** A hint for the organizer, which exports leave out. Add its wordings to template-hints.ts. */
  readonly prep?: MessageKey;
}

const pause = (minutes: string): PatternItem => ({ title: 'common.kind.break', minutes, kind: 'break' });
const close = (): PatternItem => ({ title: 'library.builtIn.close', minutes: '', kind: 'close' });

const virtualDay = (first: PatternItem, last: PatternItem): readonly PatternBlock[] => [
  {
    title: 'library.builtIn.firstBlock',
    items: [{ ...first, at: 9 }, { title: '', minutes: '45' }, { title: '', minutes: '30' }, pause('20')],
  },
  {
    title: 'library.builtIn.secondBlock',
    items: [{ title: '', minutes: '45' }, { title: '', minutes: '30' }, last, close()],
  },
];

export const BUILT_IN_TEMPLATES: readonly BuiltInTemplate[] = [
  {
    id: 'weekly',
    title: 'library.builtIn.weekly',
    about: 'library.builtIn.weekly.about',
    days: [
      [
        {
          title: '',
          items: [
            {
              title: 'library.builtIn.openActions',
              minutes: '10',
              at: 9,
              prep: 'library.builtIn.openActions.hint',
            },
            {
              title: 'library.builtIn.round',
              minutes: '15',
              kind: 'round',
              prep: 'library.builtIn.round.hint',
            },
            { title: 'library.builtIn.topics', minutes: '25' },
            { title: 'library.builtIn.otherBusiness', minutes: '10' },
            close(),
          ],
        },
      ],
    ],
  },
  {
    id: 'multi-day',
    title: 'library.builtIn.multiDay',
    about: 'library.builtIn.multiDay.about',
    days: [
      virtualDay(
        { title: 'library.builtIn.welcome', minutes: '15' },
        { title: 'library.builtIn.summary', minutes: '10', prep: 'library.builtIn.summary.hint' },
      ),
      virtualDay(
        { title: 'library.builtIn.recap', minutes: '10' },
        { title: 'library.builtIn.summary', minutes: '10', prep: 'library.builtIn.summary.hint' },
      ),
      virtualDay(
        { title: 'library.builtIn.recap', minutes: '10' },
        {
          title: 'library.builtIn.wrapUp',
          minutes: '20',
          prep: 'library.builtIn.wrapUp.hint',
        },
      ),
    ],
  },
  {
    id: 'board',
    title: 'library.builtIn.board',
    about: 'library.builtIn.board.about',
    voting: USUAL_RULES,
    days: [
      [
        {
          title: 'library.builtIn.opening',
          items: [
            {
              title: 'library.builtIn.apologies',
              minutes: '5',
              at: 9,
              prep: 'library.builtIn.apologies.hint',
            },
            {
              title: 'library.builtIn.previousMinutes',
              minutes: '5',
              prep: 'library.builtIn.previousMinutes.hint',
            },
            { title: 'library.builtIn.mattersArising', minutes: '10' },
          ],
        },
        {
          title: 'library.builtIn.reports',
          items: [
            { title: 'library.builtIn.chair', minutes: '15' },
            { title: 'library.builtIn.finance', minutes: '20' },
            pause('10'),
          ],
        },
        {
          title: 'library.builtIn.forDecision',
          items: [
            { title: '', minutes: '40', prep: 'library.builtIn.motion.hint' },
            { title: 'library.builtIn.otherBusiness', minutes: '10' },
            { title: 'library.builtIn.nextDate', minutes: '5' },
            close(),
          ],
        },
      ],
    ],
  },
  {
    id: 'retrospective',
    title: 'library.builtIn.retrospective',
    about: 'library.builtIn.retrospective.about',
    days: [
      [
        {
          title: '',
          items: [
            { title: 'library.builtIn.checkIn', minutes: '5', kind: 'round', at: 14 },
            {
              title: 'library.builtIn.lastActions',
              minutes: '10',
              prep: 'library.builtIn.lastActions.hint',
            },
            {
              title: 'library.builtIn.review',
              minutes: '20',
              prep: 'library.builtIn.review.hint',
            },
            { title: 'library.builtIn.chooseTopics', minutes: '10' },
            { title: 'library.builtIn.causes', minutes: '35' },
            { title: 'library.builtIn.actions', minutes: '10', prep: 'library.builtIn.actions.hint' },
            close(),
          ],
        },
      ],
    ],
  },
];

export interface TemplateUse {
  readonly title: string;
  readonly timeZone: TimeZone | null;
  /** One for each day of the template. */
  readonly dates: readonly CalendarDate[];
  /** To be edited as a template of one's own. */
  readonly template: boolean;
  readonly createdAt: Instant;
}

/** A day without a date is left out. `format` decides the language. */
export function buildFromTemplate(
  template: BuiltInTemplate,
  use: TemplateUse,
  newId: NewId,
  format: Translator['format'] = ENGLISH.format,
): MeetingRecord {
  const days = template.days.flatMap((blocks, i): Day<RecordItem>[] => {
    const date = use.dates[i];
    if (date === undefined) return [];
    const built = blocks.map(({ title, items }) => ({
      id: newId() as BlockId,
      ...BLANK_BLOCK,
      title: title && format(title),
      items: items.map((item) => buildItem(item, newId, format)),
    }));
    return [{ id: newId() as DayId, ...BLANK_DAY, date, blocks: built }];
  });
  const { title, timeZone, createdAt } = use;
  const meta = { ...BLANK_RECORD.meta, title, timeZone, template: use.template, createdAt };
  return { ...BLANK_RECORD, meta: template.voting ? { ...meta, voting: template.voting } : meta, days };
}

function buildItem(
  { title, minutes, kind = 'topic', at, prep }: PatternItem,
  newId: NewId,
  format: Translator['format'],
): RecordItem {
  return {
    id: newId() as ItemId,
    ...BLANK_RECORD_ITEM,
    kind,
    title: title && format(title),
    start: at === undefined ? null : ((at * 60) as TimeOfDay),
    duration: minutes,
    prep: prep === undefined ? EMPTY_RICH_DOC : paragraph(format(prep)),
  };
}

function paragraph(text: string): RichDoc {
  return { type: 'doc', content: [{ type: 'paragraph', content: [{ type: 'text', text }] }] };
}
