// Turning the fetching of titles on and off on this device, how it went, and what is cached.

import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { Tracker } from '../../../shared/domain/tickets/tracker.ts';
import { apiOf, type TrackerApi } from '../../../shared/domain/tickets/tracker-api.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import type { TrackerConnection, Trackers } from '../../../shared/ipc/tickets.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Form } from '../../ui/controls/form.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { ticketSummary, useTickets } from '../../ui/text/tickets.tsx';
import { type FetchState, LASTING, NOT_FETCHING, type TicketFetcher } from './ticket-fetcher.ts';
import type { OptIn, TicketSource } from './ticket-source.ts';
import styles from './tickets.module.css';

interface Props {
  readonly source: TicketSource;
  readonly tracker: Tracker;
  readonly optIn: OptIn;
  readonly fetcher: TicketFetcher | null;
}

export function Fetching(props: Props): ReactNode {
  const { source, tracker, fetcher } = props;
  const { trackers } = useServices().host;
  const known = useTickets();
  const state = useStore(fetcher?.state ?? NOT_FETCHING);
  const api = apiOf(tracker);
  if (!api) return null;
  const listed = [...new Set([...known.details.keys(), ...state.missing])].filter(api.addressOf);
  const isNoneFound = listed.length > 0 && listed.every((href) => state.missing.includes(href));
  const nameOf = (href: string): string =>
    api.kind === 'jira' ? href.slice(tracker.prefix.length) : href.replace(/^.*\/(.+)\/issues\//, '$1#');
  return (
    <section className={styles.section}>
      <h3>{t('tickets.fetch.heading')}</h3>
      {!trackers && <p className={styles.quiet}>{t('tickets.fetch.desktopOnly')}</p>}
      {trackers && source.mayCache && (
        <Controls {...props} api={api} trackers={trackers} state={state} isNoneFound={isNoneFound} />
      )}
      {listed.length > 0 && (
        <ul className={styles.list}>
          {listed.map((href) => (
            <li key={href}>
              <a href={href} target="_blank" rel="noopener noreferrer">
                {nameOf(href)}
              </a>{' '}
              {ticketSummary(href, known)} {state.missing.includes(href) && <em>{t('tickets.missing')}</em>}
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Controls(
  props: Props & {
    readonly api: TrackerApi;
    readonly trackers: Trackers;
    readonly state: FetchState;
    readonly isNoneFound: boolean;
  },
): ReactNode {
  const { source, fetcher, api, trackers, state } = props;
  const { library, ownZone } = useServices();
  const [connections, setConnections] = useState<readonly TrackerConnection[]>([]);
  const [email, setEmail] = useState('');
  const [token, setToken] = useState('');
  const [failure, setFailure] = useState('');
  useEffect(() => void trackers.connections().then(setConnections, console.error), [trackers]);
  const hostOf = (root: string): string => new URL(root).host;
  const host = hostOf(api.root);
  const hasToken = connections.some(({ root, hasToken }) => hasToken && root === api.root);
  const act = (task: () => Promise<unknown>): void => {
    setFailure('');
    task()
      .then(() => trackers.connections())
      .then(setConnections, (error: unknown) => setFailure(errorText(error)));
  };
  const optIn = (line: string): Promise<void> => library.settings.put(`fetch-tickets/${source.scope}`, line);
  const start = async (): Promise<void> => {
    await trackers.connect({ tracker: source.line, email: email.trim(), token: token.trim() });
    setToken('');
    await optIn(source.line);
    void fetcher?.refresh();
  };
  const forget = async (root: string): Promise<void> => {
    if (root === api.root) await optIn('');
    await trackers.disconnect(root);
  };
  const { problem, isBusy, missing, retryAt = 0 } = state;
  const isJira = api.kind === 'jira';
  // Jira Cloud answers a token with scopes with 401, or as if no ticket existed.
  const doubt = isJira && hasToken && props.isNoneFound ? 'noneFound' : null;
  const asksToken = LASTING.includes(problem)
    ? problem !== 'redirected'
    : doubt !== null || (!hasToken && (!fetcher || missing.length > 0));
  const time = timeFormat({ ownZone, zoneChoice: 'own' }).time((retryAt + 59_999) as Instant);
  const interruption = props.optIn === 'changed' || props.optIn === 'series' ? props.optIn : null;
  const words = interruption ?? (problem === 'unauthorized' && !hasToken ? 'needsToken' : (problem ?? doubt));
  const withScopes = (text: string): string => (isJira ? `${text} ${t('tickets.token.scopes')}` : text);
  const said = words && t(`tickets.problem.${words}`, { host, time });
  return (
    <Form className={styles.stack} onSubmit={() => act(start)}>
      <p className={styles.quiet}>{t('tickets.fetch.shared', { host })}</p>
      <div role="status">
        {failure || (words && !isBusy) ? (
          <Strip boxed tone="warn">
            {failure ||
              (said && (words === 'unauthorized' || words === 'noneFound' ? withScopes(said) : said))}
          </Strip>
        ) : (
          fetcher && t(isBusy ? 'tickets.fetch.busy' : 'tickets.fetch.on')
        )}
      </div>
      {asksToken && isJira && (
        <TextField
          label={t('tickets.email')}
          autoComplete="off"
          maxLength={254}
          value={email}
          onChange={setEmail}
        />
      )}
      {asksToken && (
        <TextField
          label={t('tickets.token')}
          description={withScopes(t('tickets.token.hint', { host }))}
          type="password"
          autoComplete="off"
          maxLength={1_024}
          value={token}
          onChange={setToken}
        />
      )}
      <div className={styles.buttons}>
        <Button type="submit">{t(fetcher ? 'tickets.fetch.again' : 'tickets.fetch.start')}</Button>
        {(fetcher || interruption) && (
          <Button onPress={() => act(() => optIn(''))}>{t('tickets.fetch.stop')}</Button>
        )}
        {!fetcher && source.cached.length > 0 && (
          <Button onPress={() => act(() => source.write([], []))}>{t('tickets.fetch.clear')}</Button>
        )}
        {connections
          .filter((each) => each.hasToken)
          .map(({ root }) => (
            <Button key={root} variant="quiet" onPress={() => act(() => forget(root))}>
              {t('tickets.token.remove', { host: hostOf(root) })}
            </Button>
          ))}
      </div>
    </Form>
  );
}
