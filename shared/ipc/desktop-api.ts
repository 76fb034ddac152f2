import type { Dispose } from '../base/disposer.ts';
import type { Answer, EventChannel, Events, Payload, RequestChannel } from './contract.ts';

/**
 * What a page finds as `window.desktop` in the desktop app: functions only, one for each channel of the contract. Only
 * renderer/platform/desktop.ts reads it. Each `on…` gives back its own off.
 */
export type DesktopApi = ReturnType<typeof createDesktopApi>;

export function createDesktopApi(
  ask: <C extends RequestChannel>(channel: C, payload: unknown) => Promise<Answer<C>>,
  hear: <C extends EventChannel>(channel: C, listener: (payload: Events[C]) => void) => Dispose,
) {
  const get =
    <C extends RequestChannel>(channel: C) =>
    () =>
      ask(channel, null);
  const send =
    <C extends RequestChannel>(channel: C) =>
    (payload: Payload<C>) =>
      ask(channel, payload);
  const on =
    <C extends EventChannel>(channel: C) =>
    (listener: (payload: Events[C]) => void) =>
      hear(channel, listener);
  return {
    openFile: get('file:open'),
    takeFile: get('file:take'),
    saveFile: send('file:save'),
    beginFile: send('file:begin'),
    addToFile: send('file:add'),
    endFile: send('file:end'),
    showFile: send('file:show'),
    openMail: send('file:mail'),
    removeCopies: send('file:remove-copies'),
    openLink: send('link:open'),
    readTitle: send('link:read-title'),
    setUnsaved: send('window:set-unsaved'),
    setUnsent: send('window:set-unsent'),
    setGuests: send('window:set-guests'),
    finishClosing: send('window:finish-closing'),
    keepAwake: send('window:keep-awake'),
    showProgress: send('window:show-progress'),
    openTimer: send('timer:open'),
    allowRelays: send('relay:allow'),
    probeRelay: send('relay:probe'),
    startLan: get('lan:start'),
    stopLan: get('lan:stop'),
    lanState: get('lan:state'),
    backupSettings: send('backup:settings'),
    chooseBackupFolder: send('backup:choose'),
    listBackups: send('backup:list'),
    moveBackups: send('backup:move'),
    readBackup: send('backup:read'),
    writeBackup: send('backup:write'),
    removeBackups: send('backup:remove'),
    listFolders: send('folder:list'),
    chooseFolder: send('folder:choose'),
    stopFolder: send('folder:stop'),
    scanFolder: send('folder:scan'),
    writeFolder: send('folder:write'),
    setPeerMode: send('lan:peers'),
    setLanguage: send('shell:language'),
    setTheme: send('shell:theme'),
    report: send('shell:report'),
    status: get('shell:status'),
    configure: send('shell:configure'),
    showWindow: get('shell:show'),
    toggleNarrow: get('shell:toggle-narrow'),
    checkForUpdate: get('update:check'),
    installUpdate: get('update:install'),
    confirmStart: get('shell:started'),
    freeBytes: get('shell:free-bytes'),
    createKey: get('key:create'),
    unwrapKey: send('key:unwrap'),
    answerProxy: send('proxy:answer'),
    trackerConnections: get('tickets:connections'),
    connectTracker: send('tickets:connect'),
    disconnectTracker: send('tickets:disconnect'),
    fetchTickets: send('tickets:fetch'),
    connectCalendar: send('calendar:connect'),
    removeCalendar: get('calendar:remove'),
    refreshCalendar: get('calendar:refresh'),
    calendarStatus: get('calendar:status'),
    calendarEvents: send('calendar:events'),
    onCalendarChanged: on('calendar:changed'),
    onStatus: on('shell:changed'),
    onLanChanged: on('lan:changed'),
    onMenuChosen: on('menu:chosen'),
    onFileArrived: (listener: () => void) => hear('file:arrived', () => listener()),
    onClosing: (listener: () => void) => hear('window:closing', () => listener()),
    onResumed: (listener: () => void) => hear('system:resumed', () => listener()),
  };
}
