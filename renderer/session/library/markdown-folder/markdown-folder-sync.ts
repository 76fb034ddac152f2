// Decides when the Markdown folders are updated. A pass runs in a worker once typing and syncing have paused. A key ends it,
// and so does a change, which may be a confidential mark. The next pass goes on where it stopped.

import { exponentialBackoff } from '../../../../shared/base/backoff.ts';
import { debounce } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import type {
  FolderUpdate,
  MarkdownFolder,
  MarkdownFolders,
} from '../../../../shared/ipc/markdown-folder.ts';
import { libraryName } from '../../../storage/library-name.ts';
import type { Services } from '../../services.tsx';
import type { FolderJob } from './folder-changes.ts';
import { type FolderState, folderStatus } from './folder-status.ts';
import type { FolderMessage } from './markdown-folder-worker.ts';

const PAUSE_MS = 5_000;
/** A drive that is back, a deleted file and a picture that has arrived give no sign. */
const RECHECK_MS = 5 * 60_000;
const MOST_NAMED = 5;

/** Resolves with the titles of unreadable meetings. A failed write ends no pass: it rejects once the other files are written. */
function runWorker(
  job: FolderJob,
  write: (updates: FolderUpdate[]) => Promise<null>,
  signal: AbortSignal,
): Promise<readonly string[]> {
  signal.throwIfAborted();
  const worker = new Worker(new URL('./markdown-folder-worker.ts', import.meta.url), { type: 'module' });
  return new Promise<readonly string[]>((resolve, reject) => {
    signal.addEventListener('abort', reject);
    worker.onerror = () => reject(new Error(t('desktop.error.internal')));
    const errors: unknown[] = [];
    worker.onmessage = ({ data }: MessageEvent<FolderMessage>) => {
      if ('updates' in data)
        void write(data.updates)
          .catch((error: unknown) => errors.push(error))
          .then(() => worker.postMessage(null));
      else if (errors.length > 0) reject(errors[0]);
      else resolve(data.unreadable);
    };
    worker.postMessage({ ...job, database: libraryName() });
  }).finally(() => worker.terminate());
}

function sentence(kind: 'held' | 'exposed' | 'unreadable', all: readonly string[]): readonly string[] {
  const [names, count] = [all.slice(0, MOST_NAMED).join(', '), all.length - MOST_NAMED];
  const listed = count > 0 ? t('publish.warning.more', { names, count }) : names;
  return all.length > 0 ? [t(`desktop.folder.stale.${kind}`, { names: listed })] : [];
}

function describeHeld({ held }: MarkdownFolder): readonly string[] {
  return [
    ...sentence(
      'exposed',
      held.flatMap(({ path, mayExpose }) => (mayExpose ? path : [])),
    ),
    ...sentence(
      'held',
      held.flatMap(({ path, mayExpose }) => (mayExpose ? [] : path)),
    ),
  ];
}

/** `warn` is told each problem once, until it is solved. */
export function syncFolders(
  disk: MarkdownFolders,
  { library, host, now }: Pick<Services, 'library' | 'host' | 'now'>,
  warn: (text: string) => void,
): Dispose {
  const failures = new Map<string, readonly string[]>();
  const later = debounce(() => void run(), PAUSE_MS);
  let pass: AbortController | null = null;
  let unwatch: Dispose | undefined;
  let [waiting, isStopped] = [0, false];
  let retries = 0;
  let queue: Promise<unknown> = Promise.resolve();

  function postpone(): void {
    pass?.abort();
    later();
  }
  function onChange(): void {
    folderStatus.setState({ isBehind: true });
    retries = 0;
    postpone();
  }
  function onKey(): void {
    if (waiting === 0 && (pass || later.isPending())) postpone();
  }

  async function list(): Promise<readonly FolderState[]> {
    const folders = (await disk.list(null)).map((each) => ({
      ...each,
      problems: failures.get(each.id)?.concat(describeHeld(each)),
    }));
    if (isStopped) return [];
    const told = folderStatus.getState().folders.flatMap(({ problems = [] }) => problems);
    for (const text of folders.flatMap(({ problems = [] }) => problems)) if (!told.includes(text)) warn(text);
    folderStatus.setState({ folders });
    if (folders.length > 0) unwatch ??= library.watch(onChange);
    return folders;
  }

  /** Resolves with false when it was interrupted. */
  async function runPass(): Promise<boolean> {
    later.cancel();
    pass = new AbortController();
    const { signal } = pass;
    for (const choice of await list()) {
      const folder = choice.id;
      try {
        const job = { choice, entries: await disk.scan(folder), now: now() };
        const titles = await runWorker(job, (updates) => disk.write({ folder, updates }), signal);
        failures.set(
          folder,
          sentence(
            'unreadable',
            titles.map((title) => title || t('common.untitledMeeting')),
          ),
        );
      } catch (error) {
        if (signal.aborted) break;
        // A full disk is one problem, whichever file meets it.
        const reason = Object(error).code === 'disk-full' ? t('desktop.file.diskFull') : errorText(error);
        failures.set(folder, [t('desktop.folder.failed', { reason })]);
      }
    }
    const folders = signal.aborted ? [] : await list();
    // Most locks are brief, and the file may hold confidential text.
    if (!signal.aborted && folders.some(({ problems }) => problems?.length))
      later.after(exponentialBackoff(retries++, PAUSE_MS, RECHECK_MS));
    pass = null;
    folderStatus.setState({ isBehind: signal.aborted });
    return !signal.aborted;
  }

  function run(): Promise<unknown> {
    queue = queue.then(runPass).catch(console.error);
    return queue;
  }

  async function update(): Promise<void> {
    onChange();
    waiting += 1;
    while ((await run()) === false);
    waiting -= 1;
  }

  const timer = setInterval(later, RECHECK_MS);
  const offQuit = host.shell?.beforeQuit(update);
  window.addEventListener('keydown', onKey, true);
  list().then(() => isStopped || folderStatus.setState({ update }), console.error);
  return () => {
    isStopped = true;
    pass?.abort();
    clearInterval(timer);
    window.removeEventListener('keydown', onKey, true);
    for (const off of [later.cancel, unwatch, offQuit]) off?.();
  };
}
