import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { REGION_OPTIONS, type Region, regionOf } from '../../../shared/domain/calendar/region.ts';
import { Select } from '../../ui/select.tsx';
import { LanguageRow } from './language-row.tsx';
import type { PreferencesStore } from './preferences.ts';
import { Group, Row } from './settings-rows.tsx';
import styles from './settings-view.module.css';

const SETTINGS: readonly (readonly [keyof Region, string])[] = [
  ['clock', 'Time format'],
  ['dateOrder', 'Date order'],
  ['firstWeekday', 'First day of the week'],
  ['paper', 'Paper size'],
];

const LABELS: Readonly<Record<Region[keyof Region], string>> = {
  12: '12-hour',
  24: '24-hour',
  'month-first': 'Month first',
  'day-first': 'Day first',
  saturday: 'Saturday',
  sunday: 'Sunday',
  monday: 'Monday',
  A4: 'A4',
  Letter: 'Letter',
};

export function RegionGroup({ preferences }: { readonly preferences: PreferencesStore }): ReactNode {
  const chosen = useStore(preferences);
  const usual = regionOf(navigator.language);
  return (
    <Group id="region" name="Region">
      <LanguageRow preferences={preferences} />
      {SETTINGS.map(([key, label]) => (
        <Row key={key} label={label}>
          <Select<string>
            label={label}
            hideLabel
            className={styles.field}
            items={[
              { id: 'auto', label: `Automatic (${LABELS[usual[key]]})` },
              ...REGION_OPTIONS[key].map((id) => ({ id, label: LABELS[id] })),
            ]}
            value={chosen[key] ?? 'auto'}
            onChange={(id) => preferences.setState({ [key]: id === 'auto' ? null : id })}
          />
        </Row>
      ))}
    </Group>
  );
}
