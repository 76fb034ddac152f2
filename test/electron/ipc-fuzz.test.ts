import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Answer, RequestChannel } from '../../shared/ipc/contract.ts';
import { checkPayload } from '../../shared/ipc/payload-checks.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { badPayloads, VALID } from './support/bad-payloads.ts';
import { startDesktop } from './support/desktop.ts';

/** Bad payloads for each channel. */
const COUNT = Number(process.env.QUORUM_PAYLOADS ?? 250);
/** The app's own preload passes no payload on channels that take none. */
const PRELOAD = `const { contextBridge, ipcRenderer } = require('electron');
contextBridge.exposeInMainWorld('invoke', (channel, payload) => ipcRenderer.invoke(channel, payload));`;

declare function invoke(channel: RequestChannel, payload: unknown): Promise<Answer<RequestChannel>>;

test.runIf(SHELL_RUNS_ON === 'electron')(
  `every channel refuses ${COUNT} bad payloads, and the app goes on`,
  { timeout: 180_000 },
  async () => {
    const { page } = await startDesktop({
      renderer: join(import.meta.dirname, 'page'),
      prepare: (folder) => writeFileSync(join(folder, 'dist/electron/preload.cjs'), PRELOAD),
    });
    for (const channel of Object.keys(VALID) as RequestChannel[]) {
      expect(checkPayload(channel, VALID[channel]), channel).not.toBeNull();
      const answers = await page.evaluate(
        ({ name, payloads }) =>
          Promise.all(
            payloads.map((payload) =>
              invoke(name, payload).then((answer) => answer.ok || answer.error.message),
            ),
          ),
        { name: channel, payloads: badPayloads(channel, COUNT) },
      );
      expect(answers, channel).toEqual(Array(COUNT).fill('Quorum received an invalid request.'));
    }
    expect(await page.evaluate(() => invoke('backup:list', 'backups'))).toEqual({ ok: true, value: [] });
  },
);
