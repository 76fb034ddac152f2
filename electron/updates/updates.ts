// When updates are looked for, downloaded and installed. Nothing is installed until the user asks.
import type { AppUpdater, CancellationToken } from 'electron-updater';
import { fail, ok } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { Answer } from '../../shared/ipc/contract.ts';
import type { UpdateStatus } from '../../shared/ipc/shell.ts';

const CHECK_EVERY_MS = 6 * 60 * 60_000;

export type Updater = Pick<AppUpdater, 'checkForUpdates' | 'downloadUpdate' | 'quitAndInstall'>;

export interface UpdateEffects {
  /** `null` for a build without a feed. */
  readonly load: ((onError: (error: unknown) => void) => Promise<Updater>) | null;
  isAutomatic(): boolean;
  isMeetingRunning(): boolean;
  onChange(): void;
  report(event: string, error: unknown): void;
}

export interface Updates {
  status(): UpdateStatus;
  /** Starts a check that is due, or cancels a download. Call it whenever one of the two conditions may have changed. */
  reconcile(): void;
  check(): Answer<'update:check'>;
  install(): Answer<'update:install'>;
}

export function createUpdates(effects: UpdateEffects): Updates {
  let status: UpdateStatus = { phase: effects.load ? 'idle' : 'unavailable', version: '' };
  let updater: Updater | undefined;
  let attempt: { readonly byUser: boolean; download?: CancellationToken | undefined } | null = null;
  let isDue = true;

  const set = (phase: UpdateStatus['phase'], version = ''): void => {
    status = { phase, version };
    effects.onChange();
  };
  const onError = (error: unknown): void => {
    effects.report('update', error);
    set('failed');
  };
  const postpone = (): void => {
    isDue = true;
    set('idle');
  };
  const mayFetch = (): boolean => !effects.isMeetingRunning() && (attempt?.byUser || effects.isAutomatic());

  async function fetchUpdate(byUser: boolean): Promise<void> {
    if (!effects.load || attempt || status.phase === 'ready') return;
    attempt = { byUser };
    isDue = false;
    set('checking');
    try {
      // During an attempt the same error also rejects its promise.
      updater ??= await effects.load((error) => attempt ?? onError(error));
      const found = await updater.checkForUpdates();
      if (!found?.isUpdateAvailable) return set('current');
      if (!mayFetch()) return postpone();
      attempt.download = found.cancellationToken;
      set('downloading', found.updateInfo.version);
      await updater.downloadUpdate(attempt.download);
      set('ready', found.updateInfo.version);
    } catch (error) {
      if (attempt.download?.cancelled) postpone();
      else onError(error);
    } finally {
      attempt = null;
    }
  }

  function reconcile(): void {
    if (!mayFetch()) attempt?.download?.cancel();
    else if (isDue) void fetchUpdate(false);
  }

  function outsideMeetings(act: () => void): Answer<'update:check'> {
    if (effects.isMeetingRunning())
      return fail({ code: 'refused', message: t('desktop.update.meetingRunning') });
    act();
    return ok(null);
  }

  setInterval(() => {
    isDue = true;
    reconcile();
  }, CHECK_EVERY_MS).unref();

  return {
    status: () => status,
    reconcile,
    check: () => outsideMeetings(() => void fetchUpdate(true)),
    install: () =>
      outsideMeetings(() => {
        if (status.phase === 'ready') updater?.quitAndInstall();
      }),
  };
}
