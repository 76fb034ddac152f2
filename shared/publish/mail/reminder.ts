// An email that reminds people of their overdue action items.

import { formatDate } from '../../domain/calendar/zones.ts';
import type { PersonId } from '../../domain/ids.ts';
import type { Language } from '../../domain/language.ts';
import { knowPeople } from '../../domain/people/known-people.ts';
import { mayRemindOf } from '../../domain/registers/due-actions.ts';
import type { MeetingRegister } from '../../domain/registers/register-lines.ts';
import { rosterOf, type Task } from '../../domain/registers/tasks.ts';
import { redactLines } from '../gate/rows.ts';
import { LOCALES, translator } from '../labels/labels.ts';
import { spans } from '../layout/blocks.ts';
import type { MailEdits } from '../publish-options.ts';
import { withoutInvites } from '../without-invites.ts';
import { addressesOfPerson, readAddresses } from './addresses.ts';
import { type BodyLine, GAP, linkLines, writeBody } from './mail-body.ts';

export interface Reminder {
  /** Everybody who can be reminded, whether they are chosen or not. */
  readonly people: readonly { readonly key: string; readonly name: string }[];
  readonly to: readonly string[];
  /** The names of the assignees who have no valid address. */
  readonly unreachable: readonly string[];
  /** The names of the assignees who have joined the series and were taken off it. They are left out. */
  readonly removed: readonly string[];
  readonly subject: string;
  readonly lines: readonly BodyLine[];
}

export interface ReminderOptions {
  readonly name: string;
  readonly language: Language;
  readonly link?: string | undefined;
  /** Whether an assignee is the one who sends the reminder, and so gets none. */
  readonly isSender?: (task: Task, assignee: PersonId) => boolean;
  /** The keys of the people who are not to be reminded. */
  readonly leftOut?: readonly string[];
}

/** One list for each assignee. `team` has the registers of the series or meeting, the one with the best addresses first. */
export function writeReminder(
  overdue: readonly Task[],
  team: readonly MeetingRegister[],
  { name, language, link, isSender, leftOut = [] }: ReminderOptions,
): Reminder {
  const t = translator(language);
  const tasks = overdue.filter(mayRemindOf).toSorted((a, b) => (a.due ?? '').localeCompare(b.due ?? ''));
  const rosters = [
    ...new Set([...team, ...tasks.flatMap((task) => task.assignees.map((id) => rosterOf(task, id)))]),
  ];
  const people = knowPeople(rosters);
  // The gate drops a row's history, which says where a later assignee is listed.
  const rows = redactLines(
    tasks.map((task) => ({
      ...task,
      keys: task.assignees
        .filter((id) => !isSender?.(task, id))
        .map((id) => people.keyIn(rosterOf(task, id), id)),
    })),
    team,
  );
  const series = team.find(({ kind }) => kind === 'series');
  const gone = Object.entries(series?.claims ?? {}).flatMap(([user, { name }]) => {
    const key = people.keyOfUser({ user, name });
    return series && people.idIn(series, key) === null ? [key] : [];
  });
  const assignees = [...people.names].flatMap(([key, person]) => {
    const own = rows.filter(({ keys }) => keys.includes(key));
    if (own.length === 0) return [];
    const entries = rosters.flatMap((of) => of.people.filter(({ id }) => people.keyIn(of, id) === key));
    const [address] = entries.flatMap((entry) => addressesOfPerson(entry).valid);
    return { key, person, address, own, isRemoved: gone.includes(key) };
  });
  const members = assignees.filter(({ isRemoved }) => !isRemoved);
  const groups = members.filter(({ key }) => !leftOut.includes(key));
  const lines = groups.flatMap(({ person, own }): readonly BodyLine[] => [
    GAP,
    { kind: 'heading', spans: spans(person) },
    ...own.map(({ text, due }): BodyLine => {
      const date = due && ` (${t('due', formatDate(due, 'long', LOCALES[language]))})`;
      return { kind: 'bullet', spans: spans(text, date ?? '') };
    }),
  ]);
  return {
    people: members.map(({ key, person }) => ({ key, name: person })),
    to: [...new Set(groups.flatMap(({ address }) => address ?? []))],
    unreachable: groups.flatMap(({ person, address }) => (address ? [] : person)),
    removed: assignees.flatMap(({ person, isRemoved }) => (isRemoved ? person : [])),
    subject: t('reminderSubject', withoutInvites(name)),
    lines: [{ kind: 'text', spans: spans(t('reminder')) }, ...lines, ...linkLines(link, t)],
  };
}

/** Carries the sender's `edits` over to another choice of people: their addresses and lists come and go, and the rest stays. */
export function editsAfterChoice(
  edits: MailEdits,
  before: Reminder,
  after: Reminder,
  language: Language,
): MailEdits {
  const paragraphsOf = ({ lines }: Reminder): string[] => writeBody(lines, language, null).text.split('\n\n');
  const { valid, invalid } = readAddresses(edits.to ?? '');
  const text = edits.text?.split('\n\n');
  return {
    ...edits,
    ...(edits.to !== undefined && { to: carryOver([...valid, ...invalid], before.to, after.to).join(', ') }),
    ...(text && { text: carryOver(text, paragraphsOf(before), paragraphsOf(after)).join('\n\n') }),
  };
}

/** Makes the change from `before` to `after` in the `edited` parts. A part is known by its first line. */
function carryOver(edited: readonly string[], before: readonly string[], after: readonly string[]): string[] {
  const placeIn = (parts: readonly string[], part: string): number =>
    parts.findIndex((each) => each.split('\n', 1)[0] === part.split('\n', 1)[0]);
  const parts = edited.filter((part) => placeIn(before, part) < 0 || placeIn(after, part) >= 0);
  for (const [at, part] of after.entries()) {
    if (placeIn(before, part) >= 0 || placeIn(parts, part) >= 0) continue;
    const next = after.slice(at + 1).map((later) => placeIn(parts, later));
    parts.splice(next.find((place) => place >= 0) ?? parts.length, 0, part);
  }
  return parts;
}
