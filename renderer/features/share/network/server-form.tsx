import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { checkRelay, type RelayCheck } from '../../../platform/check-relay.ts';
import { relayName } from '../../../platform/relay-places.ts';
import { EXAMPLE_ADDRESS, readRelaySetting } from '../../../platform/relay-setting.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import styles from './server-form.module.css';

const PROBLEMS: Readonly<Record<Exclude<RelayCheck['state'], 'answers'>, MessageKey>> = {
  unreachable: 'share.move.unreachable',
  silent: 'share.move.notAServer',
  'no-word': 'share.move.needsToken',
  blocked: 'share.move.insecure',
};

/** Asks for a sync server's address, and hands it on once that server has answered. */
export function ServerForm(props: {
  /** `move`: the meeting has a server that others use. */
  readonly purpose: 'move' | 'connect';
  readonly suggested?: string;
  readonly onServer: (relay: string) => Promise<unknown>;
}): ReactNode {
  const { purpose } = props;
  const { host } = useServices();
  const [text, setText] = useState(props.suggested ?? '');
  const [outcome, setOutcome] = useState<{ busy?: true; problem?: string; movedTo?: string }>({});

  const result = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (outcome.problem || outcome.movedTo) result.current?.scrollIntoView({ block: 'nearest' });
  }, [outcome]);

  const submit = async (): Promise<typeof outcome> => {
    const address = readRelaySetting(text);
    if (!address.ok) return { problem: address.problem };
    await host.allowRelays([address.relay]);
    const { state } = await checkRelay(address.relay);
    if (state !== 'answers') return { problem: t(PROBLEMS[state]) };
    await props.onServer(address.relay);
    setText('');
    return purpose === 'move' ? { movedTo: relayName(address.relay) } : {};
  };

  const start = (): void => {
    // The button stays enabled meanwhile and afterwards, so that it keeps the focus.
    if (outcome.busy || text.trim() === '') return;
    setOutcome({ busy: true });
    submit().then(setOutcome, (error: unknown) => setOutcome({ problem: errorText(error) }));
  };
  return (
    <Form className={styles.form} noValidate onSubmit={start}>
      <TextField
        label={t(`share.${purpose}.label`)}
        placeholder={EXAMPLE_ADDRESS}
        autoFocus={purpose === 'connect'}
        autoComplete="off"
        spellCheck="false"
        value={text}
        onChange={setText}
      />
      <Button type="submit" isDisabled={text.trim() === '' && !outcome.movedTo}>
        {outcome.busy ? t('share.move.checking') : t(`share.${purpose}.submit`)}
      </Button>
      <p ref={result} aria-live="polite" className={outcome.problem && styles.problem}>
        {outcome.problem}
        {outcome.movedTo && t('share.move.done', { server: outcome.movedTo })}
      </p>
    </Form>
  );
}
