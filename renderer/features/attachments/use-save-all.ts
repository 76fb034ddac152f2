import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { archivePaths } from '../../../shared/domain/files/archive-paths.ts';
import { datesOfMeeting } from '../../../shared/domain/run/held-dates.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import { withSeries } from '../../../shared/domain/series/with-series.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { errorText, formatList, t } from '../../../shared/i18n/translate.ts';
import { datedName } from '../../../shared/publish/dated-name.ts';
import { archivedRecord } from '../../../shared/publish/gate/records.ts';
import { HostError } from '../../platform/host.ts';
import { type ZipEntry, zipFiles } from '../../platform/zip-files.ts';
import { seriesWhenRead, useRegisters } from '../../session/library/use-registers.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { todayIn } from '../../session/series/series-services.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/**
 * Saves the meeting's files as one archive, without confidential ones, and names those that are not here. `null` while the
 * series is being read, which may mark items confidential.
 */
export function useSaveAll(): (() => Promise<void>) | null {
  const { id: meeting, doc, files } = useOpenMeeting();
  const services = useServices();
  const { host, now } = services;
  const all = useRegisters();
  const toasts = useToasts();
  if (!all) return null;
  return async () => {
    const stored = readRecord(doc);
    const series = seriesOfMeeting(all, meeting, stored.meta.seriesId);
    const own = readRegister(meeting, doc, stored);
    const record = withSeries(stored, own, series, todayIn(services, stored.meta.timeZone));
    const isSeriesRead = seriesWhenRead(all, meeting, stored) !== undefined;
    const { attachments, days, meta } = archivedRecord(record, isSeriesRead);
    const paths = archivePaths(attachments, days, shownTitle);
    const entries: ZipEntry[] = [];
    const missing: string[] = [];
    for (const { id, name, sha256, date } of attachments) {
      // Only listed: nobody has it.
      if (sha256 === null) continue;
      const bytes = await files.read(sha256);
      if (bytes) entries.push({ path: paths.get(id) ?? name, bytes, date: new Date(date ?? now()) });
      else missing.push(name);
    }
    if (entries.length === 0) {
      toasts.show({ text: t('attachments.zip.empty'), tone: 'warn' });
      return;
    }
    try {
      const title = datedName(meta.title, datesOfMeeting(record).firstDay, t('common.untitledMeeting'));
      const name = `${t('attachments.zip.name', { title })}.zip`;
      const bytes = await zipFiles(entries);
      const outcome = await host.saveFile({ name, type: 'application/zip', bytes, fromOthers: true });
      if (outcome === 'cancelled') return;
    } catch (error) {
      if (!(error instanceof HostError)) throw error;
      toasts.show({ text: errorText(error), tone: 'warn' });
      return;
    }
    const hasConfidential = attachments.length < record.attachments.length;
    if (missing.length > 0) {
      const text = t('attachments.zip.withoutMissing', { names: formatList(missing), hasConfidential });
      toasts.show({ text, tone: 'warn' });
    } else if (hasConfidential) toasts.show({ text: t('attachments.zip.withoutConfidential'), tone: 'warn' });
    else toasts.show({ text: t('attachments.zip.saved'), tone: 'ok' });
  };
}
