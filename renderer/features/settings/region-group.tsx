import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { REGION_OPTIONS, type Region, regionOf } from '../../../shared/domain/calendar/region.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { systemLocale } from '../../platform/system-locale.ts';
import { Select } from '../../ui/controls/select.tsx';
import { LanguageRow } from './language-row.tsx';
import type { PreferencesStore } from './preferences.ts';
import { Group, Row } from './settings-rows.tsx';
import styles from './settings-view.module.css';

const SETTINGS: readonly (readonly [keyof Region, MessageKey])[] = [
  ['clock', 'settings.region.clock'],
  ['dateOrder', 'settings.region.dateOrder'],
  ['firstWeekday', 'settings.region.firstWeekday'],
  ['paper', 'settings.region.paper'],
];

export function RegionGroup({ preferences }: { readonly preferences: PreferencesStore }): ReactNode {
  const chosen = useStore(preferences);
  const usual = regionOf(systemLocale());
  return (
    <Group id="region" name={t('settings.region')}>
      <LanguageRow preferences={preferences} />
      {SETTINGS.map(([key, label]) => (
        <Row key={key} label={t(label)}>
          <Select<string>
            label={t(label)}
            hideLabel
            className={styles.field}
            items={[
              {
                id: 'auto',
                label: t('settings.region.automatic', { value: t(`settings.region.option.${usual[key]}`) }),
              },
              ...REGION_OPTIONS[key].map((id) => ({ id, label: t(`settings.region.option.${id}`) })),
            ]}
            value={chosen[key] ?? 'auto'}
            onChange={(id) => preferences.setState({ [key]: id === 'auto' ? null : id })}
          />
        </Row>
      ))}
    </Group>
  );
}
