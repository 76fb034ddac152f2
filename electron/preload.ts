// The bridge: gives the page functions, one for each channel of the contract, and nothing of Electron itself.

import { contextBridge, type IpcRendererEvent, ipcRenderer } from 'electron';
import type { Answer, EventChannel, Events, RequestChannel } from '../shared/ipc/contract.ts';
import { createDesktopApi } from '../shared/ipc/desktop-api.ts';

function ask<C extends RequestChannel>(channel: C, payload: unknown): Promise<Answer<C>> {
  return ipcRenderer.invoke(channel, payload);
}

function hear<C extends EventChannel>(channel: C, listener: (payload: Events[C]) => void): () => void {
  const heard = (_event: IpcRendererEvent, payload: Events[C]) => listener(payload);
  ipcRenderer.on(channel, heard);
  return () => ipcRenderer.removeListener(channel, heard);
}

const locale = process.argv.find((argument) => argument.startsWith('--system-locale='))?.split('=')[1];
contextBridge.exposeInMainWorld('systemLocale', locale ?? '');

contextBridge.exposeInMainWorld('desktop', createDesktopApi(ask, hear));
