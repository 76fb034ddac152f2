import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import type { BroughtBack } from '../../session/library/use-brought-back.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { rich } from '../../ui/rich-message.ts';

/** Says that this device lost its meetings and has them again. */
export function RecoveredStrip({
  count,
  close,
  boxed = false,
}: BroughtBack & { readonly boxed?: boolean }): ReactNode {
  return (
    <Strip
      boxed={boxed}
      tone="warn"
      role="status"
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
