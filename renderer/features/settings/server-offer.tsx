// Both ends of the link that hands a sync server from a browser to the desktop app.

import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { readServerCode, serverLink } from '../../../shared/invite/server-link.ts';
import { relayName } from '../../platform/relay-places.ts';
import { verifyServer } from '../../platform/relay-setting.ts';
import { useRelayTokens } from '../../session/access/use-relay-tokens.ts';
import { useServices } from '../../session/services.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { rich } from '../../ui/rich-message.ts';
import { useAbort } from '../../ui/use-abort.ts';
import type { PreferencesStore } from './preferences.ts';
import styles from './server-offer.module.css';

export function DesktopLink({ relay }: { readonly relay: string }): ReactNode {
  const { current } = useRelayTokens();
  return rich('settings.server.toDesktop', {
    a: (text) => (
      <a className={styles.link} href={serverLink(current(relay))}>
        {text}
      </a>
    ),
  });
}

/** Anybody can send such a link, so nothing is stored or contacted before the answer. */
export function ServerOffer(props: {
  readonly code: string;
  readonly preferences: PreferencesStore;
}): ReactNode {
  const { host } = useServices();
  const { show } = useToasts();
  const kept = useStore(props.preferences, ({ relay }) => relay);
  const [state, setState] = useState<{ isClosed?: true; isBusy?: true; problem?: string }>({});
  const tokens = useRelayTokens();
  const restart = useAbort();
  if (state.isClosed) return null;
  const close = (): void => {
    restart();
    setState({ isClosed: true });
  };
  const title = t('settings.server.offer.title');
  const relay = readServerCode(props.code);
  const server = relayName(relay ?? '');
  if (relay === null || relay === kept) {
    return (
      <Dialog title={t('settings.server')} size="sm" onClose={close}>
        <p>{relay === null ? t('settings.server.offer.broken') : t('settings.server.isSet', { server })}</p>
      </Dialog>
    );
  }
  const accept = async (): Promise<void> => {
    if (state.isBusy) return;
    setState({ isBusy: true });
    const signal = restart();
    const onWaiting = (): void => setState({ isBusy: true, problem: t('share.server.waking') });
    const verified = await verifyServer(host, relay, '', { signal, onWaiting }).catch((error: unknown) =>
      errorText(error),
    );
    if (signal.aborted) return;
    if (typeof verified === 'string') return setState({ problem: verified });
    if (!verified.ok) return setState(verified.error);
    tokens.accept(verified.value).catch(console.warn);
    props.preferences.setState({ relay: verified.value });
    show({ text: t('settings.server.isSet', { server }) });
    close();
  };
  const label = t(state.isBusy ? 'share.move.checking' : 'settings.server.offer.accept');
  const old = relayName(kept);
  return (
    <Dialog title={title} size="sm" role="alertdialog" onClose={close} action={{ label, onPress: accept }}>
      <div className={styles.offer}>
        <strong>{server}</strong>
        <p>{t('settings.server.offer.text')}</p>
        {kept && (
          <p>{t(`settings.server.offer.${old === server ? 'updates' : 'replaces'}`, { server: old })}</p>
        )}
        {state.problem && <p role="alert">{state.problem}</p>}
      </div>
    </Dialog>
  );
}
