import { t } from '../../shared/i18n/translate.ts';
import { useSaveState } from './meeting-context.tsx';

/** What is true about saving, in the words of the screen. */
const WORDS = { saved: 'app.save.saved', saving: 'app.save.saving', failed: 'app.save.failed' } as const;

export interface SaveWords {
  readonly state: keyof typeof WORDS;
  readonly words: string;
}

export function useSaveWords(): SaveWords {
  const { state } = useSaveState();
  return { state, words: t(WORDS[state]) };
}
