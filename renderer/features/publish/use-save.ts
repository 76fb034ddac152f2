import { useRef, useState } from 'react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { errorText, formatList, t, translate } from '../../../shared/i18n/translate.ts';
import { EXPORT_FORMATS, type FormatId } from '../../../shared/publish/export-formats.ts';
import { describeWarnings } from '../../../shared/publish/exported.ts';
import type { SavedFile } from '../../platform/host.ts';
import { prepareCalendar } from '../../session/library/exports/sent-events.ts';
import { useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { type CopyOptions, useHandOut } from './outgoing.ts';
import { saveAs } from './save-as.ts';
import type { Stage } from './worker/messages.ts';

export interface Saving {
  /** `null` while nothing is being saved. */
  readonly stage: Stage | 'start' | null;
  readonly problem: string;
  /** True once the file is saved, or with `open`, handed to that instead. */
  save(format: FormatId, options: CopyOptions, open?: (file: SavedFile) => Promise<void>): Promise<boolean>;
  cancel(): void;
}

export function useSave(series: Series | null, isDeletedLeftOut = false): Saving {
  const services = useServices();
  const { host, now } = services;
  const { id, doc, versions, files } = useOpenMeeting();
  // Deleted text is not for a viewer to take away.
  const omitDeleted = useReadOnly() || isDeletedLeftOut;
  const handOut = useHandOut();
  const { show } = useToasts();
  const [stage, setStage] = useState<Saving['stage']>(null);
  const [problem, setProblem] = useState('');
  const running = useRef<AbortController | null>(null);
  const cancel = (): void => {
    running.current?.abort();
    running.current = null;
    setStage(null);
  };
  const save: Saving['save'] = async (format, options, open) => {
    if (running.current) return false;
    running.current = new AbortController();
    const { signal } = running.current;
    setStage('start');
    setProblem('');
    try {
      const { record, stored } = handOut(series, options.version);
      const calendar =
        format === 'ics' &&
        (await prepareCalendar(services, { meeting: id, series: series?.id }, record, options));
      const progress = { signal, onStage: setStage };
      const target = open ? { saveFile: (file: SavedFile) => open(file).then(() => 'saved' as const) } : host;
      const { outcome, warnings } = await saveAs(
        format,
        record,
        {
          ...options,
          ...(!options.version && { now: now() }),
          ...(calendar && { cancelled: calendar.cancelled }),
        },
        { host: target, files, progress, history: { id, doc, omitDeleted, stored } },
      );
      if (outcome === 'cancelled') return false;
      if (calendar) calendar.onSaved();
      // What was handed out can be found again in history. Nobody waits for that.
      if (!options.version) versions.keep('saved', EXPORT_FORMATS[format].name).catch(console.warn);
      const notes = describeWarnings(warnings, translate).join(' ');
      if (notes)
        show({ text: open ? notes : t('publish.savedWithWarnings', { warnings: notes }), tone: 'warn' });
      else if (calendar && calendar.cancelled.length > 0) {
        const times = timeFormat(services, record.meta.timeZone);
        const dates = formatList(calendar.cancelled.map(({ date }) => times.day(date, null).date('short')));
        show({ text: t('publish.savedCancelling', { dates }) });
      } else if (!open) show({ text: t('publish.saved'), tone: 'ok' });
      return true;
    } catch (error) {
      if (!signal.aborted) setProblem(errorText(error));
      return false;
    } finally {
      if (!signal.aborted) cancel();
    }
  };
  return { stage, problem, save, cancel };
}
