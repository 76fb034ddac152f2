// Hands a copy on: as an email with the PDF, or the PDF alone. A menu has the ways for the summary alone.

import { Paperclip } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import { currentRegion } from '../../../shared/domain/calendar/region.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { errorText, formatList, t } from '../../../shared/i18n/translate.ts';
import { exportName } from '../../../shared/publish/export-copy.ts';
import { EXPORT_FORMATS } from '../../../shared/publish/export-formats.ts';
import { stillUnreachable, withAddresses } from '../../../shared/publish/mail/addresses.ts';
import { fitsMailto, MAX_SUBJECT } from '../../../shared/publish/mail/draft.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import {
  mailtoLink,
  recipientsOf,
  unreachableOf,
  writeEml,
} from '../../../shared/publish/mail/write-mail.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { copyRichText, copyText } from '../../platform/copy-text.ts';
import type { Host } from '../../platform/host.ts';
import { ownPage } from '../../platform/invite-address.ts';
import { mailtoReaches } from '../../platform/mailto.ts';
import { pasteRecipients } from '../../platform/paste-recipients.ts';
import { linkBack } from '../../session/access/link-back.ts';
import { useSharingStates } from '../../session/library/rooms/use-sharing-states.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useFixNumbers } from '../../session/meeting/use-fix-numbers.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { DoubtList } from '../../ui/display/doubt-list.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { MenuButton } from '../../ui/overlays/menu.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { changedOptions } from './changed-options.ts';
import { CopyWarnings } from './copy-warnings.tsx';
import { SaveStatus } from './export-progress.tsx';
import type { CopyOptions, Outgoing } from './outgoing.ts';
import { usePublishFirst } from './publish-first.tsx';
import styles from './publish-view.module.css';
import { QuestionList } from './questions/question-list.tsx';
import { useDoubts } from './use-doubts.ts';
import { useMailEdits } from './use-mail-edits.ts';
import { keptRecipients, useKeepRecipients } from './use-recipients.ts';
import { useSave } from './use-save.ts';

export function SendDialog(props: {
  readonly outgoing: Outgoing;
  readonly options: CopyOptions;
  /** The options that a version keeps, if one is published from here. */
  readonly versionOptions: PublishOptions;
  readonly itemPath: (item: ItemId) => string;
  /** `madeCopy`: something was copied, saved or handed to the mail app. */
  readonly onClose: (madeCopy: boolean) => void;
}) {
  const { outgoing, options } = props;
  const { record, series } = outgoing;
  const { host } = useServices();
  const saving = useSave(series);
  const { show } = useToasts();
  const fixNumbers = useFixNumbers(show);
  const keepRecipients = useKeepRecipients(series, options);
  const [status, setStatus] = useState<MessageKey>(
    host.openMail ? 'publish.send.hintDesktop' : 'publish.send.hint',
  );
  const [{ id }, sharingOf] = [useOpenMeeting(), useSharingStates()];
  // A closed session has no page of its own to lead to.
  const mailLink = options.partOf ? undefined : linkBack(id, series, sharingOf, ownPage(), 'meeting');
  const usual = useMemo(() => redact(record, { ...options, mailLink }), [record, options, mailLink]);
  const [edits, setEdits] = useMailEdits(record, usual);
  const original = useMemo(() => summarize(usual), [usual]);
  const typed = edits.to === undefined ? undefined : withAddresses(edits.to, record.people);
  const to = typed ?? keptRecipients(series, options);
  const recipients = edits.to ?? to ?? recipientsOf(usual).join(', ');
  const copy = {
    ...usual,
    options: { ...options, mailLink, mail: { ...edits, ...(to !== undefined && { to }) } },
  };
  const unreachable = keptRecipients(series, options)
    ? []
    : stillUnreachable(unreachableOf(usual), edits.to ?? '', recipientsOf(usual));
  const invalid = edits.to === undefined ? [] : unreachableOf(copy);
  // The edited text may hold what was marked confidential or deleted since, so it goes nowhere until the user has decided.
  const isOutdated = edits.basis !== undefined && edits.basis !== original.text;
  const madeCopy = useRef(false);
  const toField = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const copyFormatted = (): void => {
    const { html, markdown } = summarize(copy);
    void copyRichText(html, markdown).then(report);
  };

  const done = (result: MessageKey): void => {
    madeCopy.current = true;
    if (typed !== undefined && invalid.length === 0) keepRecipients?.(typed);
    setStatus(result);
  };
  const report = (copied: boolean): void => {
    if (copied) {
      fixNumbers(outgoing.numbered);
      done('publish.send.copied');
    } else setStatus('publish.send.copyFailed');
  };
  const openMailApp = (): void => {
    const { href, isShortened } = mailtoLink(copy);
    if (!fitsMailto(href)) setStatus('publish.send.tooMany');
    else {
      fixNumbers(outgoing.numbered);
      host.openExternal(href);
      done(isShortened ? 'publish.send.shortened' : 'publish.send.opened');
    }
  };
  const draftWithoutPdf = async (): Promise<void> => {
    const bytes = new TextEncoder().encode(writeEml(copy));
    const file = { name: exportName('eml', record, options), type: EXPORT_FORMATS.eml.mediaType, bytes };
    fixNumbers(outgoing.numbered);
    if (host.openMail) {
      await host.openMail(file);
      done('publish.send.opened');
    } else if ((await host.saveFile(file)) === 'saved') done('publish.send.draftSaved');
  };
  const makeDraft = async (open?: Host['openMail']): Promise<void> => {
    if (await saving.save('eml', copy.options, open))
      done(open ? 'publish.send.draftOpened' : 'publish.send.draftSaved');
  };
  const savePdf = async (): Promise<void> => {
    if (await saving.save('pdf', options)) done('publish.send.pdfSaved');
  };
  const ways = {
    saveDraft: () => makeDraft(),
    openDraft: () => makeDraft(host.openMail),
    withoutPdf: () =>
      mailtoReaches(recipientsOf(copy))
        ? openMailApp()
        : draftWithoutPdf().catch((error: unknown) => show({ text: errorText(error), tone: 'warn' })),
    copy: copyFormatted,
    copyMarkdown: () => copyText(summarize(copy).markdown).then(report),
    pdf: savePdf,
  };
  // Publishing can change the summary that was edited, too.
  const { offer, send: sendNow } = usePublishFirst(
    outgoing,
    options,
    props.versionOptions,
    (way: keyof typeof ways) => {
      if (way === 'pdf' || !isOutdated) void ways[way]();
    },
  );
  const doubts = useDoubts(useMemo(() => [{ outgoing, options }], [outgoing, options]));
  const send = (way: keyof typeof ways): void => void (doubts.mayLeave() && sendNow(way));
  const mail = (way: 'saveDraft' | 'openDraft' | 'withoutPdf'): void =>
    invalid.length > 0 ? toField.current?.focus() : send(way);
  const toHint = (): string | undefined => {
    if (unreachable.length === 0) return keepRecipients ? t('publish.send.toKept') : undefined;
    if (recipientsOf(usual).length === 0) return t('publish.send.noAddresses');
    return t('publish.send.noAddressOf', { names: formatList(unreachable) });
  };
  const close = (): void => {
    saving.cancel();
    props.onClose(madeCopy.current);
  };
  return (
    <Dialog
      title={t(`publish.send.title.${options.what}`)}
      size="md"
      onClose={close}
      footer={
        <>
          <div className={styles.outcome}>
            <SaveStatus saving={saving} />
            <p role="status">{t(status)}</p>
          </div>
          <MenuButton
            label={t('publish.send.more')}
            variant="quiet"
            className={styles.more}
            isDisabled={isOutdated}
            items={[
              ...(host.openMail
                ? [{ label: t('publish.send.saveDraft'), onAction: () => mail('saveDraft') }]
                : []),
              { label: t('publish.send.withoutPdf'), onAction: () => mail('withoutPdf') },
              { label: t('publish.send.copy'), onAction: () => send('copy') },
              { label: t('publish.send.copyMarkdown'), onAction: () => send('copyMarkdown') },
            ]}
          />
          <Button onPress={() => send('pdf')}>{t('publish.save.pdf')}</Button>
          <Button
            variant="primary"
            autoFocus={recipients !== ''}
            isDisabled={isOutdated}
            onPress={() => mail('openDraft')}
          >
            {t(host.openMail ? 'publish.send.openDraft' : 'publish.send.saveDraft')}
          </Button>
        </>
      }
    >
      <div className={styles.meaning}>
        <DoubtList {...doubts.list} />
        <CopyWarnings outgoing={outgoing} format="pdf" options={options} />
        {!options.version && <QuestionList record={record} scope={options} itemPath={props.itemPath} />}
        {offer}
        <TextField
          label={t('publish.send.to')}
          inputRef={toField}
          onPaste={pasteRecipients}
          autoFocus={recipients === ''}
          value={recipients}
          onChange={(to) => setEdits({ ...edits, to })}
          description={toHint()}
          error={
            invalid.length === 0 ? undefined : t('publish.send.invalid', { entries: formatList(invalid) })
          }
        />
        <TextField
          label={t('publish.send.subject')}
          maxLength={MAX_SUBJECT}
          value={edits.subject ?? original.subject}
          description={
            usual.isConfidential
              ? t('publish.send.subjectMark', { mark: usual.t('confidential') })
              : undefined
          }
          onChange={(subject) => setEdits({ ...edits, subject })}
        />
        <TextField
          label={t('publish.send.summary')}
          multiline
          translate="no"
          rows={6}
          value={edits.text ?? original.text}
          onChange={(text) => setEdits({ basis: original.text, ...edits, text })}
        />
        <div className={styles.attached}>
          <Paperclip role="img" aria-hidden={false} aria-label={t('publish.send.attached')} />
          <div>
            <span translate="no">{exportName('pdf', record, options)}</span>
            <p className={styles.changes}>
              {changedOptions(record, 'pdf', options, currentRegion().paper).join(' · ')}
            </p>
          </div>
        </div>
        {Object.keys(edits).length > 0 && (
          <Strip
            boxed
            tone={isOutdated ? 'warn' : 'neutral'}
            role="status"
            actions={
              <>
                {isOutdated && (
                  <Button size="sm" onPress={() => setEdits({ ...edits, basis: original.text })}>
                    {t('publish.send.keep')}
                  </Button>
                )}
                <Button size="sm" onPress={() => setEdits({})}>
                  {t('publish.send.discard')}
                </Button>
              </>
            }
          >
            {isOutdated
              ? t('publish.send.outdated')
              : t(keepRecipients && edits.to !== undefined ? 'publish.send.editedTo' : 'publish.send.edited')}
          </Strip>
        )}
      </div>
    </Dialog>
  );
}
