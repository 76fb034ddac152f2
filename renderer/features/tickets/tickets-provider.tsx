// Gives the tracker and the cached titles to everything inside, holds the tracker's dialog, and fetches where the user opted in.

import { type ReactNode, useCallback, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { translateStates } from '../../../shared/domain/tickets/github-states.ts';
import { knowTickets, type TicketDetails } from '../../../shared/domain/tickets/ticket-details.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { whenIdle } from '../../session/when-idle.ts';
import { LazyDialog } from '../../ui/lazy-dialog.tsx';
import { lazyCode } from '../../ui/lazy-view.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { TicketsContext, TrackerDialogContext } from '../../ui/text/tickets.tsx';
import { createTicketFetcher, LASTING, type TicketFetcher } from './ticket-fetcher.ts';
import { type OptIn, optInOf, type TicketSource } from './ticket-source.ts';

const DIALOG = lazyCode(async () => (await import('./tracker-dialog.tsx')).TrackerDialog);

/** Milliseconds without an edit before new keys are looked for, and between two looks otherwise. */
const [DEBOUNCE, INTERVAL] = [2_500, 60_000];

export function TicketsProvider(props: {
  readonly source: TicketSource;
  readonly children: ReactNode;
}): ReactNode {
  const { source } = props;
  const { ownZone } = useServices();
  const [isOpen, setOpen] = useState(false);
  const open = useCallback(() => setOpen(true), []);
  const known = useMemo(
    () => translateStates(knowTickets(source.line, source.shown, ownZone), t),
    [source.line, source.shown, ownZone],
  );
  const { show } = useToasts();
  const tell = (): void => {
    if (!isOpen) show({ text: t('tickets.stopped'), tone: 'warn', subject: 'tickets' });
  };
  const optIn = useOptIn(source);
  const fetcher = useFetcher(source, optIn === 'on', tell);
  const onInterrupted = useEffectEvent(tell);
  useEffect(() => {
    if (optIn === 'changed' || optIn === 'series') onInterrupted();
  }, [optIn]);
  return (
    <TicketsContext value={known}>
      <TrackerDialogContext value={open}>{props.children}</TrackerDialogContext>
      {isOpen && (
        <LazyDialog
          code={DIALOG}
          expectsTyping={!source.line}
          props={{ source, optIn, fetcher, onClose: () => setOpen(false) }}
        />
      )}
    </TicketsContext>
  );
}

/** The opt-in holds for this very line: whoever changes address or projects cannot have the user's token read more. */
function useOptIn({ scope, ownScope = scope, line, mayCache }: TicketSource): OptIn {
  const { host, library } = useServices();
  const [stored, setStored] = useState<ReadonlyMap<string, string | null>>();
  const mayFetch = Boolean(host.trackers) && mayCache && line !== '';
  useEffect(
    () => (mayFetch ? library.settings.watchAll('fetch-tickets/', setStored) : undefined),
    [library, mayFetch],
  );
  return mayFetch ? optInOf(line, stored?.get(scope), stored?.get(ownScope)) : 'off';
}

function useFetcher(source: TicketSource, isOn: boolean, onStopped: () => void): TicketFetcher | null {
  const { host, now } = useServices();
  const { line } = source;
  const [fetcher, setFetcher] = useState<TicketFetcher | null>(null);
  const { trackers } = host;
  const current = useEffectEvent(() => source);
  const tell = useEffectEvent(onStopped);
  useEffect(() => {
    if (!isOn || !trackers) return;
    const cache = {
      named: () => current().named(),
      read: () => current().cached,
      write: (fetched: readonly TicketDetails[], named: readonly string[]) => current().write(fetched, named),
    };
    const made = createTicketFetcher(trackers, line, cache, now);
    const update = (): void => whenIdle(() => void made.update());
    const later = debounce(() => {
      update();
      later();
    }, INTERVAL);
    const offs: readonly (Dispose | undefined)[] = [
      current().onEdit?.(() => later.after(DEBOUNCE)),
      made.state.subscribe(
        ({ problem }, before) => problem !== before.problem && LASTING.includes(problem) && tell(),
      ),
    ];
    later.after(0);
    setFetcher(made);
    return () => {
      for (const off of offs) off?.();
      later.cancel();
      made.stop();
      setFetcher(null);
    };
  }, [isOn, trackers, line, now]);
  return fetcher;
}
