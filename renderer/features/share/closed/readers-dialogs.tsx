// The dialogs about who reads an item: choosing that, changing a closed session's readers, and opening it to everybody.

import { type ReactNode, useState } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { markedIn } from '../../../session/closed/answers.ts';
import type { Candidate } from '../../../session/closed/closed-types.ts';
import { keepApproved } from '../../../session/meeting/closed/keep-approved.ts';
import { orThrow } from '../../../session/meeting/closed/or-throw.ts';
import { ownSessions, useClosedItem } from '../../../session/meeting/closed/use-closed.ts';
import type { ReadersAsk } from '../../../session/meeting/closed/use-mark-commands.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { ConfirmDialog } from '../../../ui/overlays/confirm-dialog.tsx';
import { mayLeave, ReaderTicks, type Ticks } from './reader-ticks.tsx';
import { readerList } from './reader-words.ts';
import { ReadersQuestion } from './readers-question.tsx';
import { useLoaded } from './use-loaded.ts';
import { useTypeAhead } from './use-type-ahead.ts';
import { WaitingDialog } from './waiting-dialog.tsx';

interface DialogProps {
  readonly item: ItemId;
  readonly onClose: () => void;
}

export function ReadersDialogs(props: { readonly ask: ReadersAsk; readonly onClose: () => void }): ReactNode {
  const Shown = { choose: ChooseReaders, change: ChangeReaders, reopen: ReopenQuestion }[props.ask.kind];
  return <Shown item={props.ask.item} onClose={props.onClose} />;
}

function ChooseReaders({ item, onClose }: DialogProps): ReactNode {
  const { closed, meeting } = useOpenMeeting();
  const marked = useLoaded(() => markedIn(closed, meeting.getState(), [item]), onClose);
  const typeAhead = useTypeAhead();
  const found = findItem(meeting.getState().days, item)?.item;
  if (!marked)
    return (
      <WaitingDialog
        title={t('closed.ask.title', { title: found ? shownTitle(found) : '' })}
        onClose={onClose}
      />
    );
  return (
    <ReadersQuestion
      question={{ marked, followers: [] }}
      onAnswer={typeAhead}
      onDone={onClose}
      onClose={onClose}
    />
  );
}

function ChangeReaders({ item, onClose }: DialogProps): ReactNode {
  const open = useOpenMeeting();
  const { closed } = open;
  const current = useClosedItem(item);
  const [session] = ownSessions(current);
  const [before] = useState(() => (session ? [...session.readers, ...session.awaited] : []));
  const [first] = useState<Ticks>(() => ({ ticked: before.map(({ id }) => id), left: session?.left ?? [] }));
  const [ticks, setTicks] = useState(first);
  const { ticked, left } = ticks;
  const members = useLoaded(() => closed.candidates(), onClose);
  const typeAhead = useTypeAhead();
  if (!members) return <WaitingDialog title={t('closed.change.title')} onClose={onClose} />;
  const isIn = (list: readonly Candidate[], { id }: Candidate): boolean =>
    list.some((each) => each.id === id);
  const candidates = [...members, ...before.filter((reader) => !isIn(members, reader))];
  const added = candidates.filter((each) => ticked.includes(each.id) && !isIn(before, each));
  const removed = before.filter(({ id }) => !ticked.includes(id));
  const hasMoved = (each: Candidate): boolean =>
    mayLeave(each) && !ticked.includes(each.id) && left.includes(each.id) !== first.left.includes(each.id);
  const outsiders = [...removed, ...members.filter((each) => hasMoved(each) && !isIn(removed, each))];
  const idsOf = (list: readonly Candidate[]): readonly string[] => list.map(({ id }) => id);
  const save = async (): Promise<void> => {
    if (!session) return;
    // A former reader may bring words that had not arrived.
    if (added.length > 0) keepApproved(open, session);
    // A removal moves the session to a new room, under a new id.
    if (added.length > 0)
      await orThrow(closed.add(session.id, idsOf(added), current?.isStanding ? 'series' : 'meeting'));
    if (outsiders.length > 0) await orThrow(closed.remove(session.id, idsOf(outsiders), left));
  };
  return (
    <ConfirmDialog
      title={t('closed.change.title')}
      act={t('common.save')}
      isDisabled={!session || added.length + outsiders.length === 0}
      run={() => typeAhead(save()).then(onClose)}
      onClose={onClose}
    >
      <ReaderTicks candidates={candidates} ticks={ticks} onChange={setTicks} />
      <p role="status">
        {added.length > 0 && t('closed.change.added', { names: readerList(added), count: added.length })}{' '}
        {removed.length > 0 &&
          t('closed.change.removed', { names: readerList(removed), count: removed.length })}{' '}
        {current?.isStanding && t('closed.change.standing')}
      </p>
    </ConfirmDialog>
  );
}

function ReopenQuestion({ item, onClose }: DialogProps): ReactNode {
  const { closed } = useOpenMeeting();
  const members = useLoaded(() => closed.candidates(), onClose);
  const typeAhead = useTypeAhead();
  if (!members) return <WaitingDialog title={t('closed.reopen.title')} onClose={onClose} />;
  return (
    <ConfirmDialog
      title={t('closed.reopen.title')}
      act={t('closed.reopen.confirm')}
      isDestructive
      run={() => typeAhead(orThrow(closed.reopen(item))).then(onClose)}
      onClose={onClose}
    >
      <p>{t('closed.reopen.who', { names: readerList(members.filter(({ role, isMe }) => role || isMe)) })}</p>
      <p>{t('closed.reopen.effect')}</p>
    </ConfirmDialog>
  );
}
