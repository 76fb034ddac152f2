// Hands a reminder of overdue action items to the mail app.

import { type ReactNode, useCallback, useMemo, useRef, useState } from 'react';
import { displayLanguage } from '../../../../shared/domain/calendar/region.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { LANGUAGES } from '../../../../shared/domain/language.ts';
import type { Task } from '../../../../shared/domain/registers/tasks.ts';
import { type Registers, seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import { errorText, formatList, t } from '../../../../shared/i18n/translate.ts';
import { readAddresses, stillUnreachable, withAddresses } from '../../../../shared/publish/mail/addresses.ts';
import { emlOf, fitsMailto, MAX_SUBJECT, mailtoOf } from '../../../../shared/publish/mail/draft.ts';
import { editedLines, writeBody } from '../../../../shared/publish/mail/mail-body.ts';
import { editsAfterChoice, type Reminder, writeReminder } from '../../../../shared/publish/mail/reminder.ts';
import type { MailEdits } from '../../../../shared/publish/publish-options.ts';
import { copyRichText } from '../../../platform/copy-text.ts';
import { ownPage } from '../../../platform/invite-address.ts';
import { mailtoReaches } from '../../../platform/mailto.ts';
import { pasteRecipients } from '../../../platform/paste-recipients.ts';
import { linkBack } from '../../../session/access/link-back.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { useUnsubmitted } from '../../../ui/editing/use-draft.ts';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { isMine, type Self } from '../model/mine.ts';
import styles from './task-list.module.css';

export function RemindDialog(props: {
  /** The series, or the meeting where there is none. */
  readonly id: MeetingId;
  readonly name: string;
  readonly tasks: readonly Task[];
  /** How many more are overdue, but have nobody to remind. */
  readonly unassigned: number;
  readonly all: Registers;
  readonly self: Self;
  readonly onClose: () => void;
}): ReactNode {
  const { id, name, tasks, all, self } = props;
  const { host, now } = useServices();
  const sharingOf = useSharingStates();
  const [edits, setEdits] = useState<MailEdits>({});
  const [leftOut, setLeftOut] = useState<readonly string[]>([]);
  const [status, setStatus] = useState('');
  useUnsubmitted(status === '' && Object.keys(edits).length > 0);
  const toField = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const language = LANGUAGES.find((each) => displayLanguage().startsWith(each)) ?? 'en';
  const series = useMemo(() => seriesIn(all, id), [all, id]);
  const [only, other] = new Set(tasks.map(({ of }) => of.meeting));
  const link = linkBack(other ? null : (only ?? null), series, sharingOf, ownPage());
  const write = useCallback(
    (leftOut: readonly string[]): Reminder => {
      // The team's list has the best addresses, and then the latest meeting.
      const team = [...(series.document ? [series.document] : []), ...series.all.toReversed()];
      return writeReminder(tasks, team, {
        name,
        language,
        link,
        leftOut,
        isSender: (task, id) => isMine(task, [id], self),
      });
    },
    [tasks, series, name, language, link, self],
  );
  const reminder = useMemo(() => write(leftOut), [write, leftOut]);
  const choose = (key: string, isChosen: boolean): void => {
    const next = isChosen ? leftOut.filter((each) => each !== key) : [...leftOut, key];
    setLeftOut(next);
    setEdits(editsAfterChoice(edits, reminder, write(next), language));
  };
  const isForNobody = leftOut.length > 0 && reminder.people.every(({ key }) => leftOut.includes(key));
  const original = writeBody(reminder.lines, language, null).text;
  const { to = reminder.to.join(', '), subject = reminder.subject, text = original } = edits;
  const { valid, invalid } = readAddresses(
    withAddresses(to, (series.document ?? series.all.at(-1))?.people ?? []),
  );
  const unreachable = stillUnreachable(reminder.unreachable, to, reminder.to);
  const body = writeBody(editedLines(reminder.lines, text, language), language, null);

  const send = async (): Promise<void> => {
    if (invalid.length > 0) return toField.current?.focus();
    const draft = { ...body, to: valid, subject, language, link };
    const { href, isShortened } = mailtoOf(draft);
    if (!isShortened && fitsMailto(href) && mailtoReaches(valid)) {
      host.openExternal(href);
      return setStatus(t('actions.remind.opened'));
    }
    // A `mailto:` link would cut off somebody's action items or miss recipients, so the reminder becomes an .eml file.
    const bytes = new TextEncoder().encode(emlOf(draft, now()));
    const file = { name: `${t('actions.remind.file')}.eml`, type: 'message/rfc822', bytes };
    if (host.openMail) {
      await host.openMail(file);
      setStatus(t('actions.remind.opened'));
    } else if ((await host.saveFile(file)) === 'saved') setStatus(t('publish.send.draftSaved'));
  };
  const copy = async (): Promise<void> =>
    setStatus(
      t((await copyRichText(body.html, body.text)) ? 'actions.remind.copied' : 'publish.send.copyFailed'),
    );
  return (
    <Dialog
      title={t('actions.remind.title')}
      size="md"
      onClose={props.onClose}
      footer={
        <>
          <p role="status" className={styles.sent}>
            {status}
          </p>
          <Button isDisabled={isForNobody} onPress={() => void copy()}>
            {t('actions.remind.copy')}
          </Button>
          <Button
            variant="primary"
            isDisabled={isForNobody}
            autoFocus={to !== ''}
            onPress={() => void send().catch((error: unknown) => setStatus(errorText(error)))}
          >
            {t('publish.send.openDraft')}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        {(reminder.people.length > 1 || isForNobody) && (
          <fieldset className={styles.reminded}>
            <legend>{t('actions.remind.whom')}</legend>
            {reminder.people.map(({ key, name }) => (
              <Checkbox
                key={key}
                label={name}
                checked={!leftOut.includes(key)}
                onChange={(isChosen) => choose(key, isChosen)}
              />
            ))}
          </fieldset>
        )}
        {reminder.removed.length > 0 && (
          <p>{t('actions.remind.removed', { names: formatList(reminder.removed) })}</p>
        )}
        {props.unassigned > 0 && <p>{t('actions.remind.unassigned', { count: props.unassigned })}</p>}
        <TextField
          label={t('publish.send.to')}
          inputRef={toField}
          onPaste={pasteRecipients}
          autoFocus={to === ''}
          value={to}
          onChange={(to) => setEdits({ ...edits, to })}
          description={
            unreachable.length > 0
              ? t('publish.send.noAddressOf', { names: formatList(unreachable) })
              : undefined
          }
          error={invalid.length > 0 ? t('publish.send.invalid', { entries: formatList(invalid) }) : undefined}
        />
        <TextField
          label={t('publish.send.subject')}
          maxLength={MAX_SUBJECT}
          value={subject}
          onChange={(subject) => setEdits({ ...edits, subject })}
        />
        <TextField
          label={t('actions.remind.message')}
          multiline
          translate="no"
          rows={10}
          value={text}
          onChange={(text) => setEdits({ ...edits, text })}
        />
      </div>
    </Dialog>
  );
}
