// Decides where an item's words are read and written: in the open meeting, in its closed session, or nowhere on this device.

import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { NextItemContext } from '../../../editor/next-item-context.ts';
import { run as minutesRun, registerEditor, requestCaret } from '../../../editor/open-minutes.ts';
import { StaticText } from '../../../editor/static-text.tsx';
import { useClosedParts } from '../../../session/meeting/closed/closed-scope.tsx';
import {
  type Closed,
  ownSessions,
  useClosedItem,
  useReadableItem,
} from '../../../session/meeting/closed/use-closed.ts';
import { MeetingProvider, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { RunContext, useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import styles from './item-page.module.css';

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
  const closed = useClosedItem(props.item.id);
  if (closed) return <InClosedItem {...props} closed={closed} />;
  return props.children({ item: props.item, readers: null, hasWords: true });
}

function InClosedItem(props: Parameters<typeof WithItemAccess>[0] & { readonly closed: Closed }): ReactNode {
  const { closed } = props;
  const { Scope, Readers } = useClosedParts();
  const open = useOpenMeeting();
  const item = useReadableItem(props.item);
  const [session, ...others] = ownSessions(closed);
  const run = useRun();
  const readOnly = run.readOnly || !session || session.isPreview;
  const inside = useMemo(() => ({ ...run, readOnly }), [run, readOnly]);
  const isComing = closed.status === 'loading' || (session?.isPreview === true && run.state.item === item.id);
  const isShown = run.shown?.item.id === item.id;
  // Closing the item, or removing a reader, replaces the editor under a typist's caret.
  // biome-ignore lint/correctness/useExhaustiveDependencies: each session has its own editor
  useEffect(() => {
    if (isShown && document.activeElement === document.body) requestCaret('reading-key');
  }, [isShown, session?.id]);
  const readers = (
    <MeetingProvider open={open}>
      <Readers closed={closed} />
      {closed.status !== 'member' && <NoWords item={item.id} isComing={isComing} />}
      {isComing && !run.readOnly && <HeldKeys item={item.id} />}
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
        <NextItemContext value={null}>{props.children({ item, readers, hasWords: true })}</NextItemContext>
      </RunContext>
    </Scope>
  );
}

/** Keys wait for the session's editor, as they do while an editor's code loads. */
function HeldKeys({ item }: { readonly item: ItemId }): null {
  useLayoutEffect(() => {
    const unregister = registerEditor(item, null);
    return () => {
      unregister();
      // The wait ends if no editor takes its place.
      minutesRun.current?.retry();
    };
  }, [item]);
  return null;
}

/** In All notes, it takes the caret out of the item before, where what is said in the session would be typed for everybody. */
function NoWords({ item, isComing }: { readonly item: ItemId; readonly isComing: boolean }): ReactNode {
  const isShown = useRun().shown?.item.id === item;
  const note = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (isShown && document.activeElement?.closest('[data-minutes-of]')) note.current?.focus();
  }, [isShown]);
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
