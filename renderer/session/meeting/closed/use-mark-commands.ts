// What an item's menu and the palette offer about who may read it.

import { useCallback } from 'react';
import { createStore } from 'zustand/vanilla';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { useDisclose } from '../agenda/disclosure.ts';
import { useOpenMeeting } from '../meeting-context.tsx';
import { type Closed, ownSessions } from './use-closed.ts';

export interface ReadersAsk {
  /** `choose` is for an item that is not closed, and the other two for one that is. */
  readonly kind: 'choose' | 'change' | 'reopen';
  readonly item: ItemId;
}

/** The dialog about an item's readers that is open, in any view. */
export const readersDialog = createStore<ReadersAsk | null>(() => null);

export const askReaders = (ask: ReadersAsk | null): void => readersDialog.setState(ask, true);

export interface MarkCommand {
  readonly id: 'mark' | 'unmark' | ReadersAsk['kind'];
  readonly run: () => void;
}

export function useMarkCommands(): (
  item: Pick<AgendaItem, 'id' | 'confidential'>,
  closed: Closed | undefined,
) => readonly MarkCommand[] {
  const { doc, sync } = useOpenMeeting();
  const disclose = useDisclose();
  return useCallback(
    ({ id: item, confidential }, closed) => {
      const ask = (kind: ReadersAsk['kind']): MarkCommand => ({
        id: kind,
        run: () => askReaders({ kind, item }),
      });
      const setMark = (to: boolean): void => void editItem(doc, item, { confidential: to });
      const mark = (): void => {
        const { room } = sync.room.getState();
        if (room && !room.ended) ask('choose').run();
        else setMark(true);
      };
      if (closed) return ownSessions(closed).length > 0 ? [ask('change'), ask('reopen')] : [];
      if (!confidential) return [{ id: 'mark', run: mark }];
      return [{ id: 'unmark', run: () => disclose(() => setMark(false)) }, ask('choose')];
    },
    [doc, sync, disclose],
  );
}
