// The editor on screen: mounts the binding, keeps toolbar and details of action items beside it, and steps back to the
// plain view when the text holds what the editor would not keep.

import type { Editor } from '@tiptap/core';
import { use, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { MessageKey } from '../../shared/i18n/message.ts';
import { t } from '../../shared/i18n/translate.ts';
import { OverlayBoundary, PanelBoundary } from '../ui/error-boundaries.tsx';
import { whenComposed } from '../ui/hold-typing.ts';
import { useMayTakeFocus } from '../ui/late-focus.ts';
import { LazyDialog } from '../ui/lazy-dialog.tsx';
import { lazyCode } from '../ui/lazy-view.tsx';
import { ToastContext } from '../ui/overlays/toast.tsx';
import { FollowUpContext } from '../ui/text/follow-up.ts';
import { useTextImages } from '../ui/text/text-images.tsx';
import { VotingContext } from '../ui/text/voting.ts';
import { ActionDetails, type OpenDetails } from './action-details.tsx';
import { CommentsSlot } from './comments-slot.tsx';
import styles from './editor.module.css';
import { buildExtensions } from './extensions.ts';
import { crossing } from './keyboard/crossing.ts';
import { TypeAhead } from './keyboard/type-ahead.ts';
import { LinkCard } from './links/link-card.tsx';
import { useShownTickets } from './links/ticket-links.ts';
import { useVoteNotice } from './motions/use-vote-notice.ts';
import type { Obstacle } from './mount.ts';
import { mountEditor } from './mount.ts';
import { LineHandle } from './move/line-handle.tsx';
import { watchFollowedLines } from './nodes/followed-lines.ts';
import { oldNotes, type ReviewNoteEvent } from './nodes/old-notes.ts';
import { noteExtensions } from './note-extensions.ts';
import { registerEditor } from './open-minutes.ts';
import { createPeopleSource } from './people-source.ts';
import { plainExtensions } from './plain-extensions.ts';
import { hideClosedLines } from './review/closed-lines.ts';
import { Review } from './review/review.tsx';
import { StaticText } from './static-text.tsx';
import { TableButton } from './table/table-button.tsx';
import type { TextEditorProps } from './text-editor-props.ts';
import { Toolbar } from './toolbar.tsx';
import { ToolbarSlot } from './toolbar-slot.ts';

const MOTION_DETAILS = lazyCode(async () => (await import('./motions/motion-details.tsx')).MotionDetails);

const REASONS: Readonly<Record<Obstacle, MessageKey>> = {
  unknown: 'editor.readOnly.newer',
  removed: 'editor.readOnly.removed',
};

export function LiveEditor(props: TextEditorProps) {
  const { text, people, label, placeholder, isPlain, carets = null } = props;
  const frame = useRef<HTMLDivElement>(null);
  const images = useTextImages();
  const slot = use(ToolbarSlot);
  const place = useRef<HTMLDivElement>(null);
  const [source] = useState(() => createPeopleSource(people));
  const [editor, setEditor] = useState<Editor | null>(null);
  const [obstacle, setObstacle] = useState<Obstacle | null>(null);
  const [details, setDetails] = useState<OpenDetails | null>(null);
  const newId = useEffectEvent(() => props.newId());
  const openLink = useEffectEvent((url: string) => props.openLink(url));
  const addPerson = useEffectEvent((name: string) => props.addPerson(name));
  const here = useEffectEvent((typed: string) => props.here?.(typed) ?? []);
  const now = useEffectEvent(() => props.now());
  const findLater = useEffectEvent(async (action: string) => (await props.findLater?.(action)) ?? null);
  const suggests = useEffectEvent(() => props.suggests === true);
  const { floorOf } = use(VotingContext);
  const floor = useEffectEvent(() => floorOf(text));
  const toasts = use(ToastContext);
  const tellOfNotes = useEffectEvent((event: ReviewNoteEvent | 'followed') =>
    toasts?.show({ text: t(`editor.reviewNotes.${event}`), tone: 'warn', subject: 'meeting' }),
  );
  const followUp = use(FollowUpContext);
  const isNote = props.note !== undefined;
  const leaveNote = useEffectEvent((step: 1 | -1) => props.note?.onLeave(step) ?? false);
  const findNeighbour = useEffectEvent((step: 1 | -1) => props.findNeighbour?.(step));
  const register = useEffectEvent((ready: Editor): void => {
    if (props.minutesOf) ready.on('destroy', registerEditor(props.minutesOf, ready));
  });

  useEffect(() => source.set(people), [source, people]);
  useShownTickets(editor);
  useVoteNotice(editor);

  // Before the browser paints, so that a text that was being read keeps its height.
  useLayoutEffect(() => {
    if (obstacle !== null || !place.current) return;
    const openDetails = (pos: number, anchor: HTMLElement) => setDetails({ pos, anchor });
    const host = {
      newId,
      openLink,
      openDetails,
      findLater,
      people: source,
      addPerson,
      here,
      now,
      floor,
      suggests,
      placeholder,
      carets,
      images,
      followUp,
    };
    const mounted = mountEditor({
      text,
      element: place.current,
      extensions: isNote
        ? [...noteExtensions(host, leaveNote), TypeAhead]
        : (isPlain ? plainExtensions : buildExtensions)(host).concat(
            TypeAhead,
            crossing(findNeighbour),
            oldNotes(text, tellOfNotes),
            hideClosedLines(text),
            watchFollowedLines(followUp, () => tellOfNotes('followed')),
          ),
      attributes: { 'aria-label': label, ...FIELD },
      onObstacle: (found) => {
        setEditor(null);
        setObstacle(found);
      },
    });
    if (!mounted.ok) {
      setObstacle(mounted.obstacle);
      return;
    }
    setEditor(mounted.editor);
    register(mounted.editor);
    return () => {
      setEditor(null);
      setDetails(null);
      mounted.dispose();
    };
  }, [text, obstacle, source, label, placeholder, carets, images, followUp, isNote, isPlain]);

  useFirstFocus(editor, props);

  // A change may take the obstacle away; mounting asks again.
  useEffect(() => {
    if (obstacle === null) return;
    const retry = () => setObstacle(null);
    text.observeDeep(retry);
    return () => {
      text.unobserveDeep(retry);
      setObstacle(null);
    };
  }, [text, obstacle]);

  if (obstacle) {
    const { heading } = props;
    return (
      <StaticText text={text} people={people} label={label} heading={heading} reason={t(REASONS[obstacle])} />
    );
  }
  const isMotion = details?.anchor.parentElement?.dataset.kind === 'motion';
  const toolbar = props.toolbar && <Toolbar editor={editor} label={t('editor.toolbar.title', { label })} />;
  const isInSlot = props.toolbar === 'slot';
  return (
    <div ref={frame} className={styles.editor}>
      {isInSlot && slot && createPortal(toolbar, slot)}
      {!isInSlot && (props.heading || toolbar) && (
        <div className={styles.head}>
          {props.heading}
          {toolbar}
        </div>
      )}
      {editor && props.toolbar && <LineHandle editor={editor} frame={frame} newId={props.newId} />}
      <div ref={place} className={styles.place} />
      {editor && <TableButton editor={editor} frame={frame} />}
      {editor && frame.current && (
        <PanelBoundary>
          <Review editor={editor} text={text} frame={frame.current} />
        </PanelBoundary>
      )}
      {editor && (
        <PanelBoundary>
          <CommentsSlot text={text} label={label} frame={frame} />
        </PanelBoundary>
      )}
      {editor && (
        <PanelBoundary>
          <LinkCard editor={editor} frame={frame} openLink={props.openLink} readTitle={props.readTitle} />
        </PanelBoundary>
      )}
      {editor && details && isMotion && (
        <LazyDialog
          code={MOTION_DETAILS}
          props={{
            editor,
            open: details,
            people,
            newId: props.newId,
            floor: () => floorOf(text),
            onClose: () => setDetails(null),
          }}
          expectsTyping
        />
      )}
      {editor && details && !isMotion && (
        <OverlayBoundary onClose={() => setDetails(null)}>
          <ActionDetails
            editor={editor}
            open={details}
            people={people}
            nextMeeting={props.now().nextMeeting?.() ?? null}
            addPerson={props.addPerson}
            onClose={() => setDetails(null)}
          />
        </OverlayBoundary>
      )}
    </div>
  );
}

/**
 * Runs after painting, since a menu that led here keeps the page inert until then. It is a function of its own because a
 * closure over `editor` in the component would let each editor keep the one before it in memory.
 */
function useFirstFocus(editor: Editor | null, { autoFocus, onReady }: TextEditorProps): void {
  const mayTakeFocus = useMayTakeFocus();
  const tellReady = useEffectEvent(() => onReady?.());
  useEffect(() => {
    if (!editor || editor.isDestroyed) return;
    const takeFocus = (): void => {
      editor.view.focus();
      editor.chain().setTextSelection(editor.state.doc.content.size).scrollIntoView().run();
    };
    const cancelFocus = autoFocus && mayTakeFocus() ? whenComposed(takeFocus) : undefined;
    tellReady();
    return cancelFocus;
  }, [editor, autoFocus, mayTakeFocus]);
}

const FIELD = {
  'data-findable': '',
  role: 'textbox',
  'aria-multiline': 'true',
  spellcheck: 'true',
  autocapitalize: 'sentences',
  class: styles.field ?? '',
};
