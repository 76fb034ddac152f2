import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createFileDialogs } from '../../../electron/services/file-dialogs.ts';
import { saveFile } from '../../../electron/services/save-file.ts';
import { openSettings } from '../../../electron/services/settings-file.ts';

test('a dialog starts in the folder last used, also after a restart, for as long as that exists', async () => {
  const root = mkdtempSync(join(tmpdir(), 'quorum-dialogs-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [documents, board, backups] = [join(root, 'Documents'), join(root, 'Board'), join(root, 'Backups')];
  for (const folder of [board, backups]) mkdirSync(folder);

  /** Starts the app anew, and says where its dialog began. An empty `answer` cancels. */
  async function startOf(dialog: 'open' | 'save' | 'folder', answer = ''): Promise<string> {
    let start = '';
    const show = async (_window: unknown, { defaultPath }: { defaultPath: string }) => {
      start = defaultPath;
      return { canceled: answer === '', filePath: answer, filePaths: [answer] };
    };
    const settings = await openSettings(join(root, 'settings.json'), saveFile);
    const dialogs = createFileDialogs(
      { showOpenDialog: show, showSaveDialog: show } as never,
      settings,
      () => documents,
    );
    await (dialog === 'save'
      ? dialogs.showSaveDialog(null as never, { defaultPath: 'minutes.pdf' })
      : dialogs.showOpenDialog(null as never, {
          properties: [dialog === 'open' ? 'openFile' : 'openDirectory'],
        }));
    await settings.change({});
    return start;
  }

  expect(await startOf('open', join(board, 'agenda.md'))).toBe(documents);
  expect(await startOf('folder', backups)).toBe(documents);
  expect(await startOf('save')).toBe(join(board, 'minutes.pdf'));
  expect(await startOf('folder')).toBe(backups);
  rmSync(board, { recursive: true });
  expect(await startOf('save', join(root, 'minutes.pdf'))).toBe(join(documents, 'minutes.pdf'));
  expect(await startOf('open')).toBe(root);
});
