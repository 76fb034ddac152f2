// Files that are dropped or pasted on something of the agenda, wherever it is shown: `data-files-of` on an element names
// its item, '' is the meeting as a whole. Everywhere else slides, images and the like go to the meeting, and what may be
// a meeting itself is left to the import.

import { type ReactNode, useState } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { homeOf, useClosedItems } from '../../session/meeting/closed/use-closed.ts';
import { MeetingProvider, useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { useListen } from '../../stores/listen.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';
import styles from './attachments.module.css';
import { useAttach } from './use-attach.ts';

interface Goal {
  readonly item: ItemId | null;
  /** What is marked; `null` is the whole page. */
  readonly element: HTMLElement | null;
}

/** A file for a closed item goes to its session. */
export function DropFiles(): ReactNode {
  const open = useOpenMeeting();
  const homes = new Set([open, ...[...useClosedItems().keys()].flatMap((item) => homeOf(open, item) ?? [])]);
  return [...homes].map((home) => (
    <MeetingProvider key={home.id} open={home}>
      <DropInto around={open} />
    </MeetingProvider>
  ));
}

function DropInto({ around }: { readonly around: OpenMeeting }): ReactNode {
  const home = useOpenMeeting();
  const readOnly = useReadOnly();
  const { files: attachFiles } = useAttach();
  const { show } = useToasts();
  const attach = (files: readonly File[], item: ItemId | null): void => {
    if (homeOf(around, item)) void attachFiles(files, item);
    else show({ text: t('closed.noFiles'), tone: 'warn' });
  };
  const [over, setOver] = useState<Goal | null>(null);

  /** `shown` is meant where the event is about nothing else. */
  const goalOf = (event: Event, data: DataTransfer | null, shown: Element | null = null): Goal | null => {
    // i18n-ignore: a type of drag data
    if (readOnly || !data?.types.includes('Files')) return null;
    const at = event.target instanceof Element ? event.target.closest('[data-files-of]') : null;
    const element = at ?? shown;
    const item = ((element instanceof HTMLElement && element.dataset.filesOf) || null) as ItemId | null;
    if ((homeOf(around, item) ?? around) !== home) return null;
    if (element instanceof HTMLElement) return { item, element };
    return [...data.items].some(({ type }) => mayBeMeeting(type)) ? null : { item: null, element: null };
  };
  // On the document, before the import on the window hears of them.
  useListen(document, {
    dragover: (event) => {
      const goal = goalOf(event, event.dataTransfer);
      if (goal) event.preventDefault();
      setOver((old) => (old && goal && old.element === goal.element ? old : goal));
    },
    dragleave: (event) => event.relatedTarget === null && setOver(null),
    drop: (event) => {
      setOver(null);
      // An image that was dropped into a text is there now.
      const goal = event.defaultPrevented ? null : goalOf(event, event.dataTransfer);
      if (!goal) return;
      event.preventDefault();
      attach([...(event.dataTransfer?.files ?? [])], goal.item);
    },
    paste: (event) => {
      const { clipboardData: data } = event;
      const files = [...(data?.files ?? [])];
      // Word and sheets put an image of the words beside the words.
      const isText =
        data?.types.includes('text/plain') && files.every(({ type }) => type.startsWith('image/'));
      if (event.defaultPrevented || isText) return;
      // A dialog may be about a confidential item, whose file must not go to the meeting or to the item behind it.
      const dialog = document.activeElement?.closest('[role$=dialog]');
      const shown = (dialog ?? document).querySelector(
        dialog ? '[data-files-of]' : '[data-selected][data-files-of]',
      );
      const goal = dialog && !shown ? null : goalOf(event, data, shown);
      if (!goal) return;
      event.preventDefault();
      attach(files, goal.item);
    },
  });

  if (!over) return null;
  const item = over.item && findItem(home.meeting.getState().days, over.item)?.item;
  const place = over.element?.getBoundingClientRect();
  return (
    <div
      className={styles.drop}
      style={place && { left: place.left, top: place.top, width: place.width, height: place.height }}
    >
      <span>
        {item ? t('attachments.drop.item', { title: shownTitle(item) }) : t('attachments.drop.meeting')}
      </span>
    </div>
  );
}

/** Pages, meetings as JSON, and Quorum's own files, which have no type that a browser knows. */
function mayBeMeeting(type: string): boolean {
  return type === '' || type.startsWith('text/') || type === 'application/json';
}
