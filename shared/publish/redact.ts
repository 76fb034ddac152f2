// The one redaction step. Every writer except JSON and `.quorum` is given a `Copy` and never sees the whole meeting.

import type { Region } from '../domain/calendar/region.ts';
import { labelDisputes } from '../domain/disputes.ts';
import type { Doubt } from '../domain/doubts/answers.ts';
import { isLinkTarget, linesIn, type TextLine } from '../domain/doubts/lines.ts';
import { filesInTexts } from '../domain/files/text-files.ts';
import { withCurrentValues, withoutFollowUp } from '../domain/follow-up/current-values.ts';
import { withoutLaterNotes } from '../domain/follow-up/old-notes.ts';
import type { DayId, DecisionId, ItemId } from '../domain/ids.ts';
import type { Language } from '../domain/language.ts';
import type { Attachment, MeetingRecord } from '../domain/meeting.ts';
import { withOwnMarks } from '../domain/plan/confidential.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { type DayPlan, planDay } from '../domain/plan/plan-times.ts';
import { statedPlan } from '../domain/plan/stated-plan.ts';
import { numberText } from '../domain/registers/line-numbers.ts';
import { collectRegisters, itemNumbers } from '../domain/registers/registers.ts';
import { type HeldTimes, heldTimes } from '../domain/run/held-times.ts';
import { dayAsPlanned } from '../domain/run/promised-plan.ts';
import { type Act, timeline } from '../domain/run/run-log.ts';
import { deriveRun, deriveRunWithPausedSkips, type RunState } from '../domain/run/run-state.ts';
import type { Schedule } from '../domain/series/from-series.ts';
import { scheduleOf } from '../domain/series/series-schedule.ts';
import { parseTracker, type Tracker } from '../domain/tickets/tracker.ts';
import type { CalendarDate, TimeZone } from '../domain/time.ts';
import { type ApprovedVersion, approvedVersions } from '../domain/versions/versions.ts';
import { sameValue } from '../text/flatten.ts';
import { LINE_KINDS } from '../text/line-kinds.ts';
import type { RichBlock } from '../text/rich-text.ts';
import { cutRecord } from './cut-record.ts';
import { screenMeeting, titleDoubts, withDoubtedTitles } from './doubts/screen-meeting.ts';
import { LOCALES, type Translate, translator } from './labels/labels.ts';
import { meetingLanguage } from './labels/meeting-language.ts';
import { type Placeholder, placeholdersOf } from './placeholders.ts';
import { hasMinutes, type PublishOptions } from './publish-options.ts';
import { statusWords } from './published.ts';
import { redactSeries } from './redact-series.ts';
import { LATEST_REVISION, predates } from './revisions.ts';
import { listsWhoCame } from './roll-call.ts';
import { statedDays } from './stated-days.ts';
import { withoutBlankLines } from './without-blank-lines.ts';
import { countConfidential, withoutConfidential } from './without-confidential.ts';
import { withoutInvites } from './without-invites.ts';

/** A line of approved minutes that reads differently now. '' where it is new, or gone. */
export interface Amendment {
  readonly place: string;
  readonly before: string;
  readonly after: string;
}

export interface Copy {
  /** What the reader may see. It has no e-mail addresses. */
  readonly record: MeetingRecord;
  readonly options: PublishOptions;
  /** The rules by which facts are derived (revisions.ts). */
  readonly revision: number;
  readonly language: Language;
  readonly locale: string;
  readonly hours: Region['clock'];
  readonly t: Translate;
  /** The meeting's zone, else the reader's. */
  readonly zone: TimeZone | null;
  /** It includes confidential items, and `status` begins by saying so. */
  readonly isConfidential: boolean;
  /** "Draft minutes", "Minutes, version 2", "Agenda". */
  readonly status: string;
  /** The parts that the options removed, in words, and how many passages and confidential tasks are missing. */
  readonly leftOut: readonly string[];
  /** How many passages were taken out of what it prints. */
  readonly passagesLeftOut: number;
  readonly approved: Pick<ApprovedVersion, 'name' | 'approval'> | null;
  /** Added by versions/amendments.ts. */
  readonly amendments: readonly Amendment[];
  /** What a stored version has lost since it was published, in sentences. */
  readonly versionNotes: readonly string[];
  /** How many confidential tasks the review lacks. */
  readonly withheldTasks: number;
  /** False where items or days were removed. */
  readonly hasAllItems: boolean;
  /** The files that the remaining texts show, whether or not attachments are listed. */
  readonly pictures: readonly Attachment[];
  /** For addressing a mail only. */
  readonly recipients: readonly { readonly name: string; readonly email: string }[];
  /** Ids and times only. It tells who was present and what was reached, also where actual times are not printed. */
  readonly run: RunState;
  /** Whether the list of people says who came, where no attendance does. Otherwise it says who was invited. */
  readonly listsWhoCame: boolean;
  /** Of the chair and of the minutes, in order. */
  readonly handOvers: readonly Extract<Act, { type: 'hand-over' }>[];
  /** When the days took place, whichever items this copy shows. Empty where actual times are not printed. */
  readonly held: ReadonlyMap<DayId, HeldTimes>;
  /** Number, date, planned hours and items of each day of the whole meeting. */
  readonly days: ReadonlyMap<
    DayId,
    {
      readonly number: number;
      readonly date: CalendarDate;
      /** `date` is a stand-in, and is not printed. */
      readonly undated: boolean;
      readonly plan: DayPlan;
      readonly items: ReadonlySet<ItemId>;
    }
  >;
  /** Numbers are those on screen, so a copy may have gaps. */
  readonly itemNumbers: ReadonlyMap<ItemId, string>;
  readonly placeholders: readonly Placeholder[];
  lineNumber(line: RichBlock): string;
  /** With its letter: "D3", or "M1" for a carried motion. */
  decisionNumber(id: DecisionId): string | null;
  /** Dates and hours only. */
  readonly schedule: Schedule;
  readonly tracker: Tracker | null;
}

export function redact(meeting: MeetingRecord, chosen: PublishOptions): Copy {
  const typed = {
    ...(chosen.status && { status: chosen.status }),
    ...(chosen.footer && { footer: chosen.footer }),
  };
  const options = { ...chosen, ...withoutInvites(typed) };
  const { partOf } = options;
  const language = meetingLanguage(meeting, options.fallbackLanguage);
  const locale =
    language === 'en' && options.region?.dateOrder === 'month-first' ? 'en-US' : LOCALES[language];
  const t = translator(language, locale);
  const own = printedPart(meeting, options);
  const screened = screenMeeting(own, options);
  const whole = labelDisputes(withoutWorkings(screened.value), language);
  const approved = hasMinutes(options.what) ? approvedVersions(meeting.publications).at(-1) : undefined;
  const isConfidential = options.confidential && countConfidential(meeting) > 0;
  const status = options.status ?? statusWords(meeting, options.what, t);
  const derive = predates('skippedItems', meeting.asVersion) ? deriveRunWithPausedSkips : deriveRun;
  const run = derive(hasMinutes(options.what) ? meeting.run : []);
  const plan: typeof statedPlan = predates('statedFacts', meeting.asVersion)
    ? planDay
    : (day, zone) => statedPlan(hasMinutes(options.what) ? dayAsPlanned(day, run, meeting, zone) : day, zone);
  const open = options.confidential ? whole : withoutConfidential(whole, plan);
  // A proposal or a guest outlasts the day of the item that made it confidential.
  const {
    record: cut,
    leftOut,
    reasons,
  } = cutRecord(options.days === null ? open : withOwnMarks(open), options, t);
  const allowed = redactSeries(cut, whole, options, meeting.publications.at(-1));
  const withheld = allowed.review ? (whole.review?.tasks.length ?? 0) - allowed.review.tasks.length : 0;
  const record = withoutBlankLines(allowed);
  const passagesLeftOut =
    reasons +
    own.logistics.filter((way) => !whole.logistics.some((each) => sameValue(each, way))).length +
    (screened.losses.size > 0 ? linesOfCopy(own, options) : [])
      .filter((line) => line.root !== 'logistics' && !isLinkTarget(line))
      .reduce((sum, { text }) => sum + (screened.losses.get(text) ?? 0), 0) +
    countLateLines(own, options) +
    (predates('doubts', meeting.asVersion) ? [] : (meeting.asVersion?.moved ?? [])).filter(
      ({ print }) => !print,
    ).length +
    Number(withoutInvites(typed) !== typed);
  const shown = filesInTexts(record);
  const { actions, decisions, motions, remarks } = collectRegisters(whole);
  const lineNumbers = new Map<RichBlock, string>([
    ...actions.map((line) => [line.action, numberText(line)] as const),
    ...decisions.map((line) => [line.decision, numberText(line)] as const),
    ...motions.map((line) => [line.motion, numberText(line)] as const),
    ...remarks.map((line) => [line.remark, numberText(line)] as const),
  ]);
  const decisionNumbers = new Map(
    decisions.map((line) => [
      line.decision.attrs.id,
      LINE_KINDS[line.decision.type].letter + numberText(line),
    ]),
  );
  const zone = meeting.meta.timeZone ?? options.ownZone ?? null;
  const stated = statedDays(meeting, options);
  const isAddressed = ({ id, kind }: MeetingRecord['people'][number]): boolean =>
    options.what === 'actions' && options.person
      ? id === options.person
      : kind === 'attendee' || kind === 'absent';
  return {
    record: { ...record, people: record.people.map((person) => ({ ...person, email: '' })) },
    options,
    revision: meeting.asVersion?.revision ?? LATEST_REVISION,
    language,
    locale,
    hours: options.region?.clock ?? '24',
    t,
    zone,
    isConfidential,
    status: isConfidential ? `${t('confidential')} · ${status}` : status,
    leftOut: [
      ...leftOut,
      ...(withheld > 0 ? [t('omitReviewed', withheld)] : []),
      ...(passagesLeftOut > 0
        ? [t(passagesLeftOut === 1 ? 'omitPassage' : 'omitPassages', passagesLeftOut)]
        : []),
    ],
    passagesLeftOut,
    approved: approved ? { name: approved.name, approval: approved.approval } : null,
    amendments: [],
    versionNotes: lossesOf(meeting, options).map((label) => t(label)),
    withheldTasks: withheld,
    hasAllItems: open === whole && record.days.length === whole.days.length,
    pictures: open.attachments.filter(({ id }) => shown.has(id)),
    recipients: record.people.filter(isAddressed).map(({ name, email }) => ({ name, email })),
    run,
    listsWhoCame: listsWhoCame(meeting),
    handOvers: timeline(hasMinutes(options.what) ? meeting.run : []).filter(
      (act) => act.type === 'hand-over',
    ),
    held: zone && options.actualTimes ? heldTimes(meeting.days, run, zone) : new Map(),
    days: new Map(
      meeting.days.map((day, index) => [
        day.id,
        {
          number: index + 1,
          items: new Set(agendaItems([day]).map(({ id }) => id)),
          date: stated[index]?.date ?? day.date,
          undated: stated[index]?.undated === true,
          plan: plan(day, zone),
        },
      ]),
    ),
    schedule: scheduleOf(whole),
    tracker: parseTracker(record.meta.tracker),
    itemNumbers: new Map([...itemNumbers(whole)].map(([id, own]) => [id, partOf?.itemNumbers[id] ?? own])),
    placeholders: options.placeholders && open !== whole ? placeholdersOf(whole) : [],
    lineNumber: (line) => lineNumbers.get(line) ?? '0',
    decisionNumber: (id) => decisionNumbers.get(id) ?? null,
  };
}

/** The doubts about what a copy with these options prints, answered ones too. Late lines are not in a record: see doc/late-doubts.ts. */
export function doubtsIn(meeting: MeetingRecord, options: PublishOptions): readonly Doubt[] {
  const own = printedPart(meeting, options);
  const { doubts } = screenMeeting(own, options);
  const printed = new Map(
    (doubts.length > 0 ? linesOfCopy(own, options) : []).toReversed().map(({ text, owner }) => [text, owner]),
  );
  const days = meeting.days.filter(({ id }) => options.days?.includes(id) ?? true);
  return [
    ...(options.confidential ? [] : titleDoubts({ ...meeting, days })),
    // The same words may stand in a confidential item first.
    ...doubts.flatMap((doubt) => {
      const owner = printed.get(doubt.line);
      return owner === undefined ? [] : { ...doubt, owner };
    }),
    ...(meeting.asVersion?.moved ?? []),
  ];
}

/** The late lines that are not printed. A record has them under a confidential item, so they leave no gap. */
function countLateLines(own: MeetingRecord, options: PublishOptions): number {
  const late = new Set(
    own.answers?.flatMap(({ kind, line, print }) => (kind === 'late' && !print ? line : [])),
  );
  if (late.size === 0 || options.what !== 'minutes') return 0;
  for (const { text } of linesOfCopy(own, options)) late.delete(text);
  return late.size;
}

/** What any copy of this kind can print of a meeting, with all its words. */
function printedPart(meeting: MeetingRecord, { what, confidential }: PublishOptions): MeetingRecord {
  const isMinutes = what === 'minutes';
  const own = withoutFollowUp(withoutLaterNotes(isMinutes ? meeting : withCurrentValues(meeting), isMinutes));
  return confidential ? own : withDoubtedTitles(own);
}

/** Without what only decides what is printed. Some of it has words of the whole meeting. */
function withoutWorkings(record: MeetingRecord): MeetingRecord {
  const { asVersion: _v, withheldTasks: _t, seriesCalls: _c, answers: _a, publications, ...rest } = record;
  return {
    ...rest,
    publications: publications.map(
      ({ frozen: _f, withheld: _w, approval: _p, answers: _n, ...each }) => each,
    ),
  };
}

/** The lines that a copy has, as they read before they are screened. */
function linesOfCopy(own: MeetingRecord, options: PublishOptions): readonly TextLine[] {
  const whole = withoutWorkings(own);
  const { record } = cutRecord(options.confidential ? whole : withoutConfidential(whole), options);
  return linesIn(redactSeries(record, whole, options, undefined));
}

export function lossesOf(
  { asVersion }: MeetingRecord,
  { confidential }: PublishOptions,
): readonly ('versionMarked' | 'versionWithheld' | 'versionErased')[] {
  return [
    ...(asVersion?.isMarked && !confidential ? ['versionMarked' as const] : []),
    ...(asVersion?.isWithheld ? ['versionWithheld' as const] : []),
    ...(asVersion?.isErased ? ['versionErased' as const] : []),
  ];
}
