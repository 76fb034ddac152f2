import { useSyncExternalStore } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { useSaveWords } from '../../session/meeting/saving/use-save-words.ts';
import { listen } from '../../stores/listen.ts';
import { cx } from '../../ui/cx.ts';
import type { MeetingView } from '../routes/paths.ts';
import styles from './save-chip.module.css';

/** Wide enough for Run to show the same at the foot of its right column. */
const WIDE = '(min-width: 62.5625em)';

/** What is true about saving. In short for the eye: where it is saved stands in full for those who hear it. */
export function SaveChip({ view }: { readonly view: MeetingView }) {
  const { state, words } = useSaveWords();
  const isWide = useWide();
  if (state === 'deleted' || (view === 'run' && isWide)) return null;

  return (
    <span className={cx(styles.chip, styles[state])} data-state={state} title={words}>
      <span className={styles.label} data-saved={t('app.save.short')} data-saving={t('app.save.saving')}>
        {state === 'saved' && <span aria-hidden>{t('app.save.short')}</span>}
        <span className={cx(state === 'saved' && 'visually-hidden')}>{words}</span>
      </span>
    </span>
  );
}

function useWide(): boolean {
  return useSyncExternalStore(
    (change) => listen(window.matchMedia(WIDE), { change }),
    () => window.matchMedia(WIDE).matches,
  );
}
