import { useMemo } from 'react';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { narrowLabel } from '../../../shared/ipc/narrow-label.ts';
import type { TimerKind } from '../../../shared/ipc/timer-window.ts';
import { openHelp } from '../../features/help/help-store.ts';
import { useShellStatus } from '../../session/desktop/use-shell-status.ts';
import { useServices } from '../../session/services.tsx';
import { KEYS } from '../../ui/keyboard/shortcuts.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useStable } from '../../ui/use-stable.ts';
import { focusRegion } from '../focus/regions.ts';
import {
  CALENDAR_SETTINGS,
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
} from '../routes/paths.ts';
import type { Command } from './commands.ts';

/** What the commands need of the app around them. */
export interface CommandDeps {
  readonly path: string;
  readonly go: (path: string) => void;
  readonly startNow: () => void;
  readonly newMeeting: () => void;
  readonly addTask: () => void;
  readonly importFile: () => void;
  readonly openWeeklySample: () => void;
  readonly openSample: () => void;
  readonly savePdf: () => void;
  readonly share: () => void;
  readonly showConnection: () => void;
  readonly openTimer: (kind: TimerKind) => void;
  /** Only a desktop has windows that stay over all others. */
  readonly hasMiniTimer: boolean;
  readonly hasCalendar: boolean;
  readonly showPalette: () => void;
  readonly showShortcuts: () => void;
}

/** All commands that make sense at the address one is at. Give it stable functions. */
export function useCommands(given: CommandDeps): readonly Command[] {
  const deps = useStable(given);
  const narrow = useNarrowCommand();
  return useMemo(() => [...listCommands(deps), ...(narrow ? [narrow] : [])], [deps, narrow]);
}

function listCommands(deps: CommandDeps): readonly Command[] {
  const { path, go } = deps;
  const at = readMeetingPath(path);
  const everywhere: readonly Command[] = [
    {
      id: 'new-meeting',
      label: t('library.newMeeting'),
      group: 'action',
      keys: [KEYS.newMeeting],
      run: deps.newMeeting,
    },
    {
      id: 'import',
      label: t('app.command.import'),
      group: 'action',
      keys: [KEYS.import],
      run: deps.importFile,
    },
    { id: 'start-now', label: t('app.command.startNow'), group: 'action', run: deps.startNow },
    { id: 'join', label: t('library.join'), group: 'action', run: () => go(JOIN) },
    { id: 'add-task', label: t('actions.add'), group: 'action', run: deps.addTask },
    {
      id: 'weekly-sample',
      label: t('app.command.sampleWeekly'),
      group: 'action',
      run: deps.openWeeklySample,
    },
    { id: 'sample', label: t('app.command.sample'), group: 'action', run: deps.openSample },
    { id: 'home', label: t('common.home'), group: 'navigation', keys: [KEYS.home], run: () => go(HOME) },
    { id: 'meetings', label: t('app.command.meetings'), group: 'navigation', run: () => go(MEETINGS) },
    {
      id: 'report',
      label: t('app.command.report'),
      group: 'navigation',
      run: () => go(REPORT),
    },
    { id: 'templates', label: t('library.templates'), group: 'navigation', run: () => go(TEMPLATES) },
    {
      id: 'search',
      label: t('search.everything'),
      group: 'navigation',
      keys: [KEYS.search],
      run: () => go(SEARCH),
    },
    {
      id: 'settings',
      label: t('common.settings'),
      group: 'navigation',
      keys: [KEYS.settings],
      run: () => go(SETTINGS),
    },
    ...(deps.hasCalendar
      ? [
          {
            id: 'calendar',
            label: t('calendar.command'),
            group: 'navigation',
            run: () => go(CALENDAR_SETTINGS),
          } as const,
        ]
      : []),
    { id: 'help', label: t('app.command.help'), group: 'action', keys: ['F1'], run: openHelp },
    {
      id: 'shortcuts',
      label: t('app.keys.title'),
      group: 'action',
      keys: [KEYS.help],
      bareKeys: ['?'],
      run: deps.showShortcuts,
    },
    {
      id: 'palette',
      label: t('search.title'),
      group: 'action',
      keys: [KEYS.palette],
      keysOnly: true,
      run: deps.showPalette,
    },
    {
      id: 'focus-next',
      label: t('app.command.nextRegion'),
      group: 'navigation',
      keys: ['F6'],
      keysOnly: true,
      run: () => focusRegion(1),
    },
    {
      id: 'focus-previous',
      label: t('app.command.previousRegion'),
      group: 'navigation',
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
        label: t(`common.view.${view}`),
        group: 'navigation',
        keys: [KEYS[view]],
        run: () => go(meetingPath(at.id, view)),
      }),
    ),
    {
      id: 'history',
      label: t('common.view.history'),
      group: 'navigation',
      keys: [KEYS.history],
      run: () => go(historyPath(at.id)),
    },
    {
      id: 'save-pdf',
      label: t('app.command.savePdf'),
      group: 'action',
      keys: [KEYS.savePdf],
      run: deps.savePdf,
    },
    { id: 'share', label: t('app.command.share'), group: 'action', run: deps.share },
    {
      id: 'connection',
      label: t('settings.connection'),
      group: 'navigation',
      keys: [KEYS.connection],
      run: deps.showConnection,
    },
    {
      id: 'timer',
      label: t('app.command.timer'),
      group: 'action',
      keys: [KEYS.timer],
      run: () => deps.openTimer('timer'),
    },
    ...(deps.hasMiniTimer
      ? [
          {
            id: 'mini-timer',
            label: t('app.command.miniTimer'),
            group: 'action',
            run: () => deps.openTimer('mini'),
          } as const,
        ]
      : []),
    ...everywhere,
  ];
}

/** The command that puts the desktop window beside a call, and back. `null` in a browser. */
function useNarrowCommand(): Command | null {
  const { shell } = useServices().host;
  const { show, drop } = useToasts();
  const status = useShellStatus(shell)?.window;
  const label = status && t(narrowLabel(status));
  return useMemo(() => {
    if (!shell || !label) return null;
    const subject = 'narrow-window';
    const run = (): void =>
      void shell.toggleNarrow().then(
        ({ isNarrow, canStayOnTop }) =>
          isNarrow && !canStayOnTop ? show({ text: t('desktop.wayland.narrow'), subject }) : drop(subject),
        (error: unknown) => show({ text: errorText(error), tone: 'warn', subject }),
      );
    return { id: 'narrow-window', label, group: 'action', keys: [KEYS.narrow], run };
  }, [shell, label, show, drop]);
}
