import type { ReactNode } from 'react';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { instantOf, zoneCity, zoneDifference } from '../../../../shared/domain/calendar/zones.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { aheadWords } from '../logic/clock-notes.ts';
import { differenceWords } from '../logic/slot-words.ts';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';
import { ZonePicker } from './zone-picker.tsx';

/** The zone that the times are in, and its difference to the reader's. */
export function ZoneFacts(): ReactNode {
  const { doc, readOnly, ownZone } = usePlan();
  const { now } = useServices();
  const first = useMeeting(({ days }) => days[0]?.date);
  const zone = useMeeting(({ meta }) => meta.timeZone);
  const ahead = useMeeting(({ days }) => (zone === null ? '' : aheadWords(days, zone, ownZone)));
  const at = first && zone ? instantOf(first, 12 * 60, zone) : now();
  if (readOnly && zone === null) return null;
  return (
    <>
      <Fact name={t('plan.zone.label')}>
        <ZonePicker
          label={t('plan.zone.meeting')}
          none={t('plan.zone.none')}
          description={t('plan.zone.hint')}
          zone={zone}
          at={at}
          onZone={(timeZone) => editMeta(doc, { timeZone })}
          readOnly={readOnly}
        />
      </Fact>
      {zone !== null && zone !== ownZone && (
        <Fact name={t('plan.zone.yours')}>
          <span className={styles.value}>
            {`${zoneCity(ownZone)}, ${ahead || differenceWords(zoneDifference(zone, ownZone, at))}`}
          </span>
        </Fact>
      )}
    </>
  );
}
