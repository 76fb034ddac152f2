// Makes the document of a series from one of its meetings.

import { seedRecord } from '../../../shared/doc/seed-record.ts';
import { readLayout, setLayout } from '../../../shared/doc/series/layout.ts';
import { seedPlan, setMembership } from '../../../shared/doc/series/plan.ts';
import { labelDisputes } from '../../../shared/domain/disputes.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { SeriesPlan } from '../../../shared/domain/series/series-plan.ts';
import { type StandingChoices, standingRecord } from '../../../shared/domain/series/standing.ts';
import { undatedName } from '../../../shared/domain/series/undated-name.ts';
import { shownLanguage } from '../../../shared/i18n/translate.ts';
import { meetingLanguage } from '../../../shared/publish/labels/meeting-language.ts';
import { inheritPublishChoices } from '../library/exports/publish-settings.ts';
import { createDerived, type SeriesServices } from './series-services.ts';

export interface NewSeries extends Pick<SeriesPlan, 'rules' | 'since'>, Pick<StandingChoices, 'repeats'> {
  readonly id: MeetingId;
  /** '' takes the meeting's title. */
  readonly name: string;
  readonly from: { readonly id: MeetingId; readonly record: MeetingRecord };
  /** Meetings that do not name it themselves. */
  readonly members: readonly MeetingId[];
}

export function standingOf(
  { now }: Pick<SeriesServices, 'now'>,
  { id, name, from: { record }, repeats }: Pick<NewSeries, 'id' | 'name' | 'from' | 'repeats'>,
): MeetingRecord {
  return standingRecord(labelDisputes(record), {
    seriesId: id,
    name: name || undatedName(record.meta.title),
    language: meetingLanguage(record, shownLanguage()),
    createdAt: now(),
    repeats,
  });
}

export async function createSeries(services: SeriesServices, series: NewSeries): Promise<void> {
  const { id, from, members } = series;
  const record = standingOf(services, series);
  const first = await services.library.open(from.id, 'follow');
  const layout = first.ok ? readLayout(first.value.doc) : {};
  if (first.ok) await first.value.close();
  await createDerived(services, id, from.id, (doc) => {
    seedRecord(doc, record);
    seedPlan(doc, series);
    setLayout(doc, layout, true);
    setMembership(doc, members, true);
  });
  await inheritPublishChoices(services.library.settings, from.id, record.meta.series);
}
