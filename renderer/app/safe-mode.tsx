import { useState } from 'react';
import { RestoreDialog } from '../features/settings/backups/restore-dialog.tsx';
import type { Backups } from '../session/backups.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from './failure.tsx';

/** Shown by the desktop app when its database does not open. `backups` restores into a new one. */
export function SafeMode(props: {
  readonly detail: string;
  readonly backups: Backups;
  readonly onRestored: () => void;
}) {
  const [isRestoring, setRestoring] = useState(false);
  return (
    <>
      <Failure
        title="Quorum cannot open its storage."
        text="Try again, or restore your backups into a new library. The old data stays on this computer."
        detail={props.detail}
        hideHome
        onRetry={() => location.reload()}
        actions={<Button onPress={() => setRestoring(true)}>Restore…</Button>}
      />
      {isRestoring && (
        <RestoreDialog
          backups={props.backups}
          onClose={(restored) => (restored ? props.onRestored() : setRestoring(false))}
        />
      )}
    </>
  );
}
