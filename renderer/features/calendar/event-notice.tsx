// Tells a meeting that its calendar event has moved, or is gone. Its time changes only if the user says so.

import { type ReactNode, useEffect, useState } from 'react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { CalendarStatus } from '../../../shared/ipc/calendar.ts';
import { sameValue } from '../../../shared/text/flatten.ts';
import { useSetting } from '../../session/library/use-setting.ts';
import { useLocked, useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { type EventLink, eventOfLink, linkTo, saveLink } from '../../session/series/event-links.ts';
import { startsWithEvent, takeEventTime } from '../../session/series/event-time.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';
import { useListing } from './use-listing.ts';

export function EventNotice({ status }: { readonly status: CalendarStatus }): ReactNode {
  const { id } = useOpenMeeting();
  const [links] = useSetting('calendar.links');
  const hasBegun = useMeeting(
    ({ run, publications }) => deriveRun(run).phase !== 'before' || publications.length > 0,
  );
  const link = links[id];
  return link && !hasBegun && <LinkedNotice link={link} status={status} />;
}

function LinkedNotice({
  link,
  status,
}: {
  readonly link: EventLink;
  readonly status: CalendarStatus;
}): ReactNode {
  const services = useServices();
  const { library, ownZone } = services;
  const { id, doc, undo } = useOpenMeeting();
  const undoable = useUndoToast(undo);
  const isLocked = useLocked();
  const meeting = useMeeting(({ days, meta }) => ({ days, meta }));
  const [closed, setClosed] = useState('');
  const listing = useListing(status, link);
  const found = listing && listing !== 'failed' ? eventOfLink(link, listing, status) : 'unknown';
  const event = typeof found === 'string' ? null : found;
  const isOnTime = event !== null && startsWithEvent(meeting, event, ownZone);
  const current = event ? linkTo(event, status.id, isOnTime ? event : link.settled) : link;
  useEffect(() => {
    if (!sameValue(current, link)) saveLink(library, id, current).catch(console.warn);
  });

  if (found === 'unknown' || found === closed || isOnTime || (event && event.start === link.settled?.start))
    return null;
  const times = timeFormat(services);
  const take = (): void => {
    if (event) takeEventTime(doc, meeting, event, link.settled, ownZone);
    undoable(t('calendar.notice.taken'));
  };
  const dismiss = (): void => {
    if (typeof found === 'string') setClosed(found);
    else saveLink(library, id, linkTo(found, status.id, found)).catch(console.warn);
  };
  const actions = (
    <>
      {event && !isLocked && (
        <Button size="sm" onPress={take}>
          {t('calendar.notice.take')}
        </Button>
      )}
      <Button size="sm" variant="quiet" onPress={dismiss}>
        {t(event ? 'calendar.notice.keep' : 'common.close')}
      </Button>
    </>
  );
  return (
    <Notice kind="calendar-event">
      <Strip tone="warn" role="status" actions={actions}>
        {typeof found === 'string'
          ? t(`calendar.gone.${found}`)
          : t(link.settled ? 'calendar.notice.moved' : 'calendar.notice.differs', {
              time: found.isAllDay ? times.date(found.start, 'short') : times.dateTime(found.start),
            })}
      </Strip>
    </Notice>
  );
}
