// Gives the tracker and the cached titles to everything inside, holds the tracker's dialog, and fetches where the user opted in.

import { type ReactNode, useCallback, useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { knowTickets, type TicketDetails } from '../../../shared/domain/tickets/ticket-details.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { whenIdle } from '../../session/when-idle.ts';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { TicketsContext, TrackerDialogContext } from '../../ui/tickets.tsx';
import { useToasts } from '../../ui/toast.tsx';
import { createTicketFetcher, LASTING, type TicketFetcher } from './ticket-fetcher.ts';
import { optInKey, type TicketSource } from './ticket-source.ts';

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
    () => knowTickets(source.line, source.shown, ownZone),
    [source.line, source.shown, ownZone],
  );
  const fetcher = useFetcher(source, isOpen);
  return (
    <TicketsContext value={known}>
      <TrackerDialogContext value={open}>{props.children}</TrackerDialogContext>
      {isOpen && (
        <LazyView code={DIALOG} props={{ source, fetcher, onClose: () => setOpen(false) }} waiting={null} />
      )}
    </TicketsContext>
  );
}

/** The opt-in holds for this very line: whoever changes address or projects cannot have the user's token read more. */
function useFetcher(source: TicketSource, isDialogOpen: boolean): TicketFetcher | null {
  const { host, library, now } = useServices();
  const { show } = useToasts();
  const { scope, line } = source;
  const [optIn, setOptIn] = useState<readonly [string, unknown]>();
  const [fetcher, setFetcher] = useState<TicketFetcher | null>(null);
  const { trackers } = host;
  const mayFetch = trackers && source.mayCache && line !== '';
  useEffect(
    () =>
      mayFetch ? library.settings.watch(optInKey(scope), (value) => setOptIn([scope, value])) : undefined,
    [library, scope, mayFetch],
  );
  const isOn = mayFetch && optIn?.[0] === scope && optIn[1] === line;
  const current = useEffectEvent(() => source);
  const tell = useEffectEvent(() => !isDialogOpen && show({ text: t('tickets.stopped'), tone: 'warn' }));
  useEffect(() => {
    if (!isOn) return;
    const cache = {
      named: () => current().named(),
      read: () => current().cached,
      write: (fetched: readonly TicketDetails[], named: readonly string[]) => current().write(fetched, named),
    };
    const made = createTicketFetcher(trackers, line, cache, now);
    const update = (): void => whenIdle(() => void made.update());
    let timer: ReturnType<typeof setTimeout>;
    const later = (delay: number): void => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        update();
        later(INTERVAL);
      }, delay);
    };
    const offs: readonly (Dispose | undefined)[] = [
      current().onEdit?.(() => later(DEBOUNCE)),
      made.state.subscribe(
        ({ problem }, before) => problem !== before.problem && LASTING.includes(problem) && tell(),
      ),
    ];
    later(0);
    setFetcher(made);
    return () => {
      for (const off of offs) off?.();
      clearTimeout(timer);
      made.stop();
      setFetcher(null);
    };
  }, [isOn, trackers, line, now]);
  return fetcher;
}
