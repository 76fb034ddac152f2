import { useEffect, useState } from 'react';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { useServices } from '../services.tsx';
import type { Member } from '../sync-types.ts';
import { membersIn, seriesMembersKey } from './series-members.ts';

/** The devices that have joined by a series link, as far as this one has heard. */
export function useSeriesMembers(series: RoomAccess | undefined): readonly Member[] {
  const { settings } = useServices().library;
  const key = series && seriesMembersKey(series);
  const [kept, setKept] = useState<unknown>();
  useEffect(() => (key ? settings.watch(key, setKept) : undefined), [settings, key]);
  return key ? membersIn(kept) : [];
}
