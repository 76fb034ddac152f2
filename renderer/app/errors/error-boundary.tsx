import { Component, type ErrorInfo, type ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { Failure } from './failure.tsx';

interface Props {
  readonly children: ReactNode;
  /** A new value gives the place another chance: the address. */
  readonly resetKey: string;
}

interface State {
  readonly error: Error | null;
  readonly resetKey: string;
}

/** Catches what a view throws, so that the frame and its ways out stay. */
export class ErrorBoundary extends Component<Props, State> {
  override state: State = { error: null, resetKey: this.props.resetKey };

  static getDerivedStateFromError(error: unknown): Partial<State> {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  static getDerivedStateFromProps(props: Props, state: State): Partial<State> | null {
    return props.resetKey === state.resetKey ? null : { error: null, resetKey: props.resetKey };
  }

  override componentDidCatch(error: unknown, info: ErrorInfo): void {
    console.error(error, info.componentStack);
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (!error) return this.props.children;
    return (
      <Failure
        title={t('app.crash.title')}
        text={t('app.crash.text')}
        detail={error.stack ?? error.message}
        onRetry={() => this.setState({ error: null })}
      />
    );
  }
}
