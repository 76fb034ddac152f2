// Stands above a closed item's minutes: who reads them, and whether they have them.

import { Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { orThrow } from '../../../session/meeting/closed/or-throw.ts';
import { type Closed, ownSessions, useIsHomeApproved } from '../../../session/meeting/closed/use-closed.ts';
import { askReaders } from '../../../session/meeting/closed/use-mark-commands.ts';
import {
  isApproved,
  MeetingProvider,
  useLocked,
  useMeeting,
  useOpenMeeting,
  useReadOnly,
} from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { chipWords } from '../status/sync-words.ts';
import { useSyncFacts } from '../status/use-sync-facts.ts';
import styles from './closed.module.css';
import { readerList } from './reader-words.ts';

export function ReadersLine({ closed }: { readonly closed: Closed }): ReactNode {
  const { item, sessions, hasOpenWords } = closed;
  const { closed: commands, amending } = useOpenMeeting();
  const isAmending = useStore(amending);
  // Approved open minutes have a notice, whose Amend unlocks both.
  const [isHomeApproved, hasNotice] = [useIsHomeApproved(item), useMeeting(isApproved)];
  const [readOnly, isLocked] = [useReadOnly(), useLocked()];
  const { show } = useToasts();
  const [own] = ownSessions(closed);
  const write = (): void =>
    void orThrow(commands.start(item)).catch((error: unknown) =>
      show({ text: errorText(error), tone: 'warn' }),
    );
  return (
    <div className={styles.line}>
      <Lock size={14} aria-hidden />
      <div>
        {sessions.map(({ id, readers }, index) => (
          <p key={id}>
            {t(index === 0 ? 'closed.line.readers' : 'closed.line.apart', { names: readerList(readers) })}
          </p>
        ))}
        {sessions.length === 0 && <p>{t('closed.session')}</p>}
        {isHomeApproved && <p>{t('closed.line.approved')}</p>}
        {hasOpenWords && <p className={styles.exposed}>{t('closed.line.openWords')}</p>}
        {own && !own.isPreview && (
          <MeetingProvider open={own.open}>
            <SyncState />
          </MeetingProvider>
        )}
      </div>
      {own?.isPreview && !isLocked && (
        <Button size="sm" onPress={write}>
          {t('closed.line.edit')}
        </Button>
      )}
      {isHomeApproved && !hasNotice && !readOnly && (
        <Button size="sm" onPress={() => amending.setState(!isAmending, true)}>
          {t(isAmending ? 'publish.approval.lock' : 'publish.approval.amend')}
        </Button>
      )}
      {own && !readOnly && (
        <Button size="sm" variant="quiet" onPress={() => askReaders({ kind: 'change', item })}>
          {t('closed.command.change')}
        </Button>
      )}
    </div>
  );
}

/** The session has its own room, so the top bar's status says nothing about it. */
function SyncState(): ReactNode {
  const facts = useSyncFacts();
  const { main, rest } = chipWords(facts.status, facts);
  return <p data-closed-sync>{[main, rest].filter(Boolean).join(' · ')}</p>;
}
