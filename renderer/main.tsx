// The only composition root of the page: makes the services once and hands them to the app.

import './platform/polyfills.ts';
import './app/routes/guest-code.ts';
import '@fontsource-variable/inter/wght.css';
import './ui/tokens.css';
import './ui/base.css';
import './ui/print.css';
import { StrictMode } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { computerZone } from '../shared/domain/calendar/zones.ts';
import { t } from '../shared/i18n/translate.ts';
import { readTimerAddress } from '../shared/ipc/timer-window.ts';
import { App } from './app/app.tsx';
import { KeychainWait, watchKeychain } from './app/desktop/keychain-wait.tsx';
import { LockedKeys } from './app/desktop/locked-keys.tsx';
import { Failure } from './app/errors/failure.tsx';
import { RecoverButton } from './app/errors/recover-button.tsx';
import { isOpenedByInvite } from './app/routes/opened-by-invite.ts';
import { readMeetingPath } from './app/routes/paths.ts';
import { JOINING, preloadMeeting } from './app/routes/places.tsx';
import { applyLook, loadPreferences } from './features/settings/preferences.ts';
import { now } from './platform/clock.ts';
import { createHost } from './platform/create-host.ts';
import { newId } from './platform/ids.ts';
import { installServiceWorker, replaceOfflinePage } from './platform/offline/keep-app.ts';
import { followHosting } from './session/access/follow-hosting.ts';
import { createRelayService } from './session/access/relay-service.ts';
import { startBackgroundSync } from './session/access/start-background.ts';
import { startClosedKeeper } from './session/closed/start-keeper.ts';
import { loadIdentity } from './session/identity.ts';
import { type Backups, createBackups } from './session/library/backups.ts';
import { guardWindow } from './session/meeting/saving/unsaved-guard.ts';
import type { Services } from './session/services.tsx';
import { unlockKeys } from './storage/keys/unlock-keys.ts';
import { createVault } from './storage/keys/vault.ts';
import { leaveOldLog } from './storage/leave-old-log.ts';
import { openLibrary } from './storage/library.ts';
import { DATABASE_NAME, LibraryDb } from './storage/library-db.ts';
import { isLibraryReplaced, libraryName, setLibraryName } from './storage/library-name.ts';
import { saveProblem } from './storage/log/save-problem.ts';
import { mergeCopiesOf } from './storage/safety/bring-back.ts';
import { BEAT_LISTENERS } from './stores/beat.ts';
import { listen } from './stores/listen.ts';
import { onPrint } from './stores/printing.ts';
import { guardClearedFields } from './ui/keyboard/cleared-field.ts';
import { trackFocusOrigin } from './ui/keyboard/focus-origin.ts';
import { maskInputMethodKeys } from './ui/keyboard/input-method.ts';
import { finishPressOnRollover } from './ui/keyboard/rollover.ts';
import { languageStore, switchLanguage } from './ui/language.ts';
import { tolerateTranslation } from './ui/page-translation.ts';

listen(window, BEAT_LISTENERS, { capture: true });
maskInputMethodKeys();
finishPressOnRollover();
trackFocusOrigin();
guardClearedFields();
const host = createHost();
/** The notice of a slow keychain must not replace the app or an error page. */
let isStarting = true;
const vault =
  host.shell &&
  createVault(
    watchKeychain(host.shell, host.shell.confirmStart().catch(console.error), () => {
      if (isStarting) root.render(<KeychainWait />);
    }),
  );
languageStore.subscribe(({ language }) => host.shell?.setLanguage(language).catch(console.error));

function backupsOf(db: LibraryDb): Backups {
  return createBackups(db, host.backupFolder, now, newId);
}

async function start(root: Root): Promise<void> {
  // browser-check.js has put its message on the page.
  if (document.documentElement.hasAttribute('data-unsupported')) return;
  if (host.kind !== 'desktop') tolerateTranslation();
  replaceOfflinePage().catch(console.warn);
  // Started on a meeting: its code compiles in the background while its document is decoded.
  const place = readMeetingPath(location.hash.slice(1));
  if (place) preloadMeeting(place);
  const name = libraryName();
  listen(window, { storage: (event) => isLibraryReplaced(name, event) && location.reload() });
  const library = await openLibrary({
    name,
    preload: place?.id,
    vault,
    newId,
    now,
    backups: host.backupFolder,
    freeBytes: host.shell?.freeBytes,
    removeHandedOut: host.removeCopies,
    onStoreAgain: () => name !== DATABASE_NAME && setLibraryName(name),
  });
  guardWindow(host, library.failures);
  const put: typeof library.settings.put = (key, value) =>
    library.failures.attempt(() => library.settings.put(key, value));
  const [preferences, identity] = await Promise.all([
    loadPreferences({ ...library.settings, put }, console.error),
    loadIdentity(library.settings, newId),
  ]);
  applyLook(document.documentElement, preferences.getState());
  onPrint(() => {
    document.documentElement.dataset.theme = 'light';
    // It is printed where no view supplies anything (ui/print.css).
    document.body.dataset.printHint = t('app.printHint');
    return () => applyLook(document.documentElement, preferences.getState());
  });
  host.shell?.setTheme(preferences.getState().theme).catch(console.error);
  preferences.subscribe((next, before) => {
    applyLook(document.documentElement, next);
    if (next.theme !== before.theme) host.shell?.setTheme(next.theme).catch(console.error);
    if (next.language !== before.language) void switchLanguage(next.language);
  });
  await switchLanguage(preferences.getState().language);
  const db = new LibraryDb({ name, vault });
  db.beforeOpen = library.reconnect;
  if (vault)
    await unlockKeys(
      db,
      vault,
      () => new Promise((resolve) => root.render(<LockedKeys onContinue={resolve} />)),
    );
  const me = { ...identity, name: '' };
  const relays = createRelayService(async () =>
    (await import('./session/access/sync-hub.ts')).createSyncHub(library, host),
  );
  const zones: Pick<Services, 'ownZone' | 'zoneChoice' | 'chooseZone'> = {
    ownZone: computerZone(),
    zoneChoice: preferences.getState().zoneChoice,
    chooseZone: (zoneChoice) => preferences.setState({ zoneChoice }),
  };
  const chooseName = (name: string): void => preferences.setState({ name });
  const services = { library, relays, host, newId, now, ...zones, me, chooseName, suggests: true };
  if (readTimerAddress(location.hash.slice(1)) === null) followHosting(services, relays);
  // A guest may be typing a name already, and the first render takes that field away.
  if (isOpenedByInvite) await JOINING.fetch().catch(console.warn);
  isStarting = false;
  root.render(
    <StrictMode>
      <App services={{ ...services, backups: backupsOf(db) }} preferences={preferences} />
    </StrictMode>,
  );
  // The first screen is read from the same storage, and goes first.
  setTimeout(() => {
    // A timer window only displays.
    if (readTimerAddress(location.hash.slice(1)) === null) {
      startBackgroundSync(services, relays, () => ({ ...identity, name: preferences.getState().name }));
      startClosedKeeper(services);
    }
    leaveOldLog().catch(console.warn);
    // Precaching would take a guest's bandwidth. `PrepareForOffline` starts it once the meeting is shown.
    if (!isOpenedByInvite) installServiceWorker().catch(console.warn);
  }, 1_000);
}

const container = document.getElementById('root');
if (!container) throw new Error('The page has no #root');
const root = createRoot(container);
start(root).catch(async (error: unknown) => {
  console.error(error);
  isStarting = false;
  await switchLanguage(null);
  const { code, detail } = saveProblem(error);
  const name = `${DATABASE_NAME}-${now()}`;
  const backups = code === 'storage-broken' && host.backupFolder && backupsOf(new LibraryDb({ name, vault }));
  if (backups) {
    const { SafeMode } = await import('./app/errors/safe-mode.tsx');
    const openRestored = async (): Promise<void> => {
      await mergeCopiesOf(libraryName(), new LibraryDb({ name, vault }), host.backupFolder).catch(
        console.warn,
      );
      setLibraryName(name);
      location.reload();
    };
    return root.render(
      <SafeMode detail={detail} backups={backups} ownZone={computerZone()} onRestored={openRestored} />,
    );
  }
  root.render(
    <Failure
      title={t('desktop.safeMode.title')}
      text={t(`app.storage.advice.${code}`)}
      detail={detail}
      hideHome
      actions={code === 'storage-broken' && <RecoverButton detail={detail} />}
      onRetry={() => location.reload()}
    />,
  );
});
