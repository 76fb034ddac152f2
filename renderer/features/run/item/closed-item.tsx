// Decides where an item's words are read and written: in the open meeting, in its closed session, or nowhere on this device.

import { type ReactNode, useCallback, useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { NextItemContext } from '../../../editor/next-item-context.ts';
import { notesFields, requestCaret } from '../../../editor/open-minutes.ts';
import { StaticText } from '../../../editor/static-text.tsx';
import { useClosedParts } from '../../../session/meeting/closed/closed-scope.tsx';
import {
  type Closed,
  ownSessions,
  useClosedItem,
  useHasWritableHome,
  useIsHomeApproved,
  useReadableItem,
} from '../../../session/meeting/closed/use-closed.ts';
import { MeetingProvider, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { RunContext, useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import styles from './item-page.module.css';
import { LateWords } from './late-words.tsx';
import { WithMovedLines } from './moved-lines.tsx';
import { OwnNotesField } from './own-notes-field.tsx';
import { TakenLines } from './taken-lines.tsx';

export interface ItemAccess {
  /** The item, with the title that this user may read. */
  readonly item: AgendaItem;
  /** For a closed item, the line that says who reads it. */
  readonly readers: ReactNode;
  /** False where the words are in a session that this device does not have. Nothing may take words then. */
  readonly hasWords: boolean;
}

export function WithItemAccess(props: {
  readonly item: AgendaItem;
  readonly children: (access: ItemAccess) => ReactNode;
}): ReactNode {
  const { id } = props.item;
  const closed = useClosedItem(id);
  return (
    <>
      {closed ? (
        <InClosedItem {...props} closed={closed} />
      ) : (
        props.children({ item: props.item, readers: null, hasWords: true })
      )}
      <LateWords item={id} />
      <OwnNotesField key={id} item={id} />
    </>
  );
}

function InClosedItem(props: Parameters<typeof WithItemAccess>[0] & { readonly closed: Closed }): ReactNode {
  const { closed } = props;
  const { Scope, Readers, EarlierTasks } = useClosedParts();
  const open = useOpenMeeting();
  const item = useReadableItem(props.item);
  const [session, ...others] = ownSessions(closed);
  const run = useRun();
  const [isApproved, isAmending] = [useIsHomeApproved(item.id), useStore(open.amending)];
  const readOnly = !useHasWritableHome(item.id) || run.readOnly || (isApproved && !isAmending);
  const inside = useMemo(() => ({ ...run, readOnly }), [run, readOnly]);
  const { show } = useToasts();
  const refuseSplit = useCallback(() => void show({ text: t('closed.noSplit') }), [show]);
  const isShown = run.shown?.item.id === item.id;
  // Closing the item, or removing a reader, replaces the editor under a typist's caret.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each session has its own editor
  useEffect(() => {
    if (isShown && document.activeElement === document.body) requestCaret('reading-key');
  }, [isShown, session?.id]);
  const readers = (
    <MeetingProvider open={open}>
      <Readers closed={closed} />
      {session && closed.isStanding && <EarlierTasks item={item.id} />}
      {closed.status !== 'member' && <NoWords item={item.id} isComing={closed.status === 'loading'} />}
      {closed.status === 'outsider' && <TakenLines item={item.id} />}
      {others.map((other) => (
        <Scope key={other.id} session={other}>
          <OtherSession item={item.id} />
        </Scope>
      ))}
    </MeetingProvider>
  );
  if (!session) return props.children({ item, readers, hasWords: false });
  return (
    <Scope session={session}>
      <RunContext value={inside}>
        {/* Lines cannot move between documents. */}
        <NextItemContext value={refuseSplit}>
          <WithMovedLines open={open} session={session.id}>
            {props.children({ item, readers, hasWords: true })}
          </WithMovedLines>
        </NextItemContext>
      </RunContext>
    </Scope>
  );
}

/**
 * Stands in for minutes that this device lacks. It takes the focus from the previous item's editor, where notes
 * on the session would be typed for everybody to read.
 */
function NoWords({ item, isComing }: { readonly item: ItemId; readonly isComing: boolean }): ReactNode {
  const isShown = useRun().shown?.item.id === item;
  const note = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (isShown && document.activeElement?.closest('[data-minutes-of]'))
      (notesFields.get(item) ?? note.current)?.focus();
  }, [isShown, item]);
  return (
    <p ref={note} tabIndex={-1} role="status" className={styles.noWords}>
      {t(isComing ? 'closed.cover.loading' : 'closed.cover.outsider')}
    </p>
  );
}

/** What was written in a second session of the item, which somebody closed at the same time. */
function OtherSession({ item }: { readonly item: ItemId }): ReactNode {
  const { doc } = useOpenMeeting();
  const people = usePeople();
  return (
    <div className={styles.prep}>
      <h2 className={styles.heading}>{t('closed.otherSession')}</h2>
      {(['prep', 'minutes'] as const).map((field) => {
        const text = itemText(doc, item, field);
        return (
          text && <StaticText key={field} text={text} people={people} label={t('closed.otherSession')} />
        );
      })}
    </div>
  );
}
