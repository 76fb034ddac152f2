import { type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import type { MeetingSummary } from '../../features/library/meeting-summary.ts';
import { unsentIn } from '../../session/library/rooms/room-memory.ts';
import { useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import { useListen } from '../../stores/listen.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { useDebouncedEffect } from '../../ui/use-debounced-effect.ts';

/** Milliseconds that a change may take to be sent before it is worth a word. */
const SLOW = 1_500;

/** The status of a meeting's top bar, such as "Offline · 2 changes not synced", for a page that changes several `documents`. */
export function UnsentStatus({ documents }: { readonly documents: readonly MeetingSummary[] }): ReactNode {
  const sharingOf = useSharingStates();
  const [isOffline, setOffline] = useState(navigator.onLine === false);
  useListen(window, { online: () => setOffline(false), offline: () => setOffline(true) });
  const shared = documents
    .flatMap(({ id, deletedAt }) => (deletedAt === null ? sharingOf(id) : []))
    .filter(({ room }) => room && !room.ended);
  const count = shared.reduce((sum, memory) => sum + unsentIn(memory), 0);
  const [isSlow, setSlow] = useState(false);
  useDebouncedEffect(count > 0 || null, SLOW, setSlow);
  if (isSlow && count === 0) setSlow(false);
  const words = [
    isOffline && shared.length > 0 && t('share.status.offline'),
    count > 0 && (isOffline || isSlow) && t('share.unsent', { count }),
  ].filter(Boolean);
  return (
    <span aria-live="polite" data-unsent-status>
      {words.length > 0 && <Chip tone={count > 0 ? 'warn' : 'neutral'}>{words.join(' · ')}</Chip>}
    </span>
  );
}
