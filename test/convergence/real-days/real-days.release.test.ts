// Days of random presses by two chairs, with sleeps, clock steps, nights, corrections, skips, resets and agenda edits: the timer
// (checked in play.ts), Planned vs. actual and the exports say what really happened. Accidents that were taken back change
// nothing in the minutes. Meetings of consecutive days are played in several-days.ts.
// QUORUM_DAYS sets how many meetings are played, from QUORUM_SEED on.

import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { timesRows } from '../../../renderer/features/run/times/times-rows.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { minutesOf, reportRun } from '../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { writeDocx } from '../../../shared/publish/docx/write-docx.ts';
import { type ExportHost, exportCopy } from '../../../shared/publish/export-copy.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { present } from '../../shared/doc/peers.ts';
import { para, doc as richDoc } from '../../shared/publish/sample-record.ts';
import { play } from './play.ts';
import { playDays } from './several-days.ts';
import { aroundPauses, lengthOf, MINUTE, meetingsOf, spentOn } from './truth.ts';

type Played = ReturnType<typeof play>;

const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const COUNT = Number(process.env.QUORUM_DAYS ?? 30);

const SEEDS = Array.from({ length: COUNT }, (_, index) => FIRST + index);
/** It holds an evening's agenda in the morning, and forgets to end it. */
const HELD_EARLY = 41;

test.each([...new Set([...SEEDS, HELD_EARLY])])('random meeting %i prints what happened', (seed) =>
  withStory(async (story) => {
    const played = play(seed, story);
    const [record, twin] = played.docs.map(readRecord);
    expect(deriveRun(present(twin).run)).toEqual(deriveRun(present(record).run));
    checkReport(present(record), played);
    await checkExports(present(record), played);
    story.push('The same again, with accidents:');
    const careful = await minutesText(present(record));
    for (const doc of play(seed, story, true).docs) expect(await minutesText(readRecord(doc))).toBe(careful);
  }),
);

test.each(SEEDS)('several days with breaks, Close and left-over items, seed %i', (seed) =>
  withStory(async (story) => {
    const { docs, closes, notReached } = playDays(seed, story);
    const [own, twin] = docs.map(readRecord);
    expect(await minutesText(present(twin))).toBe(await minutesText(present(own)));
    const doc = present(docs[0]);
    for (const close of closes)
      writeRichText(present(itemText(doc, close, 'minutes')), richDoc(para('Thanks')));
    const text = await minutesText(readRecord(doc));
    expect(text.match(/Thanks/g), 'the notes under Close').toHaveLength(closes.length);
    expect(text.match(/Not reached/g) ?? []).toHaveLength(notReached);
  }),
);

/** A failure also tells the steps that led to it. */
async function withStory(run: (story: string[]) => Promise<void>): Promise<void> {
  const story: string[] = [];
  try {
    await run(story);
  } catch (error) {
    if (error instanceof Error) error.message += `\n${story.join('\n')}`;
    throw error;
  }
}

function checkReport(record: MeetingRecord, { truth, zone, watch, starts }: Played): void {
  const report = reportRun(record.days, deriveRun(record.run), zone);
  const rows = timesRows(report, zone);
  const over = truth.filter(({ to }) => to !== null);
  for (const [index, { held, blocks, sums }] of report.entries()) {
    const own = truth.filter(({ day }) => day === index);
    for (const { item, title, spent } of blocks.flatMap(({ lines }) => lines)) {
      const first = own.find((each) => each.item === item);
      const minutes = over.some((each) => each.item === item) ? spentOn(over, item, 0) / MINUTE : null;
      const row = present(rows.find((cells) => cells[2] === title));
      if (minutes === null) expect(spent, title).toBeNull();
      else expect(Math.abs(minutesOf(present(spent)) - minutes), title).toBeLessThan(1.01);
      expect(row[6], `${title} in the CSV`).toBe(spent === null ? null : minutesOf(spent));
      if (first)
        expect([row[0], row[4]], `${title} in the CSV`).toEqual([
          watch.date(first.from),
          watch.clock(first.from),
        ]);
    }
    if (own.length === 0) expect(held).toBeNull();
    if (own.length === 0 || own.some(({ to }) => to === null)) continue;
    const meetings = meetingsOf(own);
    const { from } = present(meetings[0]);
    if (Math.abs(from - present(starts[index])) < 20 * MINUTE)
      expect(held?.start, 'the start').toBe(Math.floor(from / MINUTE) * MINUTE);
    const inItems = own.reduce((sum, each) => sum + lengthOf(each, 0), 0);
    const together = meetings.reduce((sum, each) => sum + each.to - each.from, 0);
    expect(
      Math.abs(present(sums.at(-1)).spent - Math.max(inItems, together)),
      'the total',
    ).toBeLessThanOrEqual(3 * MINUTE);
  }
}

const host: ExportHost = {
  readAttachment: async () => null,
  readPicture: async () => null,
  writeDocx,
  // All that the typesetter is given; e-mail attaches the same.
  writePdf: async (job) => ({ bytes: new TextEncoder().encode(JSON.stringify(job)), warnings: [] }),
};

/** What a reader sees, without the embedded data, whose ids differ from play to play. */
async function minutesText(record: MeetingRecord): Promise<string> {
  const options = { ...defaultPublishOptions('minutes', 0 as Instant), timesTable: true };
  const { bytes } = await exportCopy('html', record, options, host);
  return strFromU8(bytes).replace(/(<script.*?<\/script>|<[^>]*>)+/gs, '\n');
}

async function checkExports(record: MeetingRecord, { truth, watch, removed }: Played): Promise<void> {
  const hours = (from: number, to: number) =>
    to === Infinity
      ? `from ${watch.clock(from)}`
      : `${watch.clock(from)}(–${watch.clock(to)})${watch.clock(from) === watch.clock(to) ? '?' : ''}`;
  const spans = (stretches: Played['truth'], gap?: number) =>
    meetingsOf(
      stretches.map((each) => ({ ...each, to: each.to ?? Infinity })),
      gap,
    )
      .map(({ from, to }) => `(${watch.shortDate(from)} )?${hours(from, to)}`)
      .join(', ');
  const isOpen = truth.some(({ to }) => to === null);
  const days = [...new Set(truth.map(({ day }) => day))];
  const items = [...new Set(truth.map(({ item }) => item))].filter((item) => !removed.has(item as ItemId));
  const last = meetingsOf(truth).at(-1)?.to;
  const wanted = [
    ...days.map((day) => spans(truth.filter((each) => each.day === day))),
    ...items.map((item) =>
      spans(truth.filter((each) => each.item === item).flatMap(aroundPauses), MINUTE - 1),
    ),
  ];
  const isOver = !isOpen && truth.some(({ day }) => day === record.days.length - 1);
  const closed = last && isOver ? `closed at ${watch.clock(last)} on ${watch.longDate(last)}` : '';
  const options = { ...defaultPublishOptions('minutes', 0 as Instant), timesTable: true };
  for (const format of ['html', 'docx', 'pdf', 'md'] as const) {
    const { bytes } = await exportCopy(format, record, options, host);
    const text = strFromU8(format === 'docx' ? present(unzipSync(bytes)['word/document.xml']) : bytes);
    for (const words of format === 'md' ? wanted : [...wanted, closed])
      expect(new RegExp(words).test(text), `${format} says ${words}`).toBe(true);
    if (!isOver) expect(text).not.toContain('closed at');
  }
  expect(readMeetingJson(writeMeetingJson(record))).toMatchObject({ value: { run: record.run } });
}
