// Hands the summary on: as a mail draft with the PDF, through the mail program without it, or by the clipboard.

import { useMemo, useState } from 'react';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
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
import { WHAT_NAMES } from './publish-options-form.tsx';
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
  const [status, setStatus] = useState('Quorum prepares the e-mail; you send it from your mail app.');
  const copy = useMemo(() => redact(record, options), [record, options]);
  const summary = useMemo(() => summarize(copy), [copy]);
  const unreachable = copy.recipients.filter((address) => !isMailAddress(address)).length;

  const report = (copied: boolean): void =>
    setStatus(copied ? 'Summary copied.' : 'The clipboard could not be used.');
  const openMailApp = (): void => {
    const { href, isShortened } = mailtoLink(copy);
    host.openExternal(href);
    setStatus(
      isShortened
        ? 'The summary was shortened to fit. Use Copy summary to paste all of it.'
        : 'Handed to your mail app, without the PDF.',
    );
  };
  const saveDraft = async (): Promise<void> => {
    if (await saving.save('eml', options)) setStatus('Draft saved. Open the file to send it.');
  };
  const close = (): void => {
    saving.cancel();
    props.onClose();
  };
  return (
    <Dialog
      title={`Send ${WHAT_NAMES[options.what].toLowerCase()}`}
      size="lg"
      isOpen
      onOpenChange={(isOpen) => !isOpen && close()}
      footer={
        <div className={styles.ways}>
          <Button onPress={() => void copyRichText(summary.html, summary.markdown).then(report)}>
            Copy summary
          </Button>
          <Button onPress={() => void copyText(summary.markdown).then(report)}>Copy as Markdown</Button>
          <Button onPress={openMailApp}>E-mail without PDF</Button>
          <Button variant="primary" autoFocus onPress={() => void saveDraft()}>
            Save draft with PDF
          </Button>
        </div>
      }
    >
      <ConflictWarning record={record} />
      <div className={styles.meaning}>
        {options.confidential && countConfidential(record) > 0 && (
          <Strip tone="warn" boxed>
            Confidential items are included.
          </Strip>
        )}
        <TextField
          label="To"
          isReadOnly
          value={recipientsOf(copy).join(', ')}
          description={
            unreachable === 0
              ? undefined
              : `${unreachable} ${unreachable === 1 ? 'person has' : 'people have'} no valid e-mail address. Add addresses under People in Plan.`
          }
        />
        <TextField label="Subject" isReadOnly value={summary.subject} />
        <TextField label="Summary" isReadOnly multiline rows={11} value={summary.text} />
        <SaveStatus saving={saving} />
        <p role="status" className={styles.whole}>
          {status}
        </p>
      </div>
    </Dialog>
  );
}
