// A record has its action items as they were agreed. JSON files and lists of action items give their current values instead.

import { mapBlocks } from '../../text/map-blocks.ts';
import type { ActionItemNode, ProgressNote, RichBlock } from '../../text/rich-text.ts';
import type { MeetingRecord } from '../meeting.ts';
import { BLANK_PERSON } from '../people/blank-person.ts';
import { keyedNotes } from '../registers/registers.ts';
import type { FollowedTask } from '../series/from-series.ts';
import { mapItems } from '../versions/said.ts';

function mapFollowed(
  record: MeetingRecord,
  map: (line: ActionItemNode, task: FollowedTask) => ActionItemNode,
): MeetingRecord {
  const tasks = new Map(record.followUp?.tasks.map((task) => [task.id, task]));
  const visit = (block: RichBlock): RichBlock => {
    const task = block.type === 'actionItem' && tasks.get(block.attrs.id);
    return task ? map(block, task) : block;
  };
  return mapItems(record, (item) => ({
    ...item,
    prep: mapBlocks(item.prep, visit),
    minutes: mapBlocks(item.minutes, visit),
  }));
}

/** Gives each line its current values, and its later notes as progress notes that `laterNotes` lists. */
export function withCurrentValues(record: MeetingRecord): MeetingRecord {
  if (!record.followUp) return record;
  const laterNotes = [...(record.laterNotes ?? [])];
  const current = mapFollowed(record, ({ type, attrs, content }, task) => {
    const notes = task.notes.map(
      ({ date, text }): ProgressNote => ({
        type: 'progressNote',
        attrs: { date, by: null },
        ...(text && { content: [{ type: 'text', text }] }),
      }),
    );
    const line = { type, attrs: { ...attrs, ...task.current }, content: [...content, ...notes] };
    laterNotes.push(
      ...keyedNotes(line)
        .slice(content.filter((part) => part.type === 'progressNote').length)
        .map(([key]) => ({ key })),
    );
    return line;
  });
  const people = record.followUp.people.map((person) => ({
    ...BLANK_PERSON,
    ...person,
    kind: 'named' as const,
    guestOf: [],
  }));
  return { ...current, people: [...record.people, ...people], ...(laterNotes.length > 0 && { laterNotes }) };
}

/** Reverses `withCurrentValues`, for a file that is read. */
export function withAgreedValues(record: MeetingRecord): MeetingRecord {
  if (!record.followUp) return record;
  const later = new Map(record.laterNotes?.map((note) => [note.key, note]));
  const { laterNotes: _, ...agreed } = mapFollowed(record, (line, task) => {
    // A script may have added notes of its own since.
    const listed = keyedNotes(line).flatMap(([key, note]) => (later.has(key) ? { key, note } : []));
    const added = listed.slice(Math.max(0, listed.length - task.notes.length));
    for (const { key } of added) later.delete(key);
    const content = line.content.filter((part) => !added.some(({ note }) => note === part));
    return { ...line, attrs: { ...line.attrs, ...task.agreed }, content };
  });
  const newcomers = new Set(record.followUp.people.map(({ id }) => id));
  return {
    ...agreed,
    people: record.people.filter(({ id }) => !newcomers.has(id)),
    ...(later.size > 0 && { laterNotes: [...later.values()] }),
  };
}

/** A Quorum file may be handed to a guest of one meeting, so it has no notes of later reviews. */
export function withoutLaterReviews(record: MeetingRecord): MeetingRecord {
  const { followUp } = record;
  if (!followUp) return record;
  return {
    ...record,
    followUp: { ...followUp, tasks: followUp.tasks.map((task) => ({ ...task, notes: [] })) },
  };
}

/** Leaves out what the meeting stores of follow-up. `review` has all of it that is printed. */
export function withoutFollowUp(record: MeetingRecord): MeetingRecord {
  const { followUp: _, updates: __, reviewNotes: ___, seenUpdates: ____, ...rest } = record;
  return rest;
}
