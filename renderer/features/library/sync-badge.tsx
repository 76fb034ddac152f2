import { t } from '../../../shared/i18n/translate.ts';
import { type RoomMemory, unsentIn } from '../../session/library/rooms/room-memory.ts';
import { Chip } from '../../ui/display/chip.tsx';

/** What is new and what is unsent in a shared meeting. Nothing when it is up to date. `isWaiting`: it has yet to join the link of its series. */
export function SyncBadge({
  state,
  isWaiting,
}: {
  readonly state: RoomMemory;
  readonly isWaiting?: boolean;
}) {
  if (!state.room) return isWaiting && <Chip tone="warn">{t('library.sync.notSynced')}</Chip>;
  const { ended, hasUnsendable } = state.room;
  return (
    <>
      {ended && (
        <Chip tone="warn">{ended === 'removed' ? t('library.sync.removed') : t('library.sync.ended')}</Chip>
      )}
      {!ended && state.unseen && <Chip tone="accent">{t('library.sync.newChanges')}</Chip>}
      {(hasUnsendable || unsentIn(state) > 0) && <Chip tone="warn">{t('library.sync.notSynced')}</Chip>}
    </>
  );
}
