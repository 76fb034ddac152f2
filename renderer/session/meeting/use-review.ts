import { useEffect, useMemo, useState } from 'react';
import { readFollowUp, reviewEntriesOf } from '../../../shared/doc/follow-up/review.ts';
import { updatesOf } from '../../../shared/doc/schema.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { formerReviewItem } from '../../../shared/domain/follow-up/notes.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { type Review, reviewOf } from '../../../shared/domain/series/review.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { hasSecretReview, reviewItemOf } from '../../../shared/domain/series/standing.ts';
import { useSeriesOf } from '../series/use-series.ts';
import { useMeeting, useOpenMeeting } from './meeting-context.tsx';

export interface OpenReview extends Review {
  readonly own: MeetingRegister;
  readonly series: Series;
}

/** Like `useIsReviewItem`, but also true for an item that keeps the work of a review which it no longer is. */
export function useShowsReview(item: ItemId): boolean {
  const { doc } = useOpenMeeting();
  return useMeeting((meeting) => {
    const { meta, days } = meeting;
    const current = reviewItemOf(agendaItems(days));
    const former = !current && meta.series ? formerReviewItem(days, readFollowUp(doc, meeting)) : undefined;
    return (current ?? former)?.id === item;
  });
}

export function useIsReviewItem(item: ItemId): boolean {
  return useMeeting(({ days }) => reviewItemOf(agendaItems(days))?.id === item);
}

/** The review of the open meeting; `null` outside a series, and until that is known. Typing does not read it again. */
export function useReview(): OpenReview | null {
  const { id, doc } = useOpenMeeting();
  const facts = useMeeting(({ meta, days, run, publications, people }) => ({
    ...{ named: meta.seriesId, isTemplate: meta.template, run, publications, people },
    dates: days.map(({ date }) => date).join(),
    item: reviewItemOf(agendaItems(days))?.id,
    isSecret: hasSecretReview(days),
  }));
  const found = useSeriesOf(id, facts.named);
  const series = facts.isTemplate ? null : found;
  const isInSeries = Boolean(series);
  const listed = series?.all.find(({ meeting }) => meeting === id);
  const [changes, setChanges] = useState(0);
  useEffect(() => {
    const maps = [reviewEntriesOf(doc), updatesOf(doc)];
    const count = (): void => setChanges((before) => before + 1);
    for (const map of maps) map.observe(count);
    return () => {
      for (const map of maps) map.unobserve(count);
    };
  }, [doc]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `facts`, `listed` and `changes` tell when the document's register has changed
  const own = useMemo(
    () => (isInSeries ? readRegister(id, doc) : null),
    [id, doc, isInSeries, facts, listed, changes],
  );
  return useMemo(() => (own && series ? { ...reviewOf(own, series), own, series } : null), [own, series]);
}
