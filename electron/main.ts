// Boot order of the main process, and nothing else: one instance, scheme, guards, window, requests. What each step
// does is in its own module; what a meeting is, the main process does not know.

import { join } from 'node:path';
import {
  app,
  BrowserWindow,
  clipboard,
  dialog,
  ipcMain,
  Menu,
  nativeTheme,
  net,
  powerMonitor,
  powerSaveBlocker,
  protocol,
  safeStorage,
  screen,
  session,
  shell,
} from 'electron';
import { IMPORT_EXTENSIONS } from '../shared/import/import-formats.ts';
import { defaultFolders } from './backups/default-folders.ts';
import { startCalendar } from './calendar/start-calendar.ts';
import { backupHandlers } from './ipc/backup-handlers.ts';
import { type FileHost, fileHandlers } from './ipc/file-handlers.ts';
import { folderHandlers } from './ipc/folder-handlers.ts';
import { handleRequests } from './ipc/handle.ts';
import { networkHandlers } from './ipc/network-handlers.ts';
import { ticketHandlers } from './ipc/ticket-handlers.ts';
import { windowHandlers } from './ipc/window-handlers.ts';
import { offerTextMenu } from './menu/text-menu.ts';
import { registerAppScheme, serveApp } from './security/app-protocol.ts';
import { openLink } from './security/external-links.ts';
import { guardNavigation } from './security/navigation.ts';
import { limitPermissions } from './security/permissions.ts';
import { limitRequests } from './security/requests.ts';
import { setSwitches } from './security/switches.ts';
import { dataFolderProblem, refuseStart } from './services/data-folder.ts';
import { createFileDialogs } from './services/file-dialogs.ts';
import { finishWrites } from './services/finish-writes.ts';
import { createHandedFiles, filesInArguments } from './services/handed-files.ts';
import { inviteRoute } from './services/invite-links.ts';
import { createKeepAwake } from './services/keep-awake.ts';
import { createLargeSaves } from './services/large-saves.ts';
import { openLog } from './services/local-log.ts';
import { createMarkOrigin, SYSTEM } from './services/mark-origin.ts';
import { createNetGet } from './services/net-get.ts';
import { openFile as readFile } from './services/open-file.ts';
import { reportWindow } from './services/report-window.ts';
import { saveFile as writeFile } from './services/save-file.ts';
import { createSaveForeign } from './services/save-foreign.ts';
import { openSettings, readSettings } from './services/settings-file.ts';
import { createOpenMail, createShowFile, removeCopies } from './services/show-file.ts';
import { tellStartFailure } from './services/start-failure.ts';
import { startHosting } from './services/start-hosting.ts';
import { dictionarySource } from './spelling/dictionary-source.ts';
import { type Integration, integrate } from './system/integration.ts';
import { setShellLanguage } from './system/language.ts';
import { listingAsRecent } from './system/recent-documents.ts';
import { onSessionEnd } from './system/session-end.ts';
import { registerWithWindows } from './system/windows-identity.ts';
import { keepOneWindow, type OneWindow } from './windows/one-window.ts';
import { darkenGtk, keepTheme } from './windows/theme.ts';
import { createOpenTimer } from './windows/timer-window.ts';
import { isOnWayland, warnOfMiniTimer, withoutPanels } from './windows/wayland.ts';

const HERE = import.meta.dirname;
/** Outside the archive, because the system reads it itself. */
const ICON = join(HERE.replace(/app\.asar(?=[\\/])/, 'app.asar.unpacked'), 'icon.png');

const problem = dataFolderProblem();
if (problem !== null) void refuseStart(problem);
else if (app.requestSingleInstanceLock())
  boot().catch((error: unknown) => tellStartFailure(error, { dialog, app }));
else app.quit();

async function boot(): Promise<void> {
  setSwitches(app.commandLine);
  app.enableSandbox();
  registerWithWindows(app, process.platform);
  registerAppScheme(protocol);

  let main: OneWindow | null = null;
  const saveFile = finishWrites(app, writeFile, () => BrowserWindow.getAllWindows().length > 0);
  const openFile = listingAsRecent(app, readFile);
  const userData = app.getPath('userData');
  const settingsPath = join(userData, 'settings.json');
  const isGtkDarkened = darkenGtk(process, readSettings(settingsPath), app.whenReady());
  const log = openLog(join(userData, 'logs', 'quorum.log'), () => new Date(), console.error);
  const handed = createHandedFiles(openFile, () => main?.tell('file:arrived', null));
  const openOutside = (url: string) => openLink(url, (address) => shell.openExternal(address));

  let firstRoute = inviteRoute(process.argv);
  const showFor = (args: readonly string[]): void => {
    if (main) main.show(inviteRoute(args));
    else firstRoute = inviteRoute(args) ?? firstRoute;
  };
  app.on('open-url', (event, url) => {
    event.preventDefault();
    showFor([url]);
  });
  app.on('open-file', (event, path) => {
    event.preventDefault();
    handed.add([path]);
    main?.show();
  });
  app.on('second-instance', (_event, argv, folder) => {
    handed.add(filesInArguments(argv.slice(1), folder, IMPORT_EXTENSIONS));
    showFor(argv);
  });
  app.on('web-contents-created', (_event, contents) => {
    const isOfApp = contents.session === session.defaultSession;
    guardNavigation(contents, (url) => {
      if (isOfApp) void openOutside(url);
    });
    if (isOfApp)
      offerTextMenu(contents, {
        show: (items, at) => {
          const window = BrowserWindow.fromWebContents(contents);
          Menu.buildFromTemplate(items).popup(window ? { window, ...at } : at);
        },
        copyText: (text) => void clipboard.writeText(text),
        openOutside: (url) => void openOutside(url),
      });
  });
  app.on('window-all-closed', () => {
    if (process.platform !== 'darwin') app.quit();
  });
  handed.add(filesInArguments(process.argv.slice(1), process.cwd(), IMPORT_EXTENSIONS));

  const [dictionaries] = await Promise.all([dictionarySource(log.writeError), app.whenReady()]);
  // First, because a session starts looking for dictionaries as soon as it exists.
  session.defaultSession.setSpellCheckerDictionaryDownloadURL(dictionaries);
  limitPermissions(session.defaultSession);
  const relays = limitRequests(session.defaultSession);
  serveApp(protocol, join(HERE, '..', 'renderer'));

  const settings = await openSettings(settingsPath, saveFile);
  await setShellLanguage(settings.current.language ?? app.getLocale());
  const setTheme = keepTheme(nativeTheme, settings, isGtkDarkened);
  const isWayland = isOnWayland(app.commandLine);
  const displays = isWayland ? withoutPanels(screen) : screen;
  const window = keepOneWindow({
    app,
    dialog,
    screen: displays,
    theme: nativeTheme,
    settings,
    log,
    icon: ICON,
    takeIntoTray: () => system.takeIntoTray(),
    onPageGone: () => system.onPageGone(),
    onNarrowChanged: () => system.announce(),
    preload: join(HERE, 'preload.cjs'),
  });
  main = window;
  const system: Integration = integrate(window, settings, ICON, log.writeError, setTheme);
  const markOrigin = createMarkOrigin({ ...SYSTEM, report: log.writeError });
  const files: FileHost = {
    dialog: createFileDialogs(dialog, settings, () => app.getPath('documents')),
    windowOf: (sender) => BrowserWindow.fromWebContents(sender),
    openFile,
    saveFile: listingAsRecent(app, saveFile),
    saveForeign: createSaveForeign(saveFile, markOrigin, (path) => shell.showItemInFolder(path)),
    showFile: createShowFile(join(userData, 'opened'), markOrigin, (path) => shell.openPath(path)),
    openMail: createOpenMail(join(userData, 'mail'), (path) => shell.openPath(path)),
    removeCopies: (folder) => removeCopies(join(userData, folder)),
    large: createLargeSaves(),
    handed,
  };
  const lan = startHosting(HERE, settings, (state) => {
    relays.allowGateway(state.peer?.gateway ?? null);
    if (state.fault) log.write('takenPort' in state.fault ? 'hosting:port-taken' : 'hosting:failed');
    window.tell('lan:changed', state);
  });
  handleRequests(
    ipcMain,
    {
      ...fileHandlers(files),
      ...system.handlers,
      ...backupHandlers(files, settings, defaultFolders(app, process.argv)),
      ...folderHandlers({ ...files, saveFile }, settings, join(userData, 'markdown-folders')),
      ...windowHandlers({
        openLink: openOutside,
        // A session of its own: the app's page reaches nothing but its relays, and has no cookies to give away.
        readTitle: async (address) => {
          const { createReadTitle } = await import('./services/page-title.ts');
          return createReadTitle((url, init) => session.fromPartition('titles').fetch(url, init))(address);
        },
        confirmMiniTimer: isWayland ? warnOfMiniTimer(dialog) : async () => true,
        guardOf: window.guardOf,
        keepAwake: createKeepAwake(powerSaveBlocker),
        windowOf: files.windowOf,
        openTimer: createOpenTimer({
          icon: ICON,
          screen: displays,
          settings,
          preload: join(HERE, 'preload.cjs'),
          report: log.writeError,
        }),
      }),
      ...networkHandlers(
        relays,
        lan,
        createNetGet(net, () => session.fromPartition('probes')),
      ),
      ...startCalendar(
        HERE,
        { settings, onStatus: (status) => window.tell('calendar:changed', status) },
        log.writeError,
      ),
      ...ticketHandlers({
        settings,
        keychain: safeStorage,
        get: createNetGet(net, () => session.fromPartition('tickets')),
        now: Date.now,
      }),
    },
    log.writeError,
  );
  powerMonitor.on('resume', () => window.tell('system:resumed', null));
  onSessionEnd(powerMonitor, window.endSession);
  reportWindow();
  app.on('activate', () => window.show());
  window.show(firstRoute);
}
