import { WifiOff } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { useSync } from '../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../session/meeting/use-time-format.ts';
import { Strip } from '../../ui/display/strip.tsx';

/** Says how old the lists are while nobody can be reached, so that an empty one is not taken for the meeting's result. */
export function LastSynced(): ReactNode {
  const times = useTimeFormat();
  const at = useStore(useSync().status, ({ state, unreachable, lastConfirmedAt }) =>
    state === 'offline' || (state === 'looking' && unreachable !== null) ? lastConfirmedAt : null,
  );
  return (
    at !== null && <Strip icon={<WifiOff />}>{t('actions.lastSynced', { time: times.moment(at) })}</Strip>
  );
}
