import { useEffect, useEffectEvent } from 'react';

/** Call it once the address has changed to Publish: the user is then led back when the PDF is saved. */
export function leaveAfterSave(): void {
  history.replaceState({ leavesAfterSave: true }, '');
}

/** Saves the PDF that Ctrl P asked for. `save` says whether it did. */
export function useWishedPdf(isWished: boolean, onAnswered: () => void, save: () => Promise<boolean>): void {
  const answer = useEffectEvent(() => {
    onAnswered();
    void save().then((isSaved) => isSaved && history.state?.leavesAfterSave && history.back());
  });
  useEffect(() => {
    if (isWished) answer();
  }, [isWished]);
}
