import type { ReactNode } from 'react';
import { LazyDialog } from '../../ui/lazy-dialog.tsx';
import { lazyCode } from '../../ui/lazy-view.tsx';
import type { RulesDialogProps } from './rules-dialog.tsx';

const DIALOG = lazyCode(async () => (await import('./rules-dialog.tsx')).RulesDialog);

export function LazyRulesDialog(props: RulesDialogProps): ReactNode {
  return <LazyDialog code={DIALOG} props={props} />;
}
