// The topics of the series' inbox that the open meeting could take.

import { useState } from 'react';
import { entityOf } from '../../../../shared/doc/schema.ts';
import type { DayId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { isPast } from '../../../../shared/domain/run/meeting-over.ts';
import type { InboxTopic } from '../../../../shared/domain/series/inbox.ts';
import type { Series } from '../../../../shared/domain/series/series-registers.ts';
import { editOpen } from '../../library/edit-stored.ts';
import { useKeptMeetings } from '../../library/use-meetings.ts';
import { scheduleTopic } from '../../series/edit-series.ts';
import { useInbox } from '../../series/use-inbox.ts';
import { useEditableDocument, useSeriesOf } from '../../series/use-series.ts';
import { useToday } from '../../series/use-today.ts';
import { useServices } from '../../services.tsx';
import { useMeeting, useOpenMeeting } from '../meeting-context.tsx';

/** The open meeting's series, if the user can edit it. */
export function useOwnSeries(): Series | null {
  const { id } = useOpenMeeting();
  const { seriesId, template } = useMeeting((meeting) => meeting.meta);
  const series = useSeriesOf(id, seriesId);
  const document = useEditableDocument(series);
  return series && document && !template ? series : null;
}

export interface WaitingTopics {
  /** Empty for a meeting that is past. */
  readonly topics: readonly InboxTopic[];
  /** Returns `null` while that topic is being added already. */
  readonly add: (topic: InboxTopic, day: DayId | null) => Promise<void> | null;
}

export function useWaitingTopics(series: Series): WaitingTopics {
  const { id, doc } = useOpenMeeting();
  const services = useServices();
  const today = useToday(useMeeting(({ meta }) => meta.timeZone));
  const inbox = useInbox(series, today, useKeptMeetings()?.all ?? []);
  // The registers follow the agenda a moment later.
  const taken = useMeeting(({ days }) =>
    agendaItems(days).map((item) => entityOf(doc, 'items', item.id)?.get('topic') ?? item.id),
  );
  const [adding, setAdding] = useState<readonly string[]>([]);
  const own = series.all.find(({ meeting }) => meeting === id);
  return {
    topics:
      own && isPast(own, today) ? [] : inbox.filter((topic) => topic.of !== own && !taken.includes(topic.id)),
    add: (topic, day) => {
      if (adding.includes(topic.id)) return null;
      setAdding([...adding, topic.id]);
      return scheduleTopic(services, series.id, topic, id, editOpen(doc), day).finally(() =>
        setAdding((ids) => ids.filter((each) => each !== topic.id)),
      );
    },
  };
}
