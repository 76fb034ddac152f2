// What this computer says while a meeting runs. Both are off until somebody wants them.

import { useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { allowNotices } from '../../platform/system-notice.ts';
import { playTone } from '../../platform/tone.ts';
import { Switch } from '../../ui/controls/switch.tsx';
import { IS_MAC } from '../../ui/keyboard/shortcuts.ts';
import type { PreferencesStore } from './preferences.ts';
import { Group, Row } from './settings-rows.tsx';

interface Props {
  readonly preferences: PreferencesStore;
  readonly isDesktop: boolean;
}

export function NoticesGroup({ preferences, isDesktop }: Props) {
  const needsSigning = isDesktop && IS_MAC;
  const sound = useStore(preferences, (chosen) => chosen.sound);
  const notices = useStore(preferences, (chosen) => chosen.notices);
  const [isRefused, setRefused] = useState(false);
  const switchNotices = async (on: boolean) => {
    // Asked from the press, and only now: nobody is asked who does not want any.
    const isAllowed = !on || (await allowNotices());
    setRefused(!isAllowed);
    preferences.setState({ notices: on && isAllowed });
  };
  const switchSound = (on: boolean) => {
    preferences.setState({ sound: on });
    // So that one knows what is to come.
    if (on) playTone().catch(console.warn);
  };
  return (
    <Group id="notices" name={t('settings.timer')}>
      <Row label={t('settings.sound')} hint={t('settings.sound.hint')}>
        <Switch label={t('settings.sound')} hideLabel checked={sound} onChange={switchSound} />
      </Row>
      <Row
        label={t('settings.notifications')}
        hint={
          isRefused ? (
            <span role="status">{t('settings.notifications.blocked')}</span>
          ) : (
            `${t('settings.notifications.hint')}${needsSigning ? ` ${t('settings.notifications.signed')}` : ''}`
          )
        }
      >
        <Switch
          label={t('settings.notifications')}
          hideLabel
          checked={notices}
          onChange={(on) => void switchNotices(on)}
        />
      </Row>
    </Group>
  );
}
