import { zoneCity, zoneLabel } from '../../../../shared/domain/calendar/zones.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { ZoneBox } from '../../../ui/controls/zone-box.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { Popover } from '../../../ui/overlays/popover.tsx';
import { usePlan } from '../plan-context.tsx';
import styles from './facts.module.css';

interface ZonePickerProps {
  /** "Time zone of the meeting". */
  readonly label: string;
  /** What it is called when there is none. */
  readonly none: string;
  /** What the zone is for. */
  readonly description: string;
  readonly zone: TimeZone | null;
  readonly at: Instant;
  readonly onZone: (zone: TimeZone | null) => void;
  readonly readOnly: boolean;
}

/** The zone of a meeting or of somebody. There may be none yet: it is named, never guessed. */
export function ZonePicker(props: ZonePickerProps) {
  const { label, none, zone, at, onZone } = props;
  const words = zone !== null ? zoneLabel(zone, at) : props.readOnly ? none : t('plan.zone.choose');
  if (props.readOnly) return <span className={styles.value}>{words}</span>;
  return (
    <Popover
      label={label}
      trigger={
        <Button
          variant="quiet"
          className={styles.edit}
          aria-label={t('plan.labelled', { label, value: words })}
        >
          <span className={zone === null ? styles.missing : undefined}>{words}</span>
        </Button>
      }
    >
      {(close) => (
        <ZoneForm
          {...props}
          onZone={(chosen) => {
            onZone(chosen);
            announce(t('plan.labelled', { label, value: chosen === null ? none : zoneLabel(chosen, at) }));
            close();
          }}
        />
      )}
    </Popover>
  );
}

function ZoneForm(props: ZonePickerProps) {
  const { zone, at, onZone } = props;
  const { ownZone } = usePlan();
  return (
    <div className={styles.form}>
      <ZoneBox
        label={props.label}
        value={zone}
        at={at}
        onZone={onZone}
        description={props.description}
        autoFocus
      />
      <div className={styles.formFoot}>
        {zone !== ownZone && (
          <Button size="sm" onPress={() => onZone(ownZone)}>
            {t('plan.zone.useMine', { city: zoneCity(ownZone) })}
          </Button>
        )}
        {zone !== null && (
          <Button size="sm" variant="quiet" onPress={() => onZone(null)}>
            {props.none}
          </Button>
        )}
      </div>
    </div>
  );
}
