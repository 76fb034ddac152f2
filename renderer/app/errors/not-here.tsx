import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { rich } from '../../ui/rich-message.ts';
import { JOIN } from '../routes/paths.ts';
import { Failure } from './failure.tsx';

/** Where a link leads if this device knows nothing of what it names. `appLink` opens the same in the desktop app. */
export function NotHere(props: { readonly title: string; readonly appLink?: string | undefined }): ReactNode {
  const { title, appLink } = props;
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
      hint={appLink && rich('desktop.join.openInApp', { a: (text) => <a href={appLink}>{text}</a> })}
    />
  );
}
