import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { Boundary } from '../../ui/error-boundaries.tsx';
import { Failure } from './failure.tsx';

/** Catches what a view throws, so that the frame and its ways out stay. `resetKey` is the view's address. */
export function ErrorBoundary(props: { readonly children: ReactNode; readonly resetKey: string }): ReactNode {
  return <Boundary {...props} fallback={errorPage} />;
}

function errorPage(error: Error, retry: () => void): ReactNode {
  return (
    <Failure
      title={t('app.crash.title')}
      text={t('app.crash.text')}
      detail={error.stack ?? error.message}
      onRetry={retry}
    />
  );
}
