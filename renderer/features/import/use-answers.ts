// The answers of a review outlive its view: Back, a link or another file may close that at any time.

import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import type { FileSelection } from '../../../shared/ipc/file-selection.ts';
import { holdDraft } from '../../stores/drafts.ts';
import { type Toasts, useToasts } from '../../ui/overlays/toast.tsx';
import { type Answers, isSameFile } from './use-reading.ts';

const NONE: Answers = { dates: new Map(), corrections: [] };

/** Of the reviews in this window that have corrections and were not imported. */
const unfinished = new Map<FileSelection, Answers>();

/** Of the last import, whose meeting the user may delete to try again. */
let finished: readonly [FileSelection, Answers] | undefined;

/** `forget` is for when the import is done, and returns the way back. */
export function useAnswers(chosen: FileSelection): {
  answers: Answers;
  onAnswers(answers: Answers): void;
  forget(): () => void;
} {
  const { show, drop } = useToasts();
  const [source] = useState(() => [...unfinished.keys()].find((one) => isSame(one, chosen)) ?? chosen);
  const [answers, setAnswers] = useState(
    () => unfinished.get(source) ?? (finished && isSame(finished[0], source) ? finished[1] : NONE),
  );
  const hasCorrections = answers.corrections.length > 0;
  // The window asks before it closes or reloads.
  useEffect(() => (hasCorrections ? holdDraft({}) : undefined), [hasCorrections]);
  useEffect(() => {
    drop(source.name);
    return () => {
      if (unfinished.has(source)) tellKept(source, show);
    };
  }, [source, show, drop]);
  return {
    answers,
    onAnswers(next) {
      if (next.corrections.length > 0) unfinished.set(source, next);
      else unfinished.delete(source);
      finished = undefined;
      setAnswers(next);
    },
    forget() {
      finished = hasCorrections ? [source, answers] : undefined;
      const wasKept = unfinished.delete(source);
      return () => {
        if (!wasKept) return;
        unfinished.set(source, answers);
        tellKept(source, show);
      };
    },
  };
}

function tellKept({ name }: FileSelection, show: Toasts['show']): void {
  show({ text: t('import.correctionsKept', { name }), subject: name });
}

function isSame(a: FileSelection, b: FileSelection): boolean {
  const [these, those] = [
    [a, ...(a.others ?? [])],
    [b, ...(b.others ?? [])],
  ];
  return these.length === those.length && these.every((one) => those.some((other) => isSameFile(one, other)));
}
