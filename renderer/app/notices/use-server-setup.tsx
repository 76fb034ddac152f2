import type { ReactNode } from 'react';
import type { PreferencesStore } from '../../features/settings/preferences.ts';
import { pageWantsToken } from '../../platform/relay-places.ts';
import type { MeetingSummary } from '../../session/series/series-list.ts';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { isOpenedByInvite } from '../routes/opened-by-invite.ts';

const SETUP = lazyCode(async () => (await import('./server-setup.tsx')).ServerSetup);

/** Nothing is loaded or asked on a server without a token, or of somebody who came by an invite. */
export function useServerSetup(preferences: PreferencesStore, all: readonly MeetingSummary[]): ReactNode {
  if (isOpenedByInvite || !pageWantsToken()) return null;
  return <LazyView code={SETUP} props={{ preferences, all }} waiting={null} />;
}
