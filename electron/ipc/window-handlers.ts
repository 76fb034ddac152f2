import type { BrowserWindow, WebContents } from 'electron';
import { ok, type Result } from '../../shared/base/result.ts';
import type { RequestChannel } from '../../shared/ipc/contract.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import type { KeepAwake } from '../services/keep-awake.ts';
import type { ReadTitle } from '../services/page-title.ts';
import type { CloseGuard } from '../windows/close-guard.ts';
import type { OpenTimer } from '../windows/timer-window.ts';
import type { Handlers } from './handle.ts';

export interface WindowHost {
  openLink(url: string): Promise<Result<null, IpcError>>;
  readonly readTitle: ReadTitle;
  guardOf(sender: WebContents): CloseGuard | null;
  readonly keepAwake: KeepAwake;
  windowOf(sender: WebContents): BrowserWindow | null;
  readonly openTimer: OpenTimer;
  /** False if the user, told what the desktop would do to it, no longer wants the mini timer. */
  confirmMiniTimer(asker: BrowserWindow): Promise<boolean>;
}

type WindowChannels = Extract<RequestChannel, `${'link' | 'window' | 'timer'}:${string}`>;

/** Windows colours the bar: green, yellow, red. */
const MODES = { running: 'normal', paused: 'paused', over: 'error' } as const;

export function windowHandlers(host: WindowHost): Pick<Handlers, WindowChannels> {
  return {
    'link:open': (url) => host.openLink(url),
    'link:read-title': (url) => host.readTitle(url),
    'window:set-unsaved': (unsaved, sender) => {
      host.guardOf(sender)?.setUnsaved(unsaved);
      return ok(null);
    },
    'window:set-unsent': (unsent, sender) => {
      host.guardOf(sender)?.setUnsent(unsent);
      return ok(null);
    },
    'window:set-guests': (hasGuests, sender) => {
      host.guardOf(sender)?.setGuests(hasGuests);
      return ok(null);
    },
    'window:finish-closing': (stored, sender) => {
      host.guardOf(sender)?.finish(stored);
      return ok(null);
    },
    'window:keep-awake': (awake, sender) => {
      host.keepAwake(awake, sender);
      return ok(null);
    },
    'window:show-progress': (progress, sender) => {
      // Less than nothing takes the bar away.
      host
        .windowOf(sender)
        ?.setProgressBar(progress?.part ?? -1, { mode: MODES[progress?.state ?? 'running'] });
      return ok(null);
    },
    'timer:open': async (timer, sender) => {
      const asker = host.windowOf(sender);
      if (asker && (timer.kind !== 'mini' || (await host.confirmMiniTimer(asker))))
        host.openTimer(timer, asker);
      return ok(null);
    },
  };
}
