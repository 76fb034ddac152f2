// Asks who may read a confidential item: the ticked people, in a closed session, or everybody who is invited.

import { type ReactNode, useState } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import type { Candidate, ClosingPreview } from '../../../session/closed/closed-types.ts';
import { itemTitle } from '../../../session/meeting/agenda/item-title.ts';
import { orThrow } from '../../../session/meeting/closed/or-throw.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { RadioGroup } from '../../../ui/controls/radio-group.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useSubmit } from '../../../ui/use-submit.ts';
import styles from './closed.module.css';
import { ReaderTicks } from './reader-ticks.tsx';
import { readerList } from './reader-words.ts';
import { useLoaded } from './use-loaded.ts';

export interface ReadersQuestionProps {
  readonly item: ItemId;
  /** The user did not ask for it, so a key that was meant for something else must not answer it. */
  readonly isUnasked?: boolean;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

export function ReadersQuestion(props: ReadersQuestionProps): ReactNode {
  const { closed } = useOpenMeeting();
  const loaded = useLoaded(
    () => Promise.all([closed.candidates(), closed.preview(props.item)]),
    props.onClose,
  );
  return loaded && <Question {...props} candidates={loaded[0]} preview={loaded[1]} />;
}

function Question(
  props: ReadersQuestionProps & {
    readonly candidates: readonly Candidate[];
    readonly preview: ClosingPreview;
  },
): ReactNode {
  const { item, candidates, preview } = props;
  const { closed, meeting } = useOpenMeeting();
  // Closing takes the title out of this meeting while the dialog is still open.
  const [title] = useState(() => itemTitle(meeting.getState().days, item) ?? '');
  const [who, setWho] = useState<'ticked' | 'everybody' | null>(preview.refusal ? null : 'ticked');
  const [ticked, setTicked] = useState<readonly string[]>(() =>
    candidates.filter(({ doubt, isMe }) => isMe || doubt === null).map(({ id }) => id),
  );
  const [erasesVersions, setErasesVersions] = useState(false);
  const { busy, problem, submit } = useSubmit();
  const closes = who === 'ticked';
  const answer = async (): Promise<void> => {
    await orThrow(closes ? closed.close(item, ticked, { erasesVersions }) : closed.leaveOpen(item));
    props.onDone();
  };
  const outsiders = candidates.filter(({ id, role, isMe }) => role && !isMe && !ticked.includes(id));
  const effects = [
    outsiders.length > 0 &&
      t('closed.ask.received', { names: readerList(outsiders), count: outsiders.length }),
    preview.hasWords && t('closed.ask.erases'),
    preview.files.length > 0 && t('closed.ask.files', { names: formatList(preview.files) }),
    preview.isStanding && t('closed.ask.standing'),
    preview.hasCopies && t('closed.ask.copies'),
  ].filter((words) => words !== false);
  return (
    <Dialog
      title={t('closed.ask.title', { title })}
      role="alertdialog"
      size="sm"
      onClose={props.onClose}
      action={{
        label: t(closes ? 'closed.ask.close' : 'closed.ask.leaveOpen'),
        autoFocus: !props.isUnasked,
        isDisabled: who === null || (closes && preview.versions > 0 && !erasesVersions),
        onPress: () => busy || submit(answer),
      }}
    >
      <div className={styles.body} aria-busy={busy}>
        <RadioGroup
          label={t('closed.readers')}
          value={who}
          onChange={setWho}
          options={[
            { id: 'ticked', label: t('closed.ask.ticked'), disabled: preview.refusal !== null },
            { id: 'everybody', label: t('closed.ask.everybody'), hint: t('closed.ask.everybodyHint') },
          ]}
        />
        {preview.refusal && <p>{t(`closed.refused.${preview.refusal}`)}</p>}
        {closes && (
          <>
            <ReaderTicks candidates={candidates} ticked={ticked} onChange={setTicked} />
            <p>{t('closed.ask.othersSee')}</p>
            {effects.length > 0 && <p role="status">{effects.join(' ')}</p>}
            {preview.versions > 0 && (
              <Checkbox
                label={t('closed.ask.versions', { count: preview.versions })}
                checked={erasesVersions}
                onChange={setErasesVersions}
              />
            )}
          </>
        )}
        {problem && (
          <p className={styles.problem} role="status">
            {problem}
          </p>
        )}
      </div>
    </Dialog>
  );
}
