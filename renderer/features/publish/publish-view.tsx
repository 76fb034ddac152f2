// Publish: format and options on the left, the exported pages themselves on the right.

import { FileDown, Send } from 'lucide-react';
import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { currentRegion, displayLanguage } from '../../../shared/domain/calendar/region.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { isLanguage } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { isRedacted } from '../../../shared/publish/export-formats.ts';
import { hasMinutes } from '../../../shared/publish/publish-options.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/button.tsx';
import { Kbd } from '../../ui/kbd.tsx';
import { type Choices, optionsOf, partsKey } from './choices.ts';
import { CompleteFileNote } from './complete-file-note.tsx';
import { ConflictWarning } from './conflict-warning.tsx';
import { SaveStatus } from './export-progress.tsx';
import { FormatCards } from './format-cards.tsx';
import { MinutesState } from './minutes-state.tsx';
import { MissingList } from './missing-list.tsx';
import { Preview } from './preview.tsx';
import { PrintSheet } from './print-sheet.ts';
import { PublishOptionsForm } from './publish-options-form.tsx';
import styles from './publish-view.module.css';
import { SendDialog } from './send-dialog.tsx';
import { type Choose, useChoices } from './use-choices.ts';
import { useSave } from './use-save.ts';

export interface PublishViewProps {
  readonly record: MeetingRecord;
  readonly itemPath: (item: ItemId) => string;
  /** Where history shows what changed between a version of this computer and now. */
  readonly changesHref: (version: string) => string;
  /** A PDF was asked for elsewhere (Ctrl P): made once, then answered. */
  readonly pdfWished: boolean;
  readonly onPdfAnswered: () => void;
  /** Opens with the Send dialog for the minutes, as offered at the end of a meeting. */
  readonly sendsMinutes: boolean;
}

export function PublishView(props: PublishViewProps) {
  const [choices, choose] = useChoices(props.record.meta.series);
  // Nothing is shown or saved with the defaults while the kept choices are being read.
  return choices && <Publish {...props} choices={choices} choose={choose} />;
}

function Publish(props: PublishViewProps & { readonly choices: Choices; readonly choose: Choose }) {
  const { record, choices, choose, pdfWished } = props;
  const { now, ownZone } = useServices();
  const saving = useSave(record, choices.meeting.omitDeleted);
  const withdrawConfidential = (): void => {
    if (choices.meeting.confidential) choose('meeting', { confidential: false });
  };
  const save = async (...what: Parameters<typeof saving.save>): Promise<void> => {
    if (await saving.save(...what)) withdrawConfidential();
  };
  const [sending, setSending] = useState<'minutes' | 'chosen' | null>(props.sendsMinutes ? 'minutes' : null);
  const format = choices.meeting.format ?? 'pdf';
  const { paper, clock, dateOrder } = currentRegion();
  const language = displayLanguage();
  const { options, pdfOptions, minutesOptions } = useMemo(() => {
    const usual = { now: now(), paper };
    const user = {
      ownZone,
      region: { clock, dateOrder },
      fallbackLanguage: isLanguage(language) ? language : 'en',
    };
    return {
      options: { ...optionsOf(choices, format, record, usual), ...user },
      pdfOptions: { ...optionsOf(choices, 'pdf', record, usual), ...user },
      minutesOptions: { ...optionsOf({ ...choices, meeting: {} }, 'pdf', record, usual), ...user },
    };
  }, [choices, format, record, now, ownZone, paper, clock, dateOrder, language]);

  const savePdf = useEffectEvent(() => {
    props.onPdfAnswered();
    void save('pdf', pdfOptions);
  });
  useEffect(() => {
    if (pdfWished) savePdf();
  }, [pdfWished]);

  return (
    <div className={styles.view}>
      <PrintSheet options={pdfOptions} />
      <section className={styles.options} aria-label={t('publish.options')}>
        <div className={styles.scroll}>
          <h1>{t(`publish.heading.${options.what}`)}</h1>
          <ConflictWarning record={record} itemPath={props.itemPath} />
          {hasMinutes(pdfOptions.what) && <MinutesState record={record} changesHref={props.changesHref} />}
          <FormatCards value={format} onChange={(id) => choose('meeting', { format: id })} />
          <hr className={styles.rule} />
          {isRedacted(format) ? (
            <PublishOptionsForm
              record={record}
              format={format}
              options={options}
              choices={choices}
              choose={choose}
            />
          ) : (
            <CompleteFileNote
              format={format}
              record={record}
              omitDeleted={choices.meeting.omitDeleted ?? false}
              onOmitDeleted={(omitDeleted) => choose('meeting', { omitDeleted })}
            />
          )}
          <MissingList record={record} what={partsKey(options.what)} itemPath={props.itemPath} />
        </div>
        <div className={styles.foot}>
          <SaveStatus saving={saving} />
          <Button variant="primary" size="lg" icon={<FileDown />} onPress={() => void save(format, options)}>
            {t(`publish.save.${format}`)}
            {format === 'pdf' && <Kbd keys="Ctrl P" inherit />}
          </Button>
          <Button icon={<Send />} onPress={() => setSending('chosen')}>
            {t('publish.sendOrCopy')}
          </Button>
        </div>
      </section>
      <Preview format={format} record={record} options={options} />
      {sending && (
        <SendDialog
          record={record}
          options={sending === 'minutes' ? minutesOptions : pdfOptions}
          onClose={(madeCopy) => {
            setSending(null);
            if (madeCopy) withdrawConfidential();
          }}
        />
      )}
    </div>
  );
}
