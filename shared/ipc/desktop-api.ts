import type { Dispose } from '../base/disposer.ts';
import type { Answer, Events, FileToSave, Payload, PeerMode, Progress } from './contract.ts';
import type { TimerWindow } from './timer-window.ts';

/**
 * What a page finds as `window.desktop` in the desktop app: functions only, one for each channel of the contract. Only
 * renderer/platform/desktop.ts reads it. Each `on…` gives back its own off.
 */
export interface DesktopApi {
  openFile(): Promise<Answer<'file:open'>>;
  takeFile(): Promise<Answer<'file:take'>>;
  saveFile(file: FileToSave): Promise<Answer<'file:save'>>;
  beginFile(file: Omit<FileToSave, 'bytes'>): Promise<Answer<'file:begin'>>;
  addToFile(part: Uint8Array): Promise<Answer<'file:add'>>;
  endFile(whole: boolean): Promise<Answer<'file:end'>>;
  showFile(file: FileToSave): Promise<Answer<'file:show'>>;
  openMail(file: FileToSave): Promise<Answer<'file:mail'>>;
  openLink(url: string): Promise<Answer<'link:open'>>;
  readTitle(url: string): Promise<Answer<'link:read-title'>>;
  setUnsaved(unsaved: boolean): Promise<Answer<'window:set-unsaved'>>;
  setUnsent(unsent: boolean): Promise<Answer<'window:set-unsent'>>;
  setGuests(hasGuests: boolean): Promise<Answer<'window:set-guests'>>;
  finishClosing(stored: boolean): Promise<Answer<'window:finish-closing'>>;
  keepAwake(awake: boolean): Promise<Answer<'window:keep-awake'>>;
  showProgress(progress: Progress | null): Promise<Answer<'window:show-progress'>>;
  openTimer(timer: TimerWindow): Promise<Answer<'timer:open'>>;
  allowRelays(relays: readonly string[]): Promise<Answer<'relay:allow'>>;
  startLan(): Promise<Answer<'lan:start'>>;
  stopLan(): Promise<Answer<'lan:stop'>>;
  lanState(): Promise<Answer<'lan:state'>>;
  backupSettings(payload: Payload<'backup:settings'>): Promise<Answer<'backup:settings'>>;
  chooseBackupFolder(payload: Payload<'backup:choose'>): Promise<Answer<'backup:choose'>>;
  listBackups(payload: Payload<'backup:list'>): Promise<Answer<'backup:list'>>;
  readBackup(payload: Payload<'backup:read'>): Promise<Answer<'backup:read'>>;
  writeBackup(payload: Payload<'backup:write'>): Promise<Answer<'backup:write'>>;
  removeBackups(payload: Payload<'backup:remove'>): Promise<Answer<'backup:remove'>>;
  setPeerMode(mode: PeerMode): Promise<Answer<'lan:peers'>>;
  setLanguage(payload: Payload<'shell:language'>): Promise<Answer<'shell:language'>>;
  report(payload: Payload<'shell:report'>): Promise<Answer<'shell:report'>>;
  status(): Promise<Answer<'shell:status'>>;
  configure(payload: Payload<'shell:configure'>): Promise<Answer<'shell:configure'>>;
  showWindow(): Promise<Answer<'shell:show'>>;
  toggleNarrow(): Promise<Answer<'shell:toggle-narrow'>>;
  checkForUpdate(): Promise<Answer<'update:check'>>;
  installUpdate(): Promise<Answer<'update:install'>>;
  createKey(): Promise<Answer<'key:create'>>;
  unwrapKey(payload: Payload<'key:unwrap'>): Promise<Answer<'key:unwrap'>>;
  answerProxy(payload: Payload<'proxy:answer'>): Promise<Answer<'proxy:answer'>>;
  trackerConnections(): Promise<Answer<'tickets:connections'>>;
  connectTracker(payload: Payload<'tickets:connect'>): Promise<Answer<'tickets:connect'>>;
  disconnectTracker(payload: Payload<'tickets:disconnect'>): Promise<Answer<'tickets:disconnect'>>;
  fetchTickets(payload: Payload<'tickets:fetch'>): Promise<Answer<'tickets:fetch'>>;
  onStatus(listener: (status: Events['shell:changed']) => void): Dispose;
  onLanChanged(listener: (state: Events['lan:changed']) => void): Dispose;
  onMenuChosen(listener: (command: Events['menu:chosen']) => void): Dispose;
  onFileArrived(listener: () => void): Dispose;
  onClosing(listener: () => void): Dispose;
  onResumed(listener: () => void): Dispose;
}
