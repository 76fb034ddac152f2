// The action items that a published version takes from other meetings. The version reaches every guest of its own meeting,
// who may have none of those others.

import type { MeetingRecord } from '../meeting.ts';
import type { ExportedTask, NamedPerson } from '../series/from-series.ts';
import { GAP } from './passages.ts';

function mapSecretTasks(record: MeetingRecord, map: (task: ExportedTask) => ExportedTask): MeetingRecord {
  const { review } = record;
  if (!review) return record;
  return {
    ...record,
    review: { ...review, tasks: review.tasks.map((task) => (task.confidential ? map(task) : task)) },
  };
}

/** Leaves gaps for the words, notes and names of confidential action items, except those that the meeting stores itself. */
export function withoutOthersSecrets(record: MeetingRecord): MeetingRecord {
  const person = ({ id, name }: NamedPerson): NamedPerson => ({
    id,
    name: record.people.some((each) => each.name === name) ? name : GAP,
  });
  return mapSecretTasks(record, ({ notes, ...task }) => ({
    ...task,
    text: GAP,
    assignees: task.assignees.map(person),
    helpers: task.helpers.map(person),
    ...(notes && { notes: notes.map((note) => (note.from === 'review' ? note : { ...note, text: GAP })) }),
  }));
}

/** Fills those gaps from the series, where `today` has it. A version before format 4 has gaps only where text was erased. */
export function withOthersSecrets(version: MeetingRecord, today: MeetingRecord, format = 1): MeetingRecord {
  if (format < 4) return version;
  return mapSecretTasks(version, (task) => {
    const now = today.review?.tasks.find(({ id }) => id === task.id);
    if (!now) return task;
    const person = (stored: NamedPerson): NamedPerson =>
      (stored.name === GAP && [...now.assignees, ...now.helpers].find(({ id }) => id === stored.id)) ||
      stored;
    const notes = task.notes?.map(
      (note) =>
        (note.from !== 'review' &&
          now.notes?.find(({ key, from }) => key === note.key && from === note.from)) ||
        note,
    );
    return {
      ...task,
      text: now.text,
      assignees: task.assignees.map(person),
      helpers: task.helpers.map(person),
      ...(now.reworded && { reworded: now.reworded }),
      ...(notes && { notes }),
    };
  });
}

/**
 * Adds the version's action items that `today` lacks, without their words. Today's notes on them then count as public or
 * confidential as they do in the version, and not as confidential text that was written since.
 */
export function withMissingTasks(today: MeetingRecord, version: MeetingRecord): MeetingRecord {
  if (!version.review) return today;
  const listed = today.review?.tasks ?? [];
  const missing = version.review.tasks
    .filter(({ id }) => !listed.some((task) => task.id === id))
    .map((task) => ({ ...task, text: '', assignees: [], helpers: [], notes: [] }));
  return { ...today, review: { ...(today.review ?? version.review), tasks: [...listed, ...missing] } };
}
