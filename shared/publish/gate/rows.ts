// The rows of tables and lists, for files, the clipboard and paper. They may come from many meetings.

import { hasDoubtedTitle, type TitledRow } from '../../domain/doubts/titles.ts';
import { publicNotes } from '../../domain/follow-up/old-notes.ts';
import { mergeCallSecrets } from '../../domain/plan/call-secrets.ts';
import { confidentialItems, isConfidentialSection } from '../../domain/plan/confidential.ts';
import { statedPlan } from '../../domain/plan/stated-plan.ts';
import type { ActionLine, MeetingRegister } from '../../domain/registers/register-lines.ts';
import type { ReportDay, ReportLine } from '../../domain/run/run-report.ts';
import { createReasonFinder } from '../doubts/find-reasons.ts';
import { type WordsSource, withoutCodes } from '../without-access.ts';
import { withoutInvites } from '../without-invites.ts';
import { asPublic, type Public } from './public.ts';

interface Line extends TitledRow {
  readonly confidential?: boolean;
}

/** The fields of a row that hold typed words. */
const WORDS = ['text', 'itemTitle', 'deferredTo', 'links', 'progress', 'points'];

/** Actions, decisions or remarks without those of confidential items. `meetings` tell which progress notes are public, and have passcodes to remove. */
export function redactLines<T extends Line>(
  lines: readonly T[],
  meetings: readonly MeetingRegister[],
): Public<readonly T[]> {
  return asPublic(openLines(lines, meetings, removerFor(lines, meetings)));
}

type Remover = <T>(words: T, of?: MeetingRegister) => T;

/** A row may repeat the passcode of another meeting, as a later note on an action item does. */
function removerFor(lines: readonly Line[], meetings: readonly MeetingRegister[]): Remover {
  const all = [...new Set([...meetings, ...lines.map(({ of }) => of)])];
  const seriesCalls = mergeCallSecrets(all.map((meeting) => meeting?.callSecrets));
  const answers = all.flatMap((meeting) => meeting?.answers ?? []);
  return (words, of) =>
    withoutCodes(words, {
      seriesCalls,
      answers,
      callLink: of?.venue?.link,
      reason: createReasonFinder({ people: of?.people ?? [] }),
    });
}

function openLines<T extends Line>(
  lines: readonly T[],
  meetings: readonly MeetingRegister[],
  removeCodes: Remover,
): T[] {
  return lines
    .filter((line) => !line.confidential && !hasDoubtedTitle(line))
    .map((line) => {
      const open = isAction(line) ? withPublicNotes(line, meetings) : line;
      const words = Object.fromEntries(Object.entries(open).filter(([field]) => WORDS.includes(field)));
      return withoutInvites({ ...open, ...removeCodes(words, line.of) });
    });
}

function isAction<T extends Line>(line: T): line is T & ActionLine {
  return 'progress' in line;
}

/** The history has every note, and the links include those of the notes. */
function withPublicNotes<T extends ActionLine>(line: T, meetings: readonly MeetingRegister[]): T {
  const progress = publicNotes(line, meetings);
  const links = progress.length < line.progress.length ? [] : line.links;
  return { ...line, progress, links, history: undefined };
}

/** Groups of action items, without those that have no public row: a group's title may be that of an agenda item. */
export function redactGroups<T extends { readonly title: string; readonly actions: readonly Line[] }>(
  groups: readonly T[],
  meetings: readonly MeetingRegister[],
): Public<readonly T[]> {
  const removeCodes = removerFor(
    groups.flatMap(({ actions }) => actions),
    meetings,
  );
  return asPublic(
    groups.flatMap((group) => {
      const actions = openLines(group.actions, meetings, removeCodes);
      return actions.length === 0 ? [] : { ...group, title: removeCodes(group.title), actions };
    }),
  );
}

/** Planned vs. actual times without confidential items. The totals stay those of the whole day. */
export function redactReport(
  report: readonly ReportDay[],
  meeting?: WordsSource,
): Public<readonly ReportDay[]> {
  const hidden = confidentialItems(report.map(({ day }) => day));
  return asPublic(
    withoutCodes(report, meeting).map((day) => {
      const { slots } = statedPlan(day.day, null);
      const stated = (line: ReportLine): ReportLine =>
        slots.get(line.item)?.start === null ? { ...line, plannedStart: null } : line;
      const blocks = day.blocks
        .filter(({ block }) => !isConfidentialSection(block))
        .map((block) => ({
          ...block,
          lines: block.lines.filter(({ item }) => !hidden.has(item)).map(stated),
        }));
      return { ...day, blocks };
    }),
  );
}
