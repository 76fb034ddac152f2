import { useCallback } from 'react';
import { archivePaths } from '../../../shared/domain/files/archive-paths.ts';
import { fileName } from '../../../shared/domain/files/file-name.ts';
import { HostError } from '../../platform/host.ts';
import { type ZipEntry, zipFiles } from '../../platform/zip-files.ts';
import { useOpenMeeting } from '../../session/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/toast.tsx';

/** Saves all files of the meeting that are here as one archive, and names those that are not. */
export function useSaveAll(): () => Promise<void> {
  const { meeting, files } = useOpenMeeting();
  const { host, now } = useServices();
  const toasts = useToasts();
  return useCallback(async () => {
    const { attachments, days, meta } = meeting.getState();
    const paths = archivePaths(attachments, days);
    const entries: ZipEntry[] = [];
    const missing: string[] = [];
    for (const { id, name, sha256, date } of attachments) {
      // Only listed: nobody has it.
      if (sha256 === null) continue;
      const bytes = await files.read(sha256);
      if (bytes) entries.push({ path: paths.get(id) ?? name, bytes, date: new Date(date ?? now()) });
      else missing.push(name);
    }
    try {
      const name = `${fileName(meta.title)}, files.zip`;
      const bytes = await zipFiles(entries);
      const outcome = await host.saveFile({ name, type: 'application/zip', bytes, fromOthers: true });
      if (outcome === 'cancelled') return;
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      toasts.show({ text: error.message, tone: 'warn' });
      return;
    }
    if (missing.length === 0) toasts.show({ text: 'All files saved', tone: 'ok' });
    else toasts.show({ text: `Saved without ${missing.join(', ')}: not on this computer`, tone: 'warn' });
  }, [meeting, files, host, now, toasts]);
}
