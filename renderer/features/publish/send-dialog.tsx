// Hands the summary on: as a mail draft with the PDF, through the mail program without it, or by the clipboard.

import { useMemo, useState } from 'react';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { isMailAddress, mailtoLink, recipientsOf } from '../../../shared/publish/mail/write-mail.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { countConfidential } from '../../../shared/publish/without-confidential.ts';
import { copyRichText, copyText } from '../../platform/copy-text.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Strip } from '../../ui/strip.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { ConflictWarning } from './conflict-warning.tsx';
import { SaveStatus } from './export-progress.tsx';
import styles from './publish-view.module.css';
import { useSave } from './use-save.ts';

export function SendDialog(props: {
  readonly record: MeetingRecord;
  readonly options: PublishOptions;
  readonly onClose: () => void;
}) {
  const { record, options } = props;
  const { host } = useServices();
  const saving = useSave(record);
  const [status, setStatus] = useState<MessageKey>('publish.send.hint');
  const copy = useMemo(() => redact(record, options), [record, options]);
  const summary = useMemo(() => summarize(copy), [copy]);
  const unreachable = copy.recipients.filter((address) => !isMailAddress(address)).length;

  const report = (copied: boolean): void =>
    setStatus(copied ? 'publish.send.copied' : 'publish.send.copyFailed');
  const openMailApp = (): void => {
    const { href, isShortened } = mailtoLink(copy);
    host.openExternal(href);
    setStatus(isShortened ? 'publish.send.shortened' : 'publish.send.opened');
  };
  const saveDraft = async (): Promise<void> => {
    if (await saving.save('eml', options)) setStatus('publish.send.draftSaved');
  };
  const close = (): void => {
    saving.cancel();
    props.onClose();
  };
  return (
    <Dialog
      title={t(`publish.send.title.${options.what}`)}
      size="lg"
      isOpen
      onOpenChange={(isOpen) => !isOpen && close()}
      footer={
        <div className={styles.ways}>
          <Button onPress={() => void copyRichText(summary.html, summary.markdown).then(report)}>
            {t('publish.send.copy')}
          </Button>
          <Button onPress={() => void copyText(summary.markdown).then(report)}>
            {t('publish.send.copyMarkdown')}
          </Button>
          <Button onPress={openMailApp}>{t('publish.send.withoutPdf')}</Button>
          <Button variant="primary" autoFocus onPress={() => void saveDraft()}>
            {t('publish.send.saveDraft')}
          </Button>
        </div>
      }
    >
      <ConflictWarning record={record} />
      <div className={styles.meaning}>
        {options.confidential && countConfidential(record) > 0 && (
          <Strip tone="warn" boxed>
            {t('publish.send.confidential')}
          </Strip>
        )}
        <TextField
          label={t('publish.send.to')}
          isReadOnly
          value={recipientsOf(copy).join(', ')}
          description={unreachable === 0 ? undefined : t('publish.send.noAddress', { count: unreachable })}
        />
        <TextField label={t('publish.send.subject')} isReadOnly value={summary.subject} />
        <TextField
          label={t('publish.send.summary')}
          isReadOnly
          multiline
          translate="no"
          rows={11}
          value={summary.text}
        />
        <SaveStatus saving={saving} />
        <p role="status" className={styles.whole}>
          {t(status)}
        </p>
      </div>
    </Dialog>
  );
}
