import { useEffect, useState } from 'react';
import { readSetting, type SettingKey, type SettingValue } from '../../../shared/settings/settings.ts';
import { useServices } from '../services.tsx';

/** The live value of a setting. It is the default until the first answer arrives and `isKnown` turns true. */
export function useSetting<K extends SettingKey>(
  key: K,
): readonly [value: SettingValue<K>, isKnown: boolean] {
  const { settings } = useServices().library;
  const [answer, setAnswer] = useState<{ readonly key: K; readonly value: SettingValue<K> }>();
  useEffect(() => settings.watch(key, (value) => setAnswer({ key, value })), [settings, key]);
  return answer?.key === key ? [answer.value, true] : [readSetting(key), false];
}
