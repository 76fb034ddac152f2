import type { ReactNode } from 'react';
import type { ZoneChoice } from '../../../shared/domain/calendar/time-format.ts';
import { zoneCity } from '../../../shared/domain/calendar/zones.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Segmented } from './segmented.tsx';

/** Chooses whose times all views show: the reader's, or those of the meeting's `zone`. */
export function ZoneSwitch(props: {
  readonly zone: TimeZone;
  readonly value: ZoneChoice;
  readonly onChange: (choice: ZoneChoice) => void;
  readonly className?: string | undefined;
}): ReactNode {
  const { zone, ...rest } = props;
  return (
    <Segmented
      {...rest}
      label={t('plan.times.label')}
      size="sm"
      options={[
        { id: 'own', label: t('plan.zone.yours') },
        { id: 'meeting', label: t('plan.zone.named', { city: zoneCity(zone) }) },
      ]}
    />
  );
}
