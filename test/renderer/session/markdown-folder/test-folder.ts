// A library and the shell's handlers on a real folder, without Electron or the worker.
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { folderHandlers } from '../../../../electron/ipc/folder-handlers.ts';
import { type SaveFile, saveFile } from '../../../../electron/services/save-file.ts';
import { openSettings } from '../../../../electron/services/settings-file.ts';
import { writeChanges } from '../../../../renderer/session/library/markdown-folder/folder-changes.ts';
import type { Result } from '../../../../shared/base/result.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import type { IpcError } from '../../../../shared/ipc/errors.ts';
import { checkPayload } from '../../../../shared/ipc/payload-checks.ts';
import { present } from '../../../shared/doc/peers.ts';
import { date, deskOf, ZONE } from '../series/desk.ts';
import { ME, newId, startTestSession } from '../test-session.ts';

export const ACTIONS = 'open-action-items.md';

function unwrap<T>(answer: Result<T, IpcError>): T {
  if (!answer.ok) throw new Error(`${answer.error.code}: ${answer.error.message}`);
  return answer.value;
}

export async function startFolder(sharedRoot?: string) {
  const profile = mkdtempSync(join(tmpdir(), 'quorum folder '));
  onTestFinished(() => rmSync(profile, { recursive: true }));
  const root = sharedRoot ?? join(profile, 'drive', 'minutes');
  mkdirSync(root, { recursive: true });
  const { library, db, host } = await startTestSession();
  const world = { today: '2026-11-20', save: saveFile as SaveFile, picked: root };
  const now = () => instantOf(date(world.today), 9 * 60, ZONE);
  const saved: string[] = [];
  const shell = folderHandlers(
    {
      dialog: { showOpenDialog: async () => ({ canceled: false, filePaths: [world.picked] }) } as never,
      windowOf: () => ({}) as never,
      saveFile: (path, content) => {
        if (!path.endsWith('.json')) saved.push(basename(path));
        return world.save(path, content);
      },
    },
    await openSettings(join(profile, 'settings.json'), saveFile),
    join(profile, 'manifests'),
  );
  const sender = null as never;
  const reader = { zone: ZONE, language: 'en', clock: '24', isMonthFirst: false } as const;
  const choose = async (series: string | null) =>
    unwrap(await shell['folder:choose']({ series, reader }, sender));
  const chosen = async () => present(unwrap(await shell['folder:list'](null, sender))[0]);
  await choose(null);
  const names = () =>
    globSync('**/{*,.*}.*', { cwd: root })
      .map((name) => name.replaceAll('\\', '/'))
      .sort();
  const read = (name: string) => readFileSync(join(root, name), 'utf8');
  return {
    ...deskOf({ library, host, newId, me: ME, ownZone: ZONE, now }),
    ...{ root, db, world, choose, names, read },
    path: (name: string) => join(root, name),
    everything: () =>
      names()
        .map((name) => name + read(name))
        .join(),
    add: (id: string, record: MeetingRecord) =>
      library.create((doc) => writeRecord(doc, record), { id: id as MeetingId }),
    held: async () => (await chosen()).held,
    stop: async () => shell['folder:stop']((await chosen()).id, sender),
    /** Runs a pass. `isFresh` ignores all stamps. */
    update: async (isFresh = false) => {
      const choice = await chosen();
      const entries = unwrap(await shell['folder:scan'](choice.id, sender)).map((each) =>
        isFresh ? { ...each, stamp: '' } : each,
      );
      const rendered: string[] = [];
      const unreadable = await writeChanges(db, { choice, entries, now: now() }, async (updates) => {
        rendered.push(...updates.map(({ name }) => name));
        const { payload } = present(checkPayload('folder:write', { folder: choice.id, updates }));
        unwrap(await shell['folder:write'](payload, sender));
      });
      expect(unreadable).toEqual([]);
      return { rendered, saved: saved.splice(0) };
    },
  };
}
