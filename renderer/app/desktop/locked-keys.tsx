import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Failure } from '../errors/failure.tsx';

export function LockedKeys({ onContinue }: { readonly onContinue: () => void }) {
  return (
    <Failure
      title={t('desktop.keys.locked')}
      text={t('desktop.keys.lockedText')}
      hideHome
      actions={<Button onPress={onContinue}>{t('desktop.keys.continue')}</Button>}
    />
  );
}
