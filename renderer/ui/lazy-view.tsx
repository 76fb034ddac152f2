// Parts of the page whose code is fetched when they are first shown, or before. Not React.lazy: once a Suspense fallback
// is on screen, React holds back what replaces it for 300 ms, twice on the way into a meeting (measured: 600 of 925 ms).

import {
  type ComponentType,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useState,
} from 'react';
import { whenSettled } from '../../shared/base/disposer.ts';
import { t } from '../../shared/i18n/translate.ts';
import { useListen } from '../stores/listen.ts';
import { Button } from './controls/button.tsx';
import { Empty } from './display/empty.tsx';
import { holdTyping } from './hold-typing.ts';
import { LateFocusContext, useLateFocusGuard } from './late-focus.ts';

export interface LazyCode<P> {
  /** The component, once its code is here. */
  readonly loaded: ComponentType<P> | null;
  /** Resolves when it is here. Rejects when it could not be fetched; the next call tries again. */
  fetch(): Promise<void>;
  /** Fetches ahead of time. A failure is met, and told, when the view is shown. */
  readonly preload: () => void;
}

const views = new Set<() => Promise<void>>();

/** Loads the code of every view, including those that the loaded code declares. Rejects at the first that fails. */
export async function loadAllViews(): Promise<void> {
  for (const fetch of views) await fetch();
}

export function lazyCode<P extends object>(load: () => Promise<ComponentType<P>>): LazyCode<P> {
  let loaded: ComponentType<P> | null = null;
  let loading: Promise<void> | null = null;
  function fetch(): Promise<void> {
    loading ??= load().then(
      (component) => {
        loaded = component;
      },
      (error: unknown) => {
        loading = null;
        throw error;
      },
    );
    return loading;
  }
  views.add(fetch);
  return {
    get loaded() {
      return loaded;
    },
    fetch,
    preload: () => {
      fetch().catch(() => undefined);
    },
  };
}

export interface LazyViewProps<P> {
  readonly code: LazyCode<P>;
  readonly props: P;
  /** Shown until the code is here. */
  readonly waiting: ReactNode;
  /** The user went on with something else while the code was loading. */
  readonly onMovedOn?: () => void;
  /** The view opens with the focus in a field: keys that come early are kept for it. */
  readonly expectsTyping?: boolean | undefined;
  /** Escape was pressed while keys were being kept. */
  readonly onCancel?: () => void;
}

/** Shows `code` with `props`. What could not be fetched is said, and fetched again on a press or when the network is back. */
export function LazyView<P extends object>(view: LazyViewProps<P>): ReactNode {
  const { code, props, waiting, onMovedOn, expectsTyping, onCancel } = view;
  const hold = useEffectEvent((from: LazyCode<P>) =>
    expectsTyping && !from.loaded ? holdTyping({ work: from.fetch(), onCancel }) : undefined,
  );
  useLayoutEffect(() => hold(code), [code]);
  const [round, setRound] = useState({ number: 0, failed: false });
  const Loaded = code.loaded;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a further round fetches again
  useEffect(() => {
    // What came since this was rendered has to be shown as well.
    if (Loaded) return;
    const done = (failed: boolean) => setRound(({ number }) => ({ number, failed }));
    return whenSettled(
      code.fetch(),
      () => done(false),
      (error: unknown) => {
        console.warn('A part of the page could not be fetched', error);
        done(true);
      },
    );
  }, [code, Loaded, round.number]);
  const again = () => setRound(({ number }) => ({ number: number + 1, failed: false }));
  const { failed } = round;
  useListen(failed ? window : null, { online: again });
  const mayTakeFocus = useLateFocusGuard(!Loaded && !failed, onMovedOn);
  if (Loaded)
    return (
      <LateFocusContext value={mayTakeFocus}>
        <Loaded {...props} />
      </LateFocusContext>
    );
  return failed ? <NotFetched onAgain={again} /> : waiting;
}

function NotFetched({ onAgain }: { readonly onAgain: () => void }) {
  return (
    <div role="alert">
      <Empty
        title={t('common.notLoaded')}
        text={t('common.notLoadedHint')}
        action={<Button onPress={onAgain}>{t('common.tryAgain')}</Button>}
      />
    </div>
  );
}
