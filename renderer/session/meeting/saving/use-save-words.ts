import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import { drafts } from '../../../stores/drafts.ts';
import { useIsDeleted, useSaveState } from '../meeting-context.tsx';

/** What is true about saving, in the words of the screen. */
const WORDS = { saved: 'app.save.saved', saving: 'app.save.saving', failed: 'app.save.failed' } as const;

export interface SaveWords {
  readonly state: keyof typeof WORDS | 'deleted';
  readonly words: string;
}

export function useSaveWords(): SaveWords {
  const { state } = useSaveState();
  const isDeleted = useIsDeleted();
  // While the meeting is saving, a draft that is about to be saved is no news, and renders nothing.
  const draft = useStore(drafts, (all) =>
    all.every(({ save }) => save) ? all.length > 0 && state !== 'saving' && 'saving' : 'editing',
  );
  if (isDeleted) return { state: 'deleted', words: t('app.save.deleted') };
  if (draft && state !== 'failed') return { state: 'saving', words: t(`app.save.${draft}`) };
  return { state, words: t(WORDS[state]) };
}
