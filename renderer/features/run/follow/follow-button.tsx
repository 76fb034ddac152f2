import { LocateFixed } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { keepAboveNotice } from '../../../ui/notices/use-floating.ts';
import { useRun, useRunFollowing } from '../run-context.tsx';
import styles from './follow.module.css';

/** Floats over the page of somebody who is not with the meeting. */
export function FollowButton(): ReactNode {
  const { controls } = useRun();
  const { isAway, isWaiting } = useRunFollowing();
  if (!isAway && !isWaiting) return null;
  const follow = (): void => {
    controls.goToCurrent();
    requestCaret('change');
  };
  return (
    <div ref={keepAboveNotice} className={styles.dock}>
      <Button variant="primary" icon={<LocateFixed size={16} />} className={styles.button} onPress={follow}>
        {t('run.follow')}
      </Button>
    </div>
  );
}
