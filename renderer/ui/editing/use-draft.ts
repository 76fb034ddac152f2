import { createContext, type FormEvent, use, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { holdDraft } from '../../stores/drafts.ts';
import { createDraft, type DraftHistory, type DraftTarget, type FieldDraft } from './draft.ts';

export const DraftHistoryContext = createContext<DraftHistory | null>(null);

/** For a field that edits a stored value. A field that goes away while it is edited commits. */
export function useDraft(options: Omit<DraftTarget, 'history'>): FieldDraft {
  const target = { ...options, history: use(DraftHistoryContext) };
  const latest = useRef(target);
  useLayoutEffect(() => {
    latest.current = target;
  });
  const [draft] = useState(() => createDraft(() => latest.current));
  useEffect(
    () => () => {
      if (draft.commit() !== null) draft.cancel();
    },
    [draft],
  );
  return draft;
}

/** For a field whose text counts only once it is submitted: closing the window over it asks first. */
export function useUnsubmitted(hasText: boolean): void {
  useLayoutEffect(() => (hasText ? holdDraft({}) : undefined), [hasText]);
}

/** The same for any field of a dialog's form, while it differs from what it held at first. Returns its `onInput`. */
export function useUnsubmittedInDialog(
  value: string | undefined,
): (event: FormEvent<HTMLInputElement | HTMLTextAreaElement>) => void {
  const [original, setOriginal] = useState<string>();
  useUnsubmitted(original !== undefined && value?.trim() !== original.trim());
  return ({ currentTarget }) => {
    if (original === undefined && currentTarget.form?.closest('[role=dialog]')) setOriginal(value);
  };
}
