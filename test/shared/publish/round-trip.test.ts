// What Quorum writes, Quorum reads: the writers of shared/publish against the readers of shared/import.

import { describe, expect, test } from 'vitest';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { Attachment, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { openFile } from '../../../shared/import/open-file.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { writeBundle } from '../../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { attendedRecord, longRecord, NOW, sampleRecord } from './sample-record.ts';
import { renderWebPage } from './whole-meeting.ts';

function readBack(name: string, content: string | Uint8Array): MeetingRecord {
  let count = 0;
  const newId = (): string => {
    count += 1;
    return `new-${count}`;
  };
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  const opened = openFile(name, bytes, { newId, now: NOW, timeZone: null });
  if (!opened.ok) throw new Error(opened.error.message);
  expect(opened.value.report.findings.filter(({ kind }) => kind === 'leftover')).toEqual([]);
  return opened.value.record;
}

/** The record with its ids numbered in order of appearance, so that two readings of one meeting are equal. */
function numbered(record: MeetingRecord): unknown {
  const ids = new Map<string, string>();
  const collect = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    if ('id' in value && typeof value.id === 'string' && !ids.has(value.id))
      ids.set(value.id, `#${ids.size}`);
    Object.values(value).forEach(collect);
  };
  const replace = (value: unknown): unknown => {
    if (typeof value === 'string') return ids.get(value) ?? value;
    if (Array.isArray(value)) return value.map(replace);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, replace(inner)]));
  };
  collect(record);
  return replace(record);
}

/** With images in the minutes of its first item: one described and narrow, one of a file that is gone. */
function illustratedRecord(): MeetingRecord {
  const record = sampleRecord();
  const file = {
    ...record.attachments[0],
    id: 'f9' as AttachmentId,
    name: 'Room (2), plan & co.png',
  } as Attachment;
  const images = [
    { type: 'image', attrs: { file: file.id, alt: 'Two [tables], *a door*', width: 60 } },
    { type: 'image', attrs: { file: null, alt: '', width: null } },
  ] as const;
  const [day, ...days] = record.days;
  const [block, ...blocks] = day?.blocks ?? [];
  const [item, ...items] = block?.items ?? [];
  if (!day || !block || !item) throw new Error('The sample has an item');
  const minutes = { ...item.minutes, content: [...item.minutes.content, ...images] };
  const first = { ...block, items: [{ ...item, minutes }, ...items] };
  return {
    ...record,
    days: [{ ...day, blocks: [first, ...blocks] }, ...days],
    attachments: [...record.attachments, file],
  };
}

describe.each([
  ['the sample meeting', sampleRecord],
  ['a meeting with attendance', attendedRecord],
  ['a long meeting', longRecord],
  ['a meeting with images in its texts', illustratedRecord],
])('%s comes back', (_name, make) => {
  test('from JSON, exactly', () => {
    expect(readBack('m.json', writeMeetingJson(make()))).toEqual(make());
  });

  test('from a bundle, exactly', () => {
    expect(readBack('m.quorum', writeBundle(make(), new Map()))).toEqual(make());
  });

  test('from a web page, but for what the page does not show', () => {
    const options = {
      ...defaultPublishOptions('minutes', NOW),
      dialIn: true,
      absenceReasons: true,
      comments: true,
    };
    const { people, ...rest } = make();
    const run = rest.run.map((event) => ({ ...event, by: '' }));
    const mentioned = people.filter(
      ({ kind, id }) => kind !== 'named' || JSON.stringify(rest).includes(`"${id}"`),
    );
    const shown = mentioned.map((person) => ({ ...person, email: '', timeZone: null }));
    expect(readBack('m.html', renderWebPage(make(), options))).toEqual({ ...rest, run, people: shown });
  });

  test('from Markdown, but for its ids, its run and its attendance', () => {
    const options = {
      ...defaultPublishOptions('minutes', NOW),
      dialIn: true,
      absenceReasons: true,
      comments: true,
      timesTable: true,
    };
    const { meta, ...rest } = { ...make(), run: [], attendance: [] };
    const wasTaken = make().attendance.length > 0;
    const people = rest.people.map((each) =>
      each.kind === 'attendee' && !wasTaken ? { ...each, invited: true } : each,
    );
    const kept: MeetingRecord = { ...rest, people, meta: { ...meta, createdAt: NOW, importedAs: 'minutes' } };
    expect(numbered(readBack('m.md', renderMarkdown(make(), options)))).toEqual(numbered(kept));
  });
});
