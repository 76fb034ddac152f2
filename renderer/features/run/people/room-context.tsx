// The room of the running meeting: who was recorded in it, and whether attendance is being taken in this window.

import { type ReactNode, type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import { type Attendance, readAttendance } from '../../../../shared/domain/attendance/attendance.ts';
import { isMeetingOver } from '../../../../shared/domain/run/meeting-over.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting, useSync } from '../../../session/meeting/meeting-context.tsx';
import { createRequiredContext } from '../../../stores/required-context.ts';
import { bindKeys } from '../../../ui/keyboard/bind-keys.ts';
import { KEYS, toBinding } from '../../../ui/keyboard/shortcuts.ts';
import { useOffered } from '../../../ui/keyboard/view-commands.tsx';
import { useRun } from '../run-context.tsx';
import type { Columns } from '../use-columns.ts';
import { findSitting, type Sitting } from './sitting.ts';

export interface Room {
  readonly attendance: Attendance;
  /** This attendance includes whoever works the timer or writes minutes before anybody is ticked. It is shown, and not counted. */
  readonly withImplied: Attendance;
  /** The sitting that runs, is about to, or was the last. */
  readonly sitting: Sitting;
  /** The one whose attendance is being taken or mended. */
  readonly taking: Sitting | null;
  /** Takes attendance: of the sitting at a moment, or of the one that runs. */
  readonly take: (at: Instant | null) => void;
  readonly done: () => void;
  /** The button that stands where the list was; the focus goes there when it was pressed. */
  readonly button: RefObject<HTMLButtonElement | null>;
}

export const [RoomContext, useRoom] = createRequiredContext<Room>('RoomContext');

export function RoomProvider(props: { readonly columns: Columns; readonly children: ReactNode }) {
  const { side, toggle } = props.columns;
  const { days, state, zone, readOnly, shown } = useRun();
  const { now } = useSync().clock;
  const people = useMeeting((meeting) => meeting.people);
  const spans = useMeeting((meeting) => meeting.attendance);
  const [asked, setAsked] = useState<{ readonly at: Instant | null } | null>(null);
  const before = useRef<Element | null>(null);
  const button = useRef<HTMLButtonElement | null>(null);
  const drawer = useRef(false);

  const attendance = useMemo(
    () => readAttendance({ people, attendance: spans }, state.stays),
    [people, spans, state.stays],
  );
  const withImplied = useMemo(
    () => readAttendance({ people, attendance: spans }, state.stays, 'all'),
    [people, spans, state.stays],
  );
  const shownAt = shown ? state.done.get(shown.item.id)?.start : undefined;
  const course = useMemo(
    () => ({ days, isOver: isMeetingOver(days, state), shownAt }),
    [days, state, shownAt],
  );
  const room = useMemo<Room>(
    () => ({
      attendance,
      withImplied,
      sitting: findSitting(attendance, null, now(), zone, course),
      taking: asked && findSitting(attendance, asked.at, now(), zone, course),
      take: (at) => {
        if (readOnly) return;
        before.current ??= document.activeElement;
        drawer.current = !side;
        if (!side) toggle('side');
        setAsked({ at });
      },
      done: () => {
        setAsked(null);
        // A column that was opened for this goes with it.
        if (drawer.current && side) toggle('side');
        const back = before.current;
        before.current = null;
        // Back to the words that somebody was writing. A button that was pressed for this has to come back itself.
        if (back instanceof HTMLElement && back.isConnected) back.focus();
        else requestAnimationFrame(() => button.current?.focus());
      },
      button,
    }),
    [attendance, withImplied, course, asked, zone, now, side, toggle, readOnly],
  );

  const { take } = room;
  useOffered(
    useMemo(
      () =>
        readOnly
          ? []
          : [
              {
                id: 'attendance',
                label: t('people.takeAttendance'),
                keys: KEYS.attendance,
                run: () => take(null),
              },
            ],
      [readOnly, take],
    ),
  );
  useEffect(
    () =>
      bindKeys(
        {
          [toBinding(KEYS.attendance)]: (event) => {
            if (event.target instanceof Element && event.target.closest('[role$="dialog"]')) return;
            event.preventDefault();
            if (room.taking && side) room.done();
            else room.take(null);
          },
        },
        { capture: true },
      ),
    [room, side],
  );
  return <RoomContext value={room}>{props.children}</RoomContext>;
}
