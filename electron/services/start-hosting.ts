// Connects hosting to the app: resumes it at launch, ends it on quit, and asks a guest before joining the peer-to-peer network.

import { hostname, networkInterfaces } from 'node:os';
import { app, BrowserWindow, dialog, utilityProcess } from 'electron';
import { t } from '../../shared/i18n/translate.ts';
import type { LanState } from '../../shared/ipc/contract.ts';
import { defaultRouteAddress } from '../relay/lan-addresses.ts';
import { createLanHost, type LanService } from './lan-host.ts';
import { hostingProcesses } from './lan-process.ts';
import type { SettingsFile } from './settings-file.ts';

const REFRESH_MS = 3_000;

export interface HostingService extends LanService {
  /** For a page that wants to reach a peer address. Asks at most once per launch. */
  offerPeerNetwork(): Promise<void>;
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
  const ask = async (): Promise<void> => {
    const [window] = BrowserWindow.getAllWindows();
    if (settings.current.peerMode !== 'off' || !window) return;
    const { response } = await dialog.showMessageBox(window, {
      type: 'question',
      message: t('desktop.peer.ask'),
      detail: t('desktop.peerNotice'),
      buttons: [t('desktop.peer.notNow'), t('desktop.peer.connect')],
      cancelId: 0,
    });
    const started = response === 1 ? await lan.set({ peerMode: 'guest' }) : null;
    if (started?.ok === false) dialog.showErrorBox(t('desktop.peer.failed'), started.error.message);
  };
  return {
    ...lan,
    offerPeerNetwork() {
      offer ??= ask();
      return offer;
    },
  };
}
