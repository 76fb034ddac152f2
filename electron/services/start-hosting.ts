// Connects hosting to the app: resumes it at launch, ends it on quit, and asks a guest before joining the peer-to-peer network.

import { hostname, networkInterfaces } from 'node:os';
import { app, BrowserWindow, dialog, utilityProcess } from 'electron';
import { t } from '../../shared/i18n/translate.ts';
import type { LanState, PeerMode } from '../../shared/ipc/contract.ts';
import { defaultRouteAddress } from '../relay/lan-addresses.ts';
import { createLanHost, type Hosting, type LanService } from './lan-host.ts';
import { hostingProcesses } from './lan-process.ts';
import type { SettingsFile } from './settings-file.ts';

const REFRESH_MS = 3_000;

export interface HostingService extends LanService {
  /** For a page that wants to reach a peer address. Asks at most once per launch. */
  offerPeerNetwork(): Promise<void>;
  /** The page shows both notices before it turns a mode on, so that is also consent to a stand-in. */
  setPeerMode(mode: PeerMode): ReturnType<LanService['set']>;
}

export function startHosting(
  folder: string,
  settings: SettingsFile,
  onChange: (state: LanState) => void,
): HostingService {
  const processes = hostingProcesses(utilityProcess, folder, app.getPath('userData'));
  const lan = createLanHost({
    ...processes,
    interfaces: networkInterfaces,
    defaultRouteAddress,
    hostname,
    settings,
    onChange,
  });
  const refresh = (): void => void lan.refresh().catch(console.error);
  refresh();
  setInterval(refresh, REFRESH_MS).unref();
  app.on('will-quit', lan.close);

  let offer: Promise<void> | null = null;
  const apply = async (change: Partial<Hosting>): Promise<void> => {
    const started = await lan.set(change);
    if (!started.ok) dialog.showErrorBox(t('desktop.peer.failed'), started.error.message);
  };
  const ask = async (): Promise<void> => {
    const [window] = BrowserWindow.getAllWindows();
    if (!window) return;
    const agrees = async (message: string, detail: string, ...buttons: string[]): Promise<boolean> =>
      (await dialog.showMessageBox(window, { type: 'question', message, detail, buttons, cancelId: 0 }))
        .response === 1;
    const notice = t('desktop.standIn.notice');
    if (settings.current.peerMode === 'off') {
      const detail = `${t('desktop.peerNotice')}\n\n${notice}`;
      if (await agrees(t('desktop.peer.ask'), detail, t('desktop.peer.notNow'), t('desktop.peer.connect')))
        await apply({ peerMode: 'guest', standsIn: true });
    } else if (settings.current.standsIn === undefined) {
      // This user joined the network with a release that had no stand-ins. Syncing does not wait for the answer.
      agrees(t('desktop.standIn.ask'), notice, t('desktop.standIn.decline'), t('desktop.standIn.allow'))
        .then((standsIn) => apply({ standsIn }))
        .catch(console.error);
    }
  };
  return {
    ...lan,
    setPeerMode: (peerMode) =>
      lan.set(
        peerMode === 'off' || peerMode === settings.current.peerMode
          ? { peerMode }
          : { peerMode, standsIn: true },
      ),
    offerPeerNetwork() {
      offer ??= ask();
      return offer;
    },
  };
}
