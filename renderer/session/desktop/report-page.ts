// Tells the shell what its menu and tray show.

import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import type { Reader } from '../../../shared/domain/calendar/time-format.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { MAX_LABEL_LENGTH, MAX_RECENT, type PageState } from '../../../shared/ipc/shell.ts';
import { mapPublic } from '../../../shared/publish/gate/public.ts';
import { publicSummaries } from '../../../shared/publish/gate/titles.ts';
import type { RoomMemory } from '../../../shared/settings/sharing.ts';
import type { Shell } from '../../platform/host.ts';
import type { Library } from '../../storage/library.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import { listedDay } from '../library/meeting-times.ts';
import { enabledCommands } from './menu-commands.ts';

/** A timer that nobody stopped must not hold back updates for ever. */
const ABANDONED_AFTER_MS = 4 * 60 * 60_000;
const REFRESH_MS = 60_000;

function shorten(text: string): string {
  // Half the limit, because a character may take two code units.
  const start = [...text].slice(0, MAX_LABEL_LENGTH / 2 - 1).join('');
  return start === text ? text : `${start}…`;
}

export function isRunning({ live, updatedAt }: MeetingSummary, now: number): boolean {
  return live !== null && now < updatedAt + (live.planned ?? 0) + ABANDONED_AFTER_MS;
}

/** With its date, because the meetings of a series share a title. */
export function meetingLabel(meeting: MeetingSummary, reader: Reader): string {
  const { title, firstDay } = meeting;
  const name = shorten(title) || t('common.untitledMeeting');
  return (firstDay ? `${name} · ${listedDay(meeting, firstDay, reader).date('medium')}` : name).slice(
    0,
    MAX_LABEL_LENGTH,
  );
}

function runningItem(meetings: readonly MeetingSummary[], now: number): PageState['running'] {
  const { id, live } = meetings.find((meeting) => isRunning(meeting, now)) ?? {};
  if (!live) return null;
  return {
    title: shorten(shownTitle({ title: live.item, kind: live.kind })),
    route: `/m/${id}/run/${live.itemId}`,
    paused: live.run.phase === 'paused',
  };
}

export function reportPage(shell: Shell, library: Library, now: () => number, reader: Reader): Dispose {
  let meetings: readonly MeetingSummary[] | null = null;
  let rooms: ReadonlyMap<string, RoomMemory> = new Map();
  let sent = '';

  function report(): void {
    if (!meetings) return;
    const hasShared = meetings.some(({ id }) => rooms.get(id)?.room);
    const listed = meetings.filter((meeting, index) => index < MAX_RECENT || meeting.live);
    const state = mapPublic(
      publicSummaries(listed, t('common.confidentialItem')),
      (open): PageState => ({
        commands: enabledCommands.getState().toSorted(),
        running: runningItem(open, now()),
        recent: open
          .slice(0, MAX_RECENT)
          .map((meeting) => ({ title: meetingLabel(meeting, reader), route: `/m/${meeting.id}` })),
        hasShared,
      }),
    );
    const json = JSON.stringify(state);
    if (json !== sent) shell.report(state).catch(console.error);
    sent = json;
  }

  const off = createDisposer();
  const timer = setInterval(report, REFRESH_MS);
  off.add(() => {
    clearInterval(timer);
    meetings = null;
  });
  // One render removes commands and adds others.
  off.add(enabledCommands.subscribe(() => queueMicrotask(report)));
  off.add(
    library.settings.watchAll('room:', (all) => {
      rooms = all;
      report();
    }),
  );
  off.add(
    library.watch((all) => {
      meetings = all.filter((each) => each.deletedAt === null && !each.template && !each.isUntouched);
      report();
    }),
  );
  return off.dispose;
}
