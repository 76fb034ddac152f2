// Stores the present agenda as a day's plan, for a day that was started with a wrong one.

import type { ReactNode } from 'react';
import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { DayId } from '../../../../shared/domain/ids.ts';
import { replacementPlan } from '../../../../shared/domain/run/promised-plan.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useLocked, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { appendPress } from '../../../session/meeting/run/press.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';

export function ReplacePlan(props: {
  readonly day: DayId;
  readonly format: DayFormat;
  readonly zone: TimeZone;
}): ReactNode {
  const { day, format, zone } = props;
  const open = useOpenMeeting();
  const services = useServices();
  const tell = useUndoToast(open.undo);
  const isReadOnly = useLocked();
  if (isReadOnly) return null;
  const replace = (): void => {
    const plan = replacementPlan(open.meeting.getState(), day, zone);
    if (plan) appendPress(open, services, { type: 'plan', plan });
    tell(t(plan ? 'history.timer.plan' : 'run.times.samePlan'), plan ? {} : { step: null });
  };
  return (
    <Button
      size="sm"
      aria-label={t('run.times.replacePlanFor', { date: format.date('short') })}
      onPress={replace}
    >
      {t('run.times.replacePlan')}
    </Button>
  );
}
