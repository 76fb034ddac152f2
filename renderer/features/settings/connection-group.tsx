// Where new invites meet: the relay that is named in them, asked whether it really answers, and on the desktop the
// sync server that this computer can be for its own network.

import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { isProxyProblem } from '../../../shared/relay/probe.ts';
import { awaitRelay, proxyWords, type RelayCheck } from '../../platform/check-relay.ts';
import { isLoopback, pageWantsToken, relayName, relayOfPage } from '../../platform/relay-places.ts';
import { EXAMPLE_ADDRESS, readRelaySetting } from '../../platform/relay-setting.ts';
import { splitToken } from '../../platform/relay-token.ts';
import { hostingFault, useLan } from '../../session/access/use-lan.ts';
import { useRelayTokens } from '../../session/access/use-relay-tokens.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { useAbort } from '../../ui/use-abort.ts';
import type { PreferencesStore } from './preferences.ts';
import { DesktopLink } from './server-offer.tsx';
import { Group, Row } from './settings-rows.tsx';
import styles from './settings-view.module.css';

export function ConnectionGroup({ preferences }: { readonly preferences: PreferencesStore }) {
  return (
    <Group id="connection" name={t('settings.connection')}>
      <RelayRow preferences={preferences} />
      <LanRow />
      <PeerRow />
    </Group>
  );
}

type Draft = ReturnType<typeof splitToken>;
type Asked = 'no' | 'asking' | 'waking' | RelayCheck['state'] | number;

function RelayRow({ preferences }: { readonly preferences: PreferencesStore }) {
  const { host } = useServices();
  const tokens = useRelayTokens();
  const kept = useStore(preferences, ({ relay }) => relay);
  const [draft, setDraft] = useState(() => splitToken(kept));
  const isTokenTyped = useRef(false);
  const isEdited = useRef(false);
  const [asked, setAsked] = useState<Asked>('no');
  // Another window may choose another one.
  useEffect(() => setDraft((old) => (readsAs(old, kept) ? old : splitToken(kept))), [kept]);
  const read = readRelaySetting(draft.address, draft.token);
  const restart = useAbort();
  const change = (next: Draft) => {
    restart();
    isEdited.current = true;
    setDraft(next);
    setAsked('no');
    const wanted = readRelaySetting(next.address, next.token);
    if (wanted.ok) preferences.setState({ relay: wanted.relay });
  };
  // One server's stored token must not go to another, nor replace one that is pasted with its address.
  const changeAddress = (address: string) =>
    change({ address, token: isTokenTyped.current && !splitToken(address).token ? draft.token : '' });
  const own = relayOfPage(location);
  // An empty address stands for this page's server.
  const tokenFor = draft.address.trim() === '' ? (pageWantsToken() && own) || '' : draft.address;
  const changeToken = (token: string) => {
    isTokenTyped.current = true;
    change({ address: splitToken(tokenFor).address, token });
  };
  const offered = own && (kept || (!isLoopback(own) && !pageWantsToken() && own));
  const check = async () => {
    if (!read.ok) return;
    setAsked('asking');
    const signal = restart();
    try {
      await host.allowRelays([read.relay]);
      const ask = (relay: string): Promise<RelayCheck> =>
        awaitRelay(relay, { signal, onWaiting: () => setAsked('waking') }, host.probeRelay);
      let answer = await ask(read.relay);
      if (answer.state === 'answers') tokens.accept(read.relay).catch(console.warn);
      // A link may have brought a newer token than the one that was entered here.
      const newer = tokens.current(read.relay);
      if (answer.state === 'no-word' && !isEdited.current && newer !== read.relay) {
        answer = await ask(newer);
        if (answer.state === 'answers' && !signal.aborted) preferences.setState({ relay: newer });
      }
      if (!signal.aborted) setAsked(answer.state === 'answers' ? answer.ms : answer.state);
    } catch {
      // The shell takes no such address, which the browser's own answer says as well.
      setAsked('blocked');
    }
  };
  return (
    <Row label={t('settings.server')} hint={t('settings.server.hint')}>
      <div className={styles.relay}>
        <TextField
          label={t('settings.server')}
          hideLabel
          className={styles.field}
          value={draft.address}
          onChange={changeAddress}
          placeholder={EXAMPLE_ADDRESS}
          autoComplete="off"
          spellCheck="false"
          type="url"
          error={read.ok ? '' : read.problem}
        />
        <Button isDisabled={!read.ok || read.relay === '' || asked === 'asking'} onPress={() => void check()}>
          {t('settings.server.check')}
        </Button>
      </div>
      {tokenFor !== '' && (
        <TextField
          label={t('settings.server.token')}
          className={styles.token}
          value={draft.token}
          onChange={changeToken}
          autoComplete="off"
          type="password"
        />
      )}
      <p className={styles.answer} role="status" data-good={typeof asked === 'number' || undefined}>
        {read.ok && answerWords(asked, read.relay)}
      </p>
      {offered && (
        <p className={styles.answer}>
          <DesktopLink relay={offered} />
        </p>
      )}
    </Row>
  );
}

function readsAs({ address, token }: Draft, relay: string): boolean {
  const read = readRelaySetting(address, token);
  return !read.ok || read.relay === relay;
}

function answerWords(asked: Asked, relay: string): string {
  if (typeof asked === 'number') return t('settings.server.ok', { server: relayName(relay), ms: asked });
  switch (asked) {
    case 'asking':
      return t('settings.server.checking', { server: relayName(relay) });
    case 'waking':
      return t('share.move.waiting');
    case 'unreachable':
      return t('settings.server.unreachable', { server: relayName(relay) });
    case 'silent':
      return t('settings.server.silent', { server: relayName(relay) });
    case 'no-word':
      return t(splitToken(relay).token ? 'settings.server.wrongToken' : 'share.move.needsToken');
    case 'blocked':
      return t('settings.server.blocked');
    default:
      return isProxyProblem(asked) ? proxyWords(asked) : '';
  }
}

function LanRow(): ReactNode {
  const { state, busy, problem, change } = useLan();
  if (state === null) return null;
  const page = state.addresses[0]?.page;
  const on = page ? t('settings.hosting.on', { address: page }) : t('settings.hosting.noNetwork');
  return (
    <Row
      label={t('settings.hosting')}
      hint={problem || hostingFault(state) || (state.running ? on : t('settings.hosting.off'))}
    >
      <Button isDisabled={busy} onPress={() => change((lan) => (state.running ? lan.stop() : lan.start()))}>
        {state.running ? t('settings.hosting.stop') : t('settings.hosting.start')}
      </Button>
    </Row>
  );
}

function PeerRow(): ReactNode {
  const { state, busy, problem, change } = useLan();
  if (state === null) return null;
  return (
    <Row
      label={t('settings.peer')}
      hint={
        problem ||
        `${state.peer ? t('settings.peer.on') : t('settings.peer.off')}. ${t('desktop.peerNotice')} ${state.peer && !state.peer.standIn ? '' : t('desktop.standIn.notice')}`
      }
    >
      <Button isDisabled={busy} onPress={() => change((lan) => lan.setPeerMode(state.peer ? 'off' : 'host'))}>
        {state.peer ? t('settings.peer.turnOff') : t('settings.peer.turnOn')}
      </Button>
    </Row>
  );
}
