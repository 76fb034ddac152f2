// Error boundaries, so that a dialog or a panel that throws does not take the page around it along.

import { Component, type ErrorInfo, type ReactNode, use } from 'react';
import { t } from '../../shared/i18n/translate.ts';
import { Button } from './controls/button.tsx';
import { Empty } from './display/empty.tsx';
import { ToastContext } from './overlays/toast.tsx';

interface Props {
  readonly children: ReactNode;
  readonly fallback: (error: Error, retry: () => void) => ReactNode;
  readonly onError?: () => void;
  /** The children are rendered again when this changes. */
  readonly resetKey?: unknown;
}

interface State {
  readonly error: Error | null;
  readonly resetKey: unknown;
}

export class Boundary extends Component<Props, State> {
  override state: State = { error: null, resetKey: this.props.resetKey };

  static getDerivedStateFromError(error: unknown): Partial<State> {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  static getDerivedStateFromProps(props: Props, state: State): Partial<State> | null {
    return props.resetKey === state.resetKey ? null : { error: null, resetKey: props.resetKey };
  }

  override componentDidCatch(error: unknown, info: ErrorInfo): void {
    console.error(error, info.componentStack);
    this.props.onError?.();
  }

  override render(): ReactNode {
    const { error } = this.state;
    return error ? this.props.fallback(error, () => this.setState({ error: null })) : this.props.children;
  }
}

/** Shows a message and Try again in place of a part that throws. `as` is the part's element, where the layout selects it by that. */
export function PanelBoundary(props: {
  readonly as?: 'aside' | 'nav' | 'section';
  readonly children: ReactNode;
}): ReactNode {
  const Frame = props.as ?? 'div';
  const fallback = (_: Error, retry: () => void): ReactNode => (
    <Frame style={{ background: 'var(--surface)' }}>
      <div role="alert">
        <Empty title={t('app.crash.part')} action={<Button onPress={retry}>{t('common.tryAgain')}</Button>} />
      </div>
    </Frame>
  );
  return <Boundary fallback={fallback}>{props.children}</Boundary>;
}

/** Closes a dialog or floating panel that throws, and says so. If it stays mounted while closed, `resetKey` is what is open. */
export function OverlayBoundary(
  props: Pick<Props, 'children' | 'resetKey'> & { readonly onClose: () => void },
): ReactNode {
  const toasts = use(ToastContext);
  const close = (): void => {
    props.onClose();
    toasts?.show({ text: t('app.crash.dialog'), tone: 'warn', subject: 'crash' });
  };
  return (
    <Boundary fallback={() => null} onError={close} resetKey={props.resetKey}>
      {props.children}
    </Boundary>
  );
}
