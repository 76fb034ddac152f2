// Before a transcript is removed, asks whether to print the lines that seem to quote its confidential talk. Without the
// transcript, nothing could find them again.

import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { answerDoubt } from '../../../../shared/doc/commands/answer-doubt.ts';
import { removeAttachment } from '../../../../shared/doc/commands/attachments.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import type { Doubt } from '../../../../shared/domain/doubts/answers.ts';
import type { CuesByFile } from '../../../../shared/domain/files/confidential-quotes.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { quoteDoubts } from '../../../../shared/publish/doubts/screen-meeting.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { DoubtList, leadToDoubts } from '../../../ui/display/doubt-list.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';

const isOpen = ({ print }: Doubt): boolean => print === null;

/** Removes the transcript at once where it has no open doubt. */
export function RemovalQuestions(props: {
  readonly file: Attachment;
  readonly cues: CuesByFile;
  readonly onClose: () => void;
}): ReactNode {
  const { file, cues, onClose } = props;
  const { doc, undo } = useOpenMeeting();
  const undoable = useUndoToast(undo);
  const box = useRef<HTMLElement>(null);
  const read = (): readonly Doubt[] => quoteDoubts(readRecord(doc), file, cues);
  const [doubts, setDoubts] = useState(read);
  const [asks] = useState(() => doubts.some(isOpen));
  const remove = (): void => {
    // A colleague may have added a quotation meanwhile.
    const now = read();
    setDoubts(now);
    if (now.some(isOpen)) leadToDoubts(box.current);
    else {
      if (removeAttachment(doc, file.id)) undoable(t('attachments.removed', { name: file.name }));
      onClose();
    }
  };
  const removeUnasked = useEffectEvent(() => void (asks || remove()));
  useEffect(() => removeUnasked(), []);
  const answer = (doubt: Doubt, print: boolean): void => {
    answerDoubt(doc, doubt, print);
    setDoubts(read());
  };
  return (
    (asks || doubts.some(isOpen)) && (
      <Dialog
        title={t('attachments.transcript.removeTitle', { name: file.name })}
        onClose={onClose}
        action={{ label: t('attachments.transcript.remove'), onPress: remove }}
      >
        <DoubtList doubts={doubts} onAnswer={answer} box={box} />
      </Dialog>
    )
  );
}
