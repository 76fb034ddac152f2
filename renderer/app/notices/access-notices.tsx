// Changes of access that would otherwise go unnoticed, told on Home.

import type { ReactNode } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useUnfinishedChanges } from '../../session/access/use-unfinished-changes.ts';
import { updateMemory } from '../../session/library/rooms/shared-meetings.ts';
import { useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import type { MeetingSummary } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';

export function AccessNotices({ all }: { readonly all: readonly MeetingSummary[] }): ReactNode {
  const { library } = useServices();
  const memoryOf = useSharingStates();
  const changes = useUnfinishedChanges();
  const lost = new Map<string, MeetingId[]>();
  for (const { id, series, title, deletedAt } of all) {
    const { room } = memoryOf(id);
    if (deletedAt === null && room?.lostSeries && !room.invite.series && !room.ended)
      lost.set(series || title, [...(lost.get(series || title) ?? []), id]);
  }
  const dismiss = (ids: readonly MeetingId[]): void => {
    const forget = (id: MeetingId): Promise<void> =>
      updateMemory(library, id, ({ room }) => ({ room: room && { ...room, lostSeries: undefined } }));
    library.together(() => Promise.all(ids.map(forget))).catch(console.error);
  };
  return (
    <>
      {changes.map(({ invite }) => (
        <Strip key={invite.meeting} tone="warn" role="status" boxed>
          <strong>{invite.title || t('common.untitledMeeting')}</strong> {t('share.change.unfinished')}
        </Strip>
      ))}
      {[...lost].map(([name, ids]) => (
        <Strip
          key={name}
          tone="warn"
          role="status"
          boxed
          actions={
            <Button size="sm" variant="quiet" onPress={() => dismiss(ids)}>
              {t('common.close')}
            </Button>
          }
        >
          {t('share.lostSeries', { name: name || t('common.untitledMeeting') })}
        </Strip>
      ))}
    </>
  );
}
