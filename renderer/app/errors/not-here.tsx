import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { JOIN } from '../routes/paths.ts';
import { Failure } from './failure.tsx';

/** Where a link leads if this device knows nothing of what it names. */
export function NotHere({ title }: { readonly title: string }): ReactNode {
  const [, go] = useLocation();
  return (
    <Failure
      title={title}
      text={t('app.open.notFoundHint')}
      actions={
        <Button variant="primary" onPress={() => go(JOIN)}>
          {t('library.join')}
        </Button>
      }
    />
  );
}
