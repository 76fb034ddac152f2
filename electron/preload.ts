// The bridge: gives the page functions, one for each channel of the contract, and nothing of Electron itself.

import { contextBridge, type IpcRendererEvent, ipcRenderer } from 'electron';
import type { Answer, EventChannel, Events, Payload, RequestChannel } from '../shared/ipc/contract.ts';
import type { DesktopApi } from '../shared/ipc/desktop-api.ts';

function ask<C extends RequestChannel>(channel: C, payload: Payload<C>): Promise<Answer<C>> {
  return ipcRenderer.invoke(channel, payload);
}

function hear<C extends EventChannel>(channel: C, listener: (payload: Events[C]) => void): () => void {
  const heard = (_event: IpcRendererEvent, payload: Events[C]) => listener(payload);
  ipcRenderer.on(channel, heard);
  return () => ipcRenderer.removeListener(channel, heard);
}

const locale = process.argv.find((argument) => argument.startsWith('--system-locale='))?.split('=')[1];
contextBridge.exposeInMainWorld('systemLocale', locale ?? '');

contextBridge.exposeInMainWorld('desktop', {
  openFile: () => ask('file:open', null),
  takeFile: () => ask('file:take', null),
  saveFile: (file) => ask('file:save', file),
  beginFile: (file) => ask('file:begin', file),
  addToFile: (part) => ask('file:add', part),
  endFile: (whole) => ask('file:end', whole),
  showFile: (file) => ask('file:show', file),
  openMail: (file) => ask('file:mail', file),
  openLink: (url) => ask('link:open', url),
  readTitle: (url) => ask('link:read-title', url),
  setUnsaved: (unsaved) => ask('window:set-unsaved', unsaved),
  setUnsent: (unsent) => ask('window:set-unsent', unsent),
  setGuests: (hasGuests) => ask('window:set-guests', hasGuests),
  finishClosing: (stored) => ask('window:finish-closing', stored),
  keepAwake: (awake) => ask('window:keep-awake', awake),
  showProgress: (progress) => ask('window:show-progress', progress),
  openTimer: (timer) => ask('timer:open', timer),
  allowRelays: (relays) => ask('relay:allow', relays),
  startLan: () => ask('lan:start', null),
  stopLan: () => ask('lan:stop', null),
  lanState: () => ask('lan:state', null),
  backupSettings: (payload) => ask('backup:settings', payload),
  chooseBackupFolder: (payload) => ask('backup:choose', payload),
  listBackups: (payload) => ask('backup:list', payload),
  readBackup: (payload) => ask('backup:read', payload),
  writeBackup: (payload) => ask('backup:write', payload),
  removeBackups: (payload) => ask('backup:remove', payload),
  setPeerMode: (mode) => ask('lan:peers', mode),
  setLanguage: (payload) => ask('shell:language', payload),
  report: (payload) => ask('shell:report', payload),
  status: () => ask('shell:status', null),
  configure: (payload) => ask('shell:configure', payload),
  showWindow: () => ask('shell:show', null),
  toggleNarrow: () => ask('shell:toggle-narrow', null),
  checkForUpdate: () => ask('update:check', null),
  installUpdate: () => ask('update:install', null),
  createKey: () => ask('key:create', null),
  unwrapKey: (payload) => ask('key:unwrap', payload),
  answerProxy: (payload) => ask('proxy:answer', payload),
  trackerConnections: () => ask('tickets:connections', null),
  connectTracker: (payload) => ask('tickets:connect', payload),
  disconnectTracker: (payload) => ask('tickets:disconnect', payload),
  fetchTickets: (payload) => ask('tickets:fetch', payload),
  onStatus: (listener) => hear('shell:changed', listener),
  onLanChanged: (listener) => hear('lan:changed', listener),
  onMenuChosen: (listener) => hear('menu:chosen', listener),
  onFileArrived: (listener) => hear('file:arrived', () => listener()),
  onClosing: (listener) => hear('window:closing', () => listener()),
  onResumed: (listener) => hear('system:resumed', () => listener()),
} satisfies DesktopApi);
