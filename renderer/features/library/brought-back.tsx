import { t } from '../../../shared/i18n/translate.ts';
import { useBroughtBack } from '../../session/library/use-brought-back.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { rich } from '../../ui/rich-message.ts';
import styles from './library-view.module.css';

/** Says, once, that this computer lost its meetings and has them again. */
export function BroughtBackStrip() {
  const broughtBack = useBroughtBack();
  if (!broughtBack) return null;
  const { count, close } = broughtBack;
  return (
    <Strip
      boxed
      tone="warn"
      role="status"
      className={styles.notice}
      actions={
        <Button size="sm" onPress={close}>
          {t('common.close')}
        </Button>
      }
    >
      {rich('library.recovered', { count, b: (text) => <strong>{text}</strong> })}
    </Strip>
  );
}
