import { type ReactNode, useEffect, useRef, useState } from 'react';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { relayName } from '../../../platform/relay-places.ts';
import { EXAMPLE_ADDRESS, verifyServer } from '../../../platform/relay-setting.ts';
import { useRelayTokens } from '../../../session/access/use-relay-tokens.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { useAbort } from '../../../ui/use-abort.ts';
import styles from './server-form.module.css';

/** What `onServer` gives for the meeting's own server. */
export const ALREADY_THERE: unique symbol = Symbol();

/** Asks for a sync server's address and, if it wants one, its token. Hands it on once that server has answered. */
export function ServerForm(props: {
  /** `move`: the meeting has a server that others use. */
  readonly purpose: 'move' | 'connect';
  readonly suggested?: string;
  /** The suggested server is known to want one. `only`: no other server can be entered. */
  readonly wantsToken?: boolean | 'only';
  /** Further buttons. */
  readonly children?: ReactNode;
  readonly onServer: (relay: string) => Promise<unknown>;
}): ReactNode {
  const { purpose, wantsToken } = props;
  const { host } = useServices();
  const tokens = useRelayTokens();
  const [text, setText] = useState(props.suggested ?? '');
  // `null` until the server asks for one. It is for that server only.
  const [token, setToken] = useState(wantsToken ? '' : null);
  const [outcome, setOutcome] = useState<{ busy?: true | 'waking'; problem?: string; done?: string }>({});

  const restart = useAbort();
  const result = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (outcome.problem || outcome.done) result.current?.scrollIntoView({ block: 'nearest' });
  }, [outcome]);

  const changeAddress = (address: string): void => {
    setText(address);
    setToken(null);
    restart();
    setOutcome({});
  };

  const submit = async (): Promise<void> => {
    const signal = restart();
    const verified = await verifyServer(
      host,
      text,
      token ?? '',
      {
        signal,
        onWaiting: () => setOutcome({ busy: 'waking' }),
      },
      tokens.current,
    );
    if (signal.aborted) return;
    if (!verified.ok) {
      if (verified.error.needsToken) setToken((typed) => typed ?? '');
      return setOutcome(verified.error);
    }
    await tokens.accept(verified.value);
    const isThere = (await props.onServer(verified.value)) === ALREADY_THERE;
    const done = t(isThere ? 'share.move.same' : 'share.move.done', { server: relayName(verified.value) });
    if (purpose === 'move') changeAddress('');
    setOutcome(purpose === 'move' ? { done } : {});
  };

  const start = (): void => {
    // The button stays enabled meanwhile and afterwards, so that it keeps the focus.
    if (outcome.busy || text.trim() === '') return;
    setOutcome({ busy: true });
    submit().catch((error: unknown) => setOutcome({ problem: errorText(error) }));
  };
  return (
    <Form className={styles.form} noValidate onSubmit={start}>
      {wantsToken !== 'only' && (
        <TextField
          className={styles.field}
          label={t(`share.${purpose}.label`)}
          placeholder={EXAMPLE_ADDRESS}
          autoFocus={purpose === 'connect' && !wantsToken}
          autoComplete="off"
          spellCheck="false"
          value={text}
          onChange={changeAddress}
        />
      )}
      {token !== null && (
        <TextField
          className={styles.field}
          label={t('settings.server.token')}
          type="password"
          autoFocus={wantsToken !== 'only'}
          autoComplete="off"
          value={token}
          onChange={setToken}
        />
      )}
      <Button type="submit" isDisabled={text.trim() === '' && !outcome.done}>
        {outcome.busy ? t('share.move.checking') : t(`share.${purpose}.submit`)}
      </Button>
      {props.children}
      <p ref={result} aria-live="polite" className={outcome.problem && styles.problem}>
        {outcome.problem}
        {outcome.busy === 'waking' && t('share.move.waiting')}
        {outcome.done}
      </p>
    </Form>
  );
}
