// Acts that change with whom one works. They ask, because undo would not bring the others back.

import { type ReactNode, useState } from 'react';
import { shownName } from '../../../shared/i18n/display-names.ts';
import { useSync, useSyncStatus } from '../../session/meeting-context.tsx';
import type { Member } from '../../session/sync-types.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useToasts } from '../../ui/toast.tsx';
import { failureWords } from './access-words.ts';
import styles from './share-dialog.module.css';
import { changes } from './sync-words.ts';

function Question(props: {
  readonly title: string;
  readonly act: string;
  readonly run: () => Promise<void>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const run = async () => {
    setBusy(true);
    setProblem('');
    try {
      await props.run();
    } catch (error) {
      setBusy(false);
      setProblem(failureWords(error));
    }
  };
  return (
    <Dialog
      title={props.title}
      role="alertdialog"
      isOpen
      onOpenChange={(isOpen) => !isOpen && props.onClose()}
      size="sm"
      footer={
        <>
          <Button onPress={props.onClose}>Cancel</Button>
          <Button variant="primary" isDisabled={busy} onPress={() => void run()}>
            {props.act}
          </Button>
        </>
      }
    >
      <div className={styles.question}>
        {props.children}
        {problem && (
          <p className={styles.wrong} role="status">
            That did not work: {problem}
          </p>
        )}
      </div>
    </Dialog>
  );
}

export function ResetQuestion(props: {
  readonly remove: Member | null;
  readonly isSeries: boolean;
  readonly onClose: () => void;
}) {
  const { remove, onClose } = props;
  const sync = useSync();
  const { show } = useToasts();
  const name = remove && shownName(remove.name);
  const what = props.isSeries ? 'any meeting of this series' : 'this meeting';
  return (
    <Question
      title={name ? `Remove ${name}?` : 'Reset invite links?'}
      act={name ? 'Remove' : 'Reset links'}
      onClose={onClose}
      run={async () => {
        await sync.resetLinks(remove);
        show({ text: name ? `${name} was removed.` : 'Links reset.', tone: 'ok' });
        onClose();
      }}
    >
      {name && (
        <p>
          {name} is told, and keeps what they already have, but can no longer see or make changes in {what}.
        </p>
      )}
      <p>Existing links to {what} stop working. Anyone who hasn’t joined yet needs a new link.</p>
      <p>Everyone {name && 'else'} who has joined keeps their access, even if they are offline now.</p>
    </Question>
  );
}

export function StopQuestion({ onClose }: { readonly onClose: () => void }) {
  const sync = useSync();
  const { show } = useToasts();
  return (
    <Question
      title="Stop sharing this meeting?"
      act="Stop sharing"
      onClose={onClose}
      run={async () => {
        await sync.stopSharing();
        show({ text: 'Sharing stopped. The meeting was deleted from the sync server.' });
      }}
    >
      <p>The meeting and its attachments are deleted from the sync server, and its links stop working.</p>
      <p>
        Everyone keeps the copy on their computer. Changes and attachments that haven’t reached you yet won’t
        arrive.
      </p>
    </Question>
  );
}

export function LeaveQuestion({ onClose }: { readonly onClose: () => void }) {
  const sync = useSync();
  const { unsent } = useSyncStatus();
  const { show } = useToasts();
  return (
    <Question
      title="Leave the others?"
      act="Leave"
      onClose={onClose}
      run={async () => {
        await sync.leaveRoom();
        show({ text: 'Left. The meeting is only on this computer now.' });
      }}
    >
      <p>
        The meeting stays on this computer, with everything in it. It is no longer connected: changes of
        others do not come here, and yours do not go to them.
      </p>
      {unsent > 0 && <p className={styles.wrong}>{changes(unsent)} of yours nobody else has yet.</p>}
      <p>With the invite you can join again; copy it first if you may want to.</p>
    </Question>
  );
}
