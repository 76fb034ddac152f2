import { type ReactNode, useState } from 'react';
import { checkRelay, type RelayCheck } from '../../platform/check-relay.ts';
import { relayName } from '../../platform/relay-places.ts';
import { readRelaySetting } from '../../platform/relay-setting.ts';
import { useSync } from '../../session/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/button.tsx';
import { TextField } from '../../ui/text-field.tsx';
import styles from './move-server.module.css';

const PROBLEMS: Readonly<Record<Exclude<RelayCheck['state'], 'answers'>, string>> = {
  unreachable: 'Can’t reach that server. Check the address.',
  silent: 'That isn’t a Quorum sync server.',
  'no-word': 'That server needs a token. Ask its administrator for the full address.',
  blocked: 'This page can only use a secure (wss://) server.',
};

/** Moves the meeting to another sync server, once that server has answered. */
export function MoveServer(): ReactNode {
  const { host } = useServices();
  const sync = useSync();
  const [text, setText] = useState('');
  const [outcome, setOutcome] = useState<{ busy?: true; problem?: string; movedTo?: string }>({});

  const move = async (): Promise<typeof outcome> => {
    const address = readRelaySetting(text);
    if (!address.ok) return { problem: address.problem };
    await host.allowRelays([address.relay]);
    const { state } = await checkRelay(address.relay);
    if (state !== 'answers') return { problem: PROBLEMS[state] };
    await sync.setRelays([address.relay]);
    return { movedTo: relayName(address.relay) };
  };

  return (
    <form
      className={styles.form}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        // The button stays enabled meanwhile, so that it keeps the focus.
        if (outcome.busy) return;
        setOutcome({ busy: true });
        move().then(setOutcome, (error: Error) => setOutcome({ problem: error.message }));
      }}
    >
      <TextField
        label="Move to another sync server"
        placeholder="relay.example.org"
        autoComplete="off"
        spellCheck="false"
        value={text}
        onChange={setText}
      />
      <Button type="submit" isDisabled={text.trim() === ''}>
        {outcome.busy ? 'Checking...' : 'Move'}
      </Button>
      <p aria-live="polite" className={outcome.problem && styles.problem}>
        {outcome.problem}
        {outcome.movedTo &&
          `Moved to ${outcome.movedTo}. People follow automatically if the old server is still running. Otherwise, send them the new link.`}
      </p>
    </form>
  );
}
