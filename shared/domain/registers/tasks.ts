// A task lives in one line: where it was written. It has more places only if a release before 0.3 copied it into later
// meetings, or if it was moved to a task list. Then the latest copy that somebody edited is the task, and the rest is history.
// A status or date that nobody set on that copy is the one that was set last before it.

import type { ActionStatus } from '../../text/rich-text.ts';
import { fold, historiesIn, type PlacedUpdate } from '../follow-up/history.ts';
import type { PersonId } from '../ids.ts';
import { statedIn } from '../run/held-dates.ts';
import { inOrder } from '../series/series-registers.ts';
import type { ActionLine, Inherited, MeetingRegister, ProgressLine } from './register-lines.ts';

export interface ActionPlace {
  readonly of: MeetingRegister;
  readonly line: ActionLine;
}

export interface Task extends ActionLine {
  /** Where it lives, and is edited. */
  readonly of: MeetingRegister;
  /** Where it arose. */
  readonly origin: ActionPlace;
  /** The updates that its values and notes include, the oldest first. Absent if there are none. */
  readonly history?: readonly PlacedUpdate[];
  /** The action item without those updates. */
  readonly agreed?: Task;
}

/** Whether an action item is done or cancelled. */
export function isFinished({ status }: { readonly status: ActionStatus }): boolean {
  return status === 'done' || status === 'cancelled';
}

/** The ids of the weekly sample's action items begin with this. */
export const SAMPLE_TASK = 'weekly-sample-';

/** An action item that came with the weekly sample is no real person's, whatever their name, until somebody reassigns it. */
export function isInvented({ id, history = [] }: Pick<Task, 'id' | 'history'>): boolean {
  return id.startsWith(SAMPLE_TASK) && !history.some(({ update }) => update.field === 'person');
}

const known = new WeakMap<MeetingRegister, readonly Task[]>();

const updated = new WeakMap<Task, Task>();

/**
 * Each task once, as it is now. `others` may hold more of their updates. A task that has not changed is the same object, so
 * that its row does not re-render.
 */
export function tasksOf(
  registers: readonly MeetingRegister[],
  others: readonly MeetingRegister[] = [],
): readonly Task[] {
  const historyOf = historiesIn([...registers, ...others]);
  return agreedTasks(registers).map((agreed) => {
    const history = historyOf(agreed.id, agreed.of, agreed.origin.of);
    if (history.length === 0) return agreed;
    const before = updated.get(agreed);
    const isSame = ({ update, rank, of }: PlacedUpdate, index: number): boolean => {
      const was = before?.history?.[index];
      const hasSamePeople = update.field !== 'person' || was?.of === of;
      return (
        was?.update.id === update.id &&
        was.of.meeting === of.meeting &&
        was.rank === rank &&
        hasSamePeople &&
        was.update.to === update.to &&
        was.update.confidential === update.confidential
      );
    };
    if (before?.history?.length === history.length && history.every(isSame)) return before;
    const task = withHistory(agreed, history);
    updated.set(agreed, task);
    return task;
  });
}

export function withHistory(agreed: Task, history: readonly PlacedUpdate[]): Task {
  if (history.length === 0) return agreed;
  const notes = history.flatMap(({ update: { field, to, id, date, confidential } }) =>
    field === 'note' ? { date, by: null, text: to, update: id, ...(confidential && { confidential }) } : [],
  );
  return {
    ...agreed,
    ...fold(agreed, agreed.of, history),
    progress: [...agreed.progress, ...notes],
    history,
    agreed,
  };
}

/** The register that lists somebody whom a task names. Whoever was assigned later may be unknown to the task's own meeting. */
export function rosterOf({ of, history }: Pick<Task, 'of' | 'history'>, person: PersonId): MeetingRegister {
  const lists = ({ people }: MeetingRegister): boolean => people.some(({ id }) => id === person);
  if (!history || lists(of)) return of;
  return history.findLast((each) => each.update.field === 'person' && lists(each.of))?.of ?? of;
}

/** Each task once, without its updates. An unchanged register gives the same objects for the tasks that it alone has. */
export function agreedTasks(registers: readonly MeetingRegister[]): readonly Task[] {
  const copied = copiedTasks(registers);
  return registers.flatMap((of) => {
    const own = known.get(of) ?? of.actions.map((line) => ({ ...line, of, origin: { of, line } }));
    known.set(of, own);
    if (copied.size === 0) return own;
    const tasks = own.map((each) => trackedAs(copied, of, each.id) ?? each);
    return [...new Set(tasks)].filter((task) => task.of === of);
  });
}

/** By id, the tasks that have a copy. */
export function copiedTasks(registers: readonly MeetingRegister[]): ReadonlyMap<string, Task> {
  const places = new Map<string, ActionPlace[]>();
  for (const { actions } of registers)
    for (const { id, carriedFrom } of actions) if (carriedFrom !== null) places.set(id, []);
  if (places.size === 0) return new Map();
  // Two people may each have moved a task to the list. Edits go to the first such line, so that one counts as the latest.
  for (const of of registers)
    for (const line of of.kind === 'tasks' ? of.actions.toReversed() : of.actions)
      places.get(line.id)?.push({ of, line });
  return new Map(
    [...places].flatMap(([id, all]) => taskIn(related(all).sort(oldestFirst)).map((task) => [id, task])),
  );
}

/** A duplicate of a meeting has the same ids, for action items of its own. It never was in a series, so none of them moved to a list. */
function isDetached({ kind, series, seriesId, hasLeft }: MeetingRegister): boolean {
  return !kind && !series && !seriesId && !hasLeft;
}

function related(places: ActionPlace[]): ActionPlace[] {
  return places.some(({ of }) => of.kind === 'tasks') ? places.filter(({ of }) => !isDetached(of)) : places;
}

/** Finds the task among `copied` to which a line in the meeting `of` belongs. */
export function trackedAs(
  copied: ReadonlyMap<string, Task>,
  of: MeetingRegister,
  id: string,
): Task | undefined {
  const task = copied.get(id);
  return task?.of.kind === 'tasks' && isDetached(of) ? undefined : task;
}

function oldestFirst(a: ActionPlace, b: ActionPlace): number {
  return Number(a.line.carriedFrom !== null) - Number(b.line.carriedFrom !== null) || inOrder(a.of, b.of);
}

function taskIn(places: readonly ActionPlace[]): readonly Task[] {
  const [origin] = places;
  if (!origin) return [];
  const edited = places.filter(({ line }) => line.carriedFrom !== null && !line.isUnedited);
  const latest = edited.at(-1) ?? (origin.line.carriedFrom === null ? origin : places.at(-1)) ?? origin;
  const history = [...new Set([origin, ...edited])].filter((place) => place !== latest);
  const home = { ...latest, line: withInherited(latest.line, history) };
  const notes = history.flatMap((place) => [
    ...(wordsOf(place) === wordsOf(home)
      ? []
      : [{ date: statedIn(place.of, place.line.day), by: null, text: wordsOf(place) }]),
    ...place.line.progress,
  ]);
  const said = new Set(home.line.progress.map(noteKey));
  const progress = [
    ...notes.filter((note) => !said.has(noteKey(note)) && said.add(noteKey(note))),
    ...home.line.progress,
  ];
  const isSecret = [origin, home].some(({ line }) => line.confidential);
  return [{ ...home.line, ...(isSecret && { confidential: true }), progress, of: home.of, origin }];
}

function withInherited(line: ActionLine, earlier: readonly ActionPlace[]): ActionLine {
  const sourceOf = (name: Inherited): ActionLine =>
    (line.inherits?.includes(name) &&
      earlier.findLast((place) => !place.line.inherits?.includes(name))?.line) ||
    line;
  const { status } = sourceOf('status');
  // What was deferred has arrived in the meeting of its copy.
  return { ...line, status: status === 'deferred' ? line.status : status, due: sourceOf('due').due };
}

function noteKey({ date, text }: ProgressLine): string {
  return `${date} ${text}`;
}

/** "Marco: pay $500 (2026-02-09)" */
function wordsOf({ of, line: { assignees, text, due } }: ActionPlace): string {
  const names = assignees.flatMap((id) => of.people.find((person) => person.id === id)?.name ?? []);
  return `${names.length > 0 ? `${names.join(', ')}: ` : ''}${text}${due ? ` (${due})` : ''}`;
}

/** Whether a line still says what the task does. */
export function isCurrent(place: ActionPlace, task: Task): boolean {
  return (
    wordsOf(place) === wordsOf({ of: task.of, line: task }) && isFinished(place.line) === isFinished(task)
  );
}

export interface OutdatedCopy {
  readonly line: ActionLine;
  /** What its task says instead. */
  readonly details: Partial<Pick<ActionLine, Inherited>>;
  /** Its conflict is to be settled. */
  readonly settles: boolean;
}

/** The edited copies in `own` that need mending. */
export function outdatedCopies(
  own: MeetingRegister,
  series: readonly MeetingRegister[],
): readonly OutdatedCopy[] {
  const edited = own.actions.filter((line) => !line.isUnedited && (line.inherits || line.isContested));
  if (edited.length === 0) return [];
  const tasks = copiedTasks([...series.filter(({ meeting }) => meeting !== own.meeting), own]);
  return edited.flatMap((line) => {
    const task = tasks.get(line.id);
    const { status, due } = task?.of === own ? task : line;
    const details = {
      ...(status !== line.status && { status }),
      ...(due !== line.due && { due }),
    };
    const settles = line.isContested === true && !own.isPublished;
    return settles || Object.keys(details).length > 0 ? { line, details, settles } : [];
  });
}
