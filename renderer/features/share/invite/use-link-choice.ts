import { useState } from 'react';
import { roleOf } from '../../../../shared/invite/invite.ts';
import type { LinkChoice, Room } from '../../../session/sync-types.ts';
import type { SeriesChoice } from './use-series-choice.ts';

export interface ChosenLink {
  readonly role: LinkChoice['role'];
  /** In a series, `null` until the user has chosen a link. */
  readonly scope: LinkChoice['scope'] | null;
  choose(change: Partial<LinkChoice>): void;
}

/** What the link in the Share dialog allows. While the dialog is open, only the user widens it. */
export function useLinkChoice(room: Room | null, series: SeriesChoice): ChosenLink {
  const [chosen, setChosen] = useState<Partial<LinkChoice>>({});
  const choose: ChosenLink['choose'] = (change) => setChosen((before) => ({ ...before, ...change }));
  const isViewer = room !== null && roleOf(room.invite) === 'view';
  if (isViewer && chosen.role !== 'view') choose({ role: 'view' });
  const only = series.scopes[0] === 'meeting' ? 'meeting' : null;
  if (room && series.isKnown && only && !chosen.scope) choose({ scope: only });
  return { role: chosen.role ?? 'edit', scope: chosen.scope ?? only, choose };
}
