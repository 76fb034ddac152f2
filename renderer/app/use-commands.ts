import { useMemo } from 'react';
import type { TimerKind } from '../../shared/ipc/timer-window.ts';
import { KEYS } from '../ui/shortcuts.ts';
import type { Command } from './commands.ts';
import {
  HOME,
  historyPath,
  JOIN,
  MEETING_VIEWS,
  MEETINGS,
  meetingPath,
  REPORT,
  readMeetingPath,
  SEARCH,
  SETTINGS,
  TEMPLATES,
  VIEW_NAMES,
} from './paths.ts';
import { focusRegion } from './regions.ts';

/** What the commands need of the app around them. */
export interface CommandDeps {
  readonly path: string;
  readonly go: (path: string) => void;
  readonly startNow: () => void;
  readonly newMeeting: () => void;
  readonly importFile: () => void;
  readonly openSample: () => void;
  readonly savePdf: () => void;
  readonly share: () => void;
  readonly showConnection: () => void;
  readonly openTimer: (kind: TimerKind) => void;
  /** Only a desktop has windows that stay over all others. */
  readonly hasMiniTimer: boolean;
  readonly showPalette: () => void;
  readonly showShortcuts: () => void;
}

/** All commands that make sense at the address one is at. Give it stable functions. */
export function useCommands(deps: CommandDeps): readonly Command[] {
  const {
    path,
    go,
    startNow,
    newMeeting,
    importFile,
    openSample,
    savePdf,
    share,
    showConnection,
    openTimer,
    hasMiniTimer,
    showPalette,
    showShortcuts,
  } = deps;
  return useMemo(() => {
    const at = readMeetingPath(path);
    const everywhere: readonly Command[] = [
      { id: 'new-meeting', label: 'New meeting', group: 'Do', keys: [KEYS.newMeeting], run: newMeeting },
      { id: 'import', label: 'Import a page or file', group: 'Do', keys: [KEYS.import], run: importFile },
      { id: 'start-now', label: 'Start a meeting now', group: 'Do', run: startNow },
      { id: 'join', label: 'Join with an invite', group: 'Do', run: () => go(JOIN) },
      { id: 'sample', label: 'Look at a sample meeting', group: 'Do', run: openSample },
      { id: 'home', label: 'Home', group: 'Go to', keys: [KEYS.home], run: () => go(HOME) },
      { id: 'meetings', label: 'All meetings', group: 'Go to', run: () => go(MEETINGS) },
      {
        id: 'report',
        label: 'Task report: action items and decisions',
        group: 'Go to',
        run: () => go(REPORT),
      },
      { id: 'templates', label: 'Templates', group: 'Go to', run: () => go(TEMPLATES) },
      {
        id: 'search',
        label: 'Search everything',
        group: 'Go to',
        keys: [KEYS.search],
        run: () => go(SEARCH),
      },
      { id: 'settings', label: 'Settings', group: 'Go to', keys: [KEYS.settings], run: () => go(SETTINGS) },
      {
        id: 'shortcuts',
        label: 'Keyboard shortcuts',
        group: 'Do',
        keys: [KEYS.help, 'F1'],
        bareKeys: ['?'],
        run: showShortcuts,
      },
      { id: 'palette', label: 'Search', group: 'Do', keys: [KEYS.palette], keysOnly: true, run: showPalette },
      {
        id: 'focus-next',
        label: 'Next region',
        group: 'Go to',
        keys: ['F6'],
        keysOnly: true,
        run: () => focusRegion(1),
      },
      {
        id: 'focus-previous',
        label: 'Previous region',
        group: 'Go to',
        keys: ['Shift F6'],
        keysOnly: true,
        run: () => focusRegion(-1),
      },
    ];
    if (!at) return everywhere;
    return [
      ...MEETING_VIEWS.map(
        (view): Command => ({
          id: view,
          label: VIEW_NAMES[view],
          group: 'Go to',
          keys: [KEYS[view]],
          run: () => go(meetingPath(at.id, view)),
        }),
      ),
      {
        id: 'history',
        label: 'History',
        group: 'Go to',
        keys: [KEYS.history],
        run: () => go(historyPath(at.id)),
      },
      { id: 'save-pdf', label: 'Save as PDF', group: 'Do', keys: [KEYS.savePdf], run: savePdf },
      { id: 'share', label: 'Share this meeting', group: 'Do', run: share },
      {
        id: 'connection',
        label: 'Connection',
        group: 'Go to',
        keys: [KEYS.connection],
        run: showConnection,
      },
      {
        id: 'timer',
        label: 'Timer on a second screen',
        group: 'Do',
        keys: [KEYS.timer],
        run: () => openTimer('timer'),
      },
      ...(hasMiniTimer
        ? [
            {
              id: 'mini-timer',
              label: 'Small timer over all windows',
              group: 'Do',
              run: () => openTimer('mini'),
            } as const,
          ]
        : []),
      ...everywhere,
    ];
  }, [
    path,
    go,
    startNow,
    newMeeting,
    importFile,
    openSample,
    savePdf,
    share,
    showConnection,
    openTimer,
    hasMiniTimer,
    showPalette,
    showShortcuts,
  ]);
}
