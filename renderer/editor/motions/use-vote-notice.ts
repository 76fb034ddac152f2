// Tells the meeting of a new vote, and the user of a removed one: its motion keeps its words, so the loss is easily missed.

import type { Editor, EditorEvents } from '@tiptap/core';
import { use, useEffect } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { ToastContext } from '../../ui/overlays/toast.tsx';
import { VotingContext } from '../../ui/text/voting.ts';
import { removesVote } from '../line-guard.ts';
import { RECORDS_VOTE } from './motions.ts';

export function useVoteNotice(editor: Editor | null): void {
  const toasts = use(ToastContext);
  const { noteVote } = use(VotingContext);
  useEffect(() => {
    const tell = ({ transaction }: EditorEvents['transaction']): void => {
      const motion = transaction.getMeta(RECORDS_VOTE);
      if (motion) noteVote?.(motion);
      if (removesVote(transaction))
        toasts?.show({ text: t('editor.line.voteRemoved'), tone: 'warn', subject: 'meeting' });
    };
    editor?.on('transaction', tell);
    return () => void editor?.off('transaction', tell);
  }, [editor, toasts, noteVote]);
}
