// The words that "Discussed before" may show. Titles are matched across the whole device, and Run is often on a shared screen,
// so decisions and minutes come only from the public items of the open meeting's own series.

import { labelDisputes } from '../../../../shared/domain/disputes.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { withSeries } from '../../../../shared/domain/series/with-series.ts';
import { readSensitiveCues } from '../../../../shared/import/read-transcript.ts';
import { isEmptyText } from '../../../../shared/publish/cut-record.ts';
import { printedNotes } from '../../../../shared/publish/gate/records.ts';
import type { RichDoc } from '../../../../shared/text/rich-text.ts';
import { type AllRegisters, seriesWhenRead } from '../../../session/library/use-registers.ts';
import type { EarlierTalk } from '../../../session/meeting/text/earlier-talk.tsx';
import { todayIn } from '../../../session/series/series-services.ts';
import type { Services } from '../../../session/services.tsx';

export interface EarlierWords {
  /** `null` for a confidential item. */
  readonly title: string | null;
  readonly outcome: string;
  readonly minutes?: Pick<MeetingRecord, 'people' | 'attachments'> & { readonly text: RichDoc };
}

/** `null` while meetings that may mark the item as confidential are still being read. */
export async function readEarlier(
  services: Pick<Services, 'library' | 'now' | 'ownZone'>,
  all: AllRegisters,
  asker: { readonly id: MeetingId; readonly seriesId: MeetingId | undefined },
  talk: EarlierTalk,
): Promise<EarlierWords | null> {
  const { library } = services;
  const stored = labelDisputes(await library.read(talk.meeting));
  const own = all.registers.find(({ meeting }) => meeting === talk.meeting);
  const series = seriesWhenRead(all, talk.meeting, stored);
  if (!own || series === undefined) return null;
  const cues = await readSensitiveCues(stored, library.shelf(talk.meeting).get);
  const record = printedNotes(withSeries(stored, own, series, todayIn(services, stored.meta.timeZone)), cues);
  const item = agendaItems(record.days).find(({ id }) => id === talk.item);
  const title = (item ?? record.proposals.find(({ id }) => id === talk.proposal))?.title ?? null;
  if (title === null || !series || series.id !== seriesOfMeeting(all, asker.id, asker.seriesId)?.id)
    return { title, outcome: '' };
  const decisions = collectRegisters(record).decisions.filter((each) => each.item === talk.item);
  // The index adds the vote to a decision's words, and knows which of several matched.
  const isPublic = talk.status || decisions.some(({ text }) => talk.outcome.startsWith(text));
  const { people, attachments } = record;
  return {
    title,
    outcome: isPublic ? talk.outcome : '',
    ...(item && !isEmptyText(item.minutes) && { minutes: { text: item.minutes, people, attachments } }),
  };
}
