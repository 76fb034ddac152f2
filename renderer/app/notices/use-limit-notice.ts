import { useEffect } from 'react';
import { LimitError } from '../../../shared/base/limit-error.ts';
import { MAX_FIELD } from '../../../shared/doc/check-document.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useListen } from '../../stores/listen.ts';
import { refusals } from '../../stores/refusals.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Keeps every plain field within what a meeting can store, and says why an edit was refused for its size. */
export function useLimitNotice(): void {
  const { show } = useToasts();
  useEffect(
    () =>
      refusals.subscribe(
        ({ limit }) => limit && show({ text: t(`common.limit.${limit}`), tone: 'warn', subject: 'limit' }),
      ),
    [show],
  );
  useListen(
    window,
    {
      beforeinput: (event) => overfills(event) && refuse(event, new LimitError('field')),
      // Any command can be refused, so its callers need not each catch that.
      error: (event) => refuse(event, event.error),
      unhandledrejection: (event) => refuse(event, event.reason),
    },
    { capture: true },
  );
}

function refuse(event: Event, error: unknown): void {
  if (!(error instanceof LimitError)) return;
  event.preventDefault();
  refusals.setState({ limit: error.limit });
}

function overfills({ target, data }: InputEvent): boolean {
  if (!data || !(target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement)) return false;
  const replaced = (target.selectionEnd ?? 0) - (target.selectionStart ?? 0);
  return target.value.length - replaced + data.length > MAX_FIELD;
}
