import { useCallback, useMemo, useState } from 'react';
import { knownZones, searchZones } from '../../../shared/domain/calendar/zone-search.ts';
import type { Instant, TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { ComboBox, type ComboBoxProps } from './combo-box.tsx';
import type { Choice } from './select.tsx';

const NONE = 'none';
type ZoneOrNone = TimeZone | typeof NONE;

interface ZoneBoxProps
  extends Pick<ComboBoxProps<ZoneOrNone>, 'label' | 'hideLabel' | 'description' | 'autoFocus' | 'className'> {
  readonly value: TimeZone | null;
  /** The offsets and letters that are shown are those of this time; a later one is not followed. */
  readonly at: Instant;
  /** The first choice where there may be no zone: what it means to have none. */
  readonly none?: string;
  readonly onZone: (zone: TimeZone | null) => void;
}

/** All time zones, found by city, country, letters or offset. */
export function ZoneBox({ value, none, onZone, ...props }: ZoneBoxProps) {
  const [at] = useState(props.at);
  const zones = useMemo(() => knownZones(at, value), [at, value]);
  const search = useCallback(
    (typed: string): readonly Choice<ZoneOrNone>[] => {
      const found = searchZones(zones, typed);
      const isNone = none?.toLowerCase().startsWith(typed.toLowerCase());
      return none && isNone ? [{ id: NONE, label: none }, ...found] : found;
    },
    [zones, none],
  );
  const items = useMemo(() => search(''), [search]);
  return (
    <ComboBox
      {...props}
      items={items}
      search={search}
      value={value ?? (none ? NONE : null)}
      onChange={(id) => id && onZone(id === NONE ? null : id)}
      placeholder={t('common.zoneHint')}
    />
  );
}
