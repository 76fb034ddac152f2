// What this computer says while a meeting runs. Both are off until somebody wants them.

import { useState } from 'react';
import { useStore } from 'zustand';
import { allowNotices } from '../../platform/system-notice.ts';
import { playTone } from '../../platform/tone.ts';
import { Switch } from '../../ui/switch.tsx';
import type { PreferencesStore } from './preferences.ts';
import { Group, Row } from './settings-rows.tsx';

const NOTICES_HINT =
  'When time runs out, your own item is near or a task of yours is due, while another window is in front. Your own item is always announced in Quorum too.';
const REFUSED =
  'This computer does not allow notifications from Quorum. Allow them in its settings, then switch this on.';

export function NoticesGroup({ preferences }: { readonly preferences: PreferencesStore }) {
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
    <Group id="notices" name="Timer and notifications">
      <Row label="Soft tone" hint="At wrap-up, at the last minute and when time is up, on this computer only">
        <Switch label="Soft tone" hideLabel checked={sound} onChange={switchSound} />
      </Row>
      <Row
        label="Notifications on this computer"
        hint={isRefused ? <span role="status">{REFUSED}</span> : NOTICES_HINT}
      >
        <Switch
          label="Notifications on this computer"
          hideLabel
          checked={notices}
          onChange={(on) => void switchNotices(on)}
        />
      </Row>
    </Group>
  );
}
