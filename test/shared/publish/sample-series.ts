// A series on real documents, without storage.

import * as Y from 'yjs';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { seedRecord } from '../../../shared/doc/seed-record.ts';
import { readPlan, seedPlan } from '../../../shared/doc/series/plan.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { seedStanding } from '../../../shared/doc/series/seeds.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { AgendaItem, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { occurrenceId } from '../../../shared/domain/series/next-id.ts';
import { type Series, seriesIn } from '../../../shared/domain/series/series-registers.ts';
import { occurrenceRecord, standingRecord } from '../../../shared/domain/series/standing.ts';
import { withSeries } from '../../../shared/domain/series/with-series.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { date } from '../doc/peers.ts';
import { NOW } from './sample-record.ts';

export const SERIES = 'the-series' as MeetingId;
export const FIRST = 'first-meeting' as MeetingId;

export const STANDING = { version: 'v1', revision: 1, isLate: false, merged: [], orderKeys: new Map() };

export interface SampleSeries {
  readonly document: Y.Doc;
  readonly meetings: Map<MeetingId, Y.Doc>;
  open(regular: string): readonly [MeetingId, Y.Doc];
  read(): Series;
  exported(id: MeetingId, today?: CalendarDate): MeetingRecord;
}

export function docOf(record: MeetingRecord): Y.Doc {
  const doc = new Y.Doc();
  writeRecord(doc, record);
  return doc;
}

/** Weekly from the date of `first` on. */
export function weeklySeries(first: Y.Doc, repeats = (_: AgendaItem): boolean => true): SampleSeries {
  const source = readRecord(first);
  const anchor = source.days[0]?.date ?? date('');
  const document = new Y.Doc();
  const how = { seriesId: SERIES, name: 'Weekly', language: 'en', createdAt: NOW, repeats } as const;
  seedRecord(document, standingRecord(source, how));
  seedPlan(document, { rules: [{ from: anchor, rule: { anchor, kind: 'weekly', n: 1 } }], since: anchor });
  const meetings = new Map([[FIRST, first]]);
  const read = (): Series => {
    const { skipped } = readPlan(document);
    const registers = [...meetings]
      .map(([id, doc]) => ({ ...readRegister(id, doc), seriesId: SERIES }))
      .filter(({ isUntouched }) => !isUntouched)
      .map((each) => ({ ...each, isSkipped: !each.isHeld && skipped.some((on) => on === each.occurrence) }));
    return seriesIn({ registers, series: [readRegister(SERIES, document)] }, SERIES);
  };
  return {
    ...{ document, meetings, read },
    open: (regular) => {
      const [id, doc] = [occurrenceId(SERIES, date(regular)), new Y.Doc()];
      seedStanding(doc, occurrenceRecord(SERIES, readRecord(document), date(regular), NOW), STANDING);
      meetings.set(id, doc);
      return [id, doc];
    },
    exported: (id, today = anchor) => {
      const doc = meetings.get(id) ?? new Y.Doc();
      return withSeries(readRecord(doc), readRegister(id, doc), read(), today);
    },
  };
}
