// The ways out of a warning, at most three. Each is one step of undo; what it does is seen in the table at once.

import type { ReactNode } from 'react';
import { editItem } from '../../../../../shared/doc/commands/items.ts';
import { setPresenters } from '../../../../../shared/doc/commands/people.ts';
import { LOCAL } from '../../../../../shared/doc/origins.ts';
import type { DayFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { timeOfDay } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { holdsPlannedEnd } from '../../../../session/meeting/run/change-duration.ts';
import { useChangeDuration } from '../../../../session/meeting/run/use-change-duration.ts';
import { Button } from '../../../../ui/controls/button.tsx';
import type { DayWarning, OverlapWarning, PresenterWarning } from '../../logic/warning.ts';
import { usePlan } from '../../plan-context.tsx';
import { useDayActs } from '../day-acts.tsx';

interface Props<Warning> {
  readonly warning: Warning;
  readonly item: AgendaItem;
  readonly format: DayFormat;
}

const USUAL_LENGTHS = ['15', '30', '60'];

export function WarningFixes({ warning, item, format }: Props<DayWarning>): ReactNode {
  const changeDuration = useChangeDuration();
  switch (warning.kind) {
    case 'overlap':
      return <OverlapFixes warning={warning} item={item} format={format} />;
    case 'round':
      return <Fix onPress={() => changeDuration(item.id, '')}>{t('plan.fix.fitSlots')}</Fix>;
    case 'unread-length':
      return USUAL_LENGTHS.map((duration) => (
        <Fix key={duration} onPress={() => changeDuration(item.id, duration)}>
          {t('plan.duration.minutes', { minutes: duration })}
        </Fix>
      ));
    case 'absent':
    case 'twice':
    case 'night':
      return <PresenterFixes warning={warning} item={item} format={format} />;
  }
}

function Fix(props: { readonly onPress: () => void; readonly children: ReactNode }) {
  return (
    <Button size="sm" onPress={props.onPress}>
      {props.children}
    </Button>
  );
}

function OverlapFixes({ warning, item, format }: Props<OverlapWarning>) {
  const { doc } = usePlan();
  const changeDuration = useChangeDuration();
  const { fits, next, nextStart, by, together } = warning;
  const lengths = together?.lengths;
  const moved = timeOfDay(nextStart + by);
  const isPromised = useMeeting((meeting) => holdsPlannedEnd(meeting, next.id));
  return (
    <>
      {fits !== null && (
        <Fix onPress={() => changeDuration(item.id, String(fits))}>
          {t('plan.fix.shorten', { minutes: fits })}
        </Fix>
      )}
      {lengths && (
        <Fix
          onPress={() =>
            doc.transact(() => {
              for (const [id, length] of lengths) changeDuration(id, String(length));
            }, LOCAL)
          }
        >
          {t('plan.fix.shortenAll', { count: lengths.size })}
        </Fix>
      )}
      {!isPromised && (
        <Fix onPress={() => editItem(doc, next.id, { start: moved })}>
          {next.kind === 'break'
            ? t('plan.fix.moveBreak')
            : t('plan.fix.moveTo', { time: format.clock(nextStart + by) })}
        </Fix>
      )}
    </>
  );
}

function PresenterFixes({ warning, item, format }: Props<PresenterWarning>) {
  const { doc } = usePlan();
  const { moves, openDialog } = useDayActs();
  const isPlaced = moves.placeOf(item.id) !== null;
  const better = warning.kind === 'night' ? warning.better : null;
  const others = item.presenters.filter((id) => id !== warning.person.id);
  return (
    <>
      {better && (
        <Fix
          onPress={() => {
            const place = moves.placeOf(better.item);
            if (place) moves.moveTo([item.id], place);
          }}
        >
          {t('plan.fix.moveTo', { time: format.clock(better.start) })}
        </Fix>
      )}
      {(others.length > 0 || warning.kind !== 'night') && (
        <Fix onPress={() => setPresenters(doc, item.id, others)}>{t('plan.fix.removePresenter')}</Fix>
      )}
      {isPlaced && !better && (
        <Fix onPress={() => openDialog('move', [item.id])}>{t('plan.item.moveTo', { count: 1 })}</Fix>
      )}
    </>
  );
}
