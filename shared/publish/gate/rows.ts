// The rows of tables and lists, for files, the clipboard and paper. They may come from many meetings.

import { publicNotes } from '../../domain/follow-up/old-notes.ts';
import { confidentialItems, isClosedSession } from '../../domain/plan/confidential.ts';
import type { ActionLine, MeetingRegister } from '../../domain/registers/register-lines.ts';
import type { ReportDay, ReportLine } from '../../domain/run/run-report.ts';
import { statedPlan } from '../stated-plan.ts';
import { withoutCodes } from '../without-access.ts';
import { withoutInvites } from '../without-invites.ts';
import { asPublic, type Public } from './public.ts';

interface Line {
  readonly confidential?: boolean;
  readonly of?: MeetingRegister;
}

/** The fields of a row that hold typed words. */
const WORDS = ['text', 'itemTitle', 'deferredTo', 'links', 'progress'];

/** Actions, decisions or remarks without those of confidential items. `meetings` tell which progress notes are public. */
export function redactLines<T extends Line>(
  lines: readonly T[],
  meetings: readonly MeetingRegister[] = [],
): Public<readonly T[]> {
  return asPublic(
    lines
      .filter(({ confidential }) => !confidential)
      .map((line) => {
        const open = isAction(line) ? withPublicNotes(line, meetings) : line;
        const words = Object.fromEntries(Object.entries(open).filter(([field]) => WORDS.includes(field)));
        return withoutInvites({ ...open, ...withoutCodes(words, {}, line.of?.venue?.link) });
      }),
  );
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
  return asPublic(
    groups.flatMap((group) => {
      const actions = redactLines(group.actions, meetings);
      return actions.length === 0
        ? []
        : { ...group, title: withoutCodes(withoutInvites(group.title)), actions };
    }),
  );
}

/** Planned vs. actual times without confidential items. The totals stay those of the whole day. */
export function redactReport(report: readonly ReportDay[]): Public<readonly ReportDay[]> {
  const hidden = confidentialItems(report.map(({ day }) => day));
  return asPublic(
    withoutCodes(withoutInvites(report)).map((day) => {
      const { slots } = statedPlan(day.day, null);
      const stated = (line: ReportLine): ReportLine =>
        slots.get(line.item)?.start === null ? { ...line, plannedStart: null } : line;
      const blocks = day.blocks
        .filter(({ block }) => !isClosedSession(block))
        .map((block) => ({
          ...block,
          lines: block.lines.filter(({ item }) => !hidden.has(item)).map(stated),
        }));
      return { ...day, blocks };
    }),
  );
}
