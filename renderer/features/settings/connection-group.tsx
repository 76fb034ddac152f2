// Where new invites meet: the relay that is named in them, asked whether it really answers, and on the desktop the
// sync server that this computer can be for its own network.

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { checkRelay, type RelayCheck } from '../../platform/check-relay.ts';
import { relayName } from '../../platform/relay-places.ts';
import { readRelaySetting } from '../../platform/relay-setting.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/button.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { LanRow, PeerRow } from './hosting-rows.tsx';
import type { PreferencesStore } from './preferences.ts';
import { Group, Row } from './settings-rows.tsx';
import styles from './settings-view.module.css';

export function ConnectionGroup({ preferences }: { readonly preferences: PreferencesStore }) {
  return (
    <Group id="connection" name="Connection">
      <RelayRow preferences={preferences} />
      <LanRow />
      <PeerRow />
    </Group>
  );
}

type Asked = 'no' | 'asking' | RelayCheck['state'] | number;

function RelayRow({ preferences }: { readonly preferences: PreferencesStore }) {
  const { host } = useServices();
  const kept = useStore(preferences, ({ relay }) => relay);
  const [text, setText] = useState(kept);
  const [asked, setAsked] = useState<Asked>('no');
  // Another window may choose another one.
  useEffect(() => setText((old) => (readsAs(old, kept) ? old : kept)), [kept]);
  const read = readRelaySetting(text);
  const change = (next: string) => {
    setText(next);
    setAsked('no');
    const wanted = readRelaySetting(next);
    if (wanted.ok) preferences.setState({ relay: wanted.relay });
  };
  const check = async () => {
    if (!read.ok) return;
    setAsked('asking');
    try {
      await host.allowRelays([read.relay]);
      const answer = await checkRelay(read.relay);
      setAsked(answer.state === 'answers' ? answer.ms : answer.state);
    } catch {
      // The shell takes no such address, which the browser's own answer says as well.
      setAsked('blocked');
    }
  };
  return (
    <Row
      label="Sync server for new invites"
      hint="Keeps shared meetings in sync, end-to-end encrypted. If empty, the server of this page is used."
    >
      <div className={styles.relay}>
        <TextField
          label="Sync server for new invites"
          hideLabel
          className={styles.field}
          value={text}
          onChange={change}
          placeholder="wss://relay.example.org/signal"
          autoComplete="off"
          spellCheck="false"
          type="url"
          error={read.ok ? '' : read.problem}
        />
        <Button isDisabled={!read.ok || read.relay === '' || asked === 'asking'} onPress={() => void check()}>
          Check
        </Button>
      </div>
      <p className={styles.answer} role="status" data-good={typeof asked === 'number' || undefined}>
        {read.ok && answerWords(asked, read.relay)}
      </p>
    </Row>
  );
}

function readsAs(text: string, relay: string): boolean {
  const read = readRelaySetting(text);
  return !read.ok || read.relay === relay;
}

function answerWords(asked: Asked, relay: string): string {
  if (typeof asked === 'number') return `${relayName(relay)} answers, in ${asked} ms.`;
  switch (asked) {
    case 'asking':
      return `Asking ${relayName(relay)}...`;
    case 'unreachable':
      return `${relayName(relay)} is not reached: wrong address, not running, or blocked by this network.`;
    case 'silent':
      return `${relayName(relay)} is there, but it is no relay of Quorum: it gave no answer.`;
    case 'no-word':
      return `${relayName(relay)} lets in only addresses that end with ?token= and its word. Ask whoever runs it for the whole address.`;
    case 'blocked':
      return 'This page may not reach that address. A page over https needs a wss:// relay.';
    default:
      return '';
  }
}
