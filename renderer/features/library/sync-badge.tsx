import { type RoomMemory, unsentIn } from '../../session/room/room-memory.ts';
import { Chip } from '../../ui/chip.tsx';

/** What is new and what is unsent in a shared meeting. Nothing when it is up to date. */
export function SyncBadge({ state }: { readonly state: RoomMemory }) {
  if (!state.room) return null;
  if (state.room.ended)
    return (
      <Chip tone="warn">{state.room.ended === 'removed' ? 'You were removed' : 'No longer shared'}</Chip>
    );
  return (
    <>
      {state.unseen && <Chip tone="accent">New changes</Chip>}
      {unsentIn(state) > 0 && <Chip tone="warn">Not synced</Chip>}
    </>
  );
}
