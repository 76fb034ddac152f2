// Asks for the password of the network's proxy, without which nothing syncs.
import { useState } from 'react';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { MAX_CREDENTIAL_LENGTH, type ProxyAnswer, type ProxyStatus } from '../../../shared/ipc/shell.ts';
import type { Shell } from '../../platform/host.ts';
import { Checkbox } from '../../ui/controls/checkbox.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { FormDialog } from '../../ui/overlays/dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import styles from './proxy-dialog.module.css';

interface Props {
  readonly shell: Shell;
  readonly proxy: ProxyStatus;
  readonly canRemember: boolean;
}

/** Stays mounted while it is closed, so that only the password has to be typed again after a refusal. */
export function ProxyDialog({ shell, proxy: { address, phase }, canRemember }: Props) {
  const { show, drop } = useToasts();
  const [username, setUsername] = useState('');
  const [password, setPassword] = useState('');
  const [remember, setRemember] = useState(true);
  const isComplete = username.trim() !== '' && password !== '';

  const answer = (chosen: ProxyAnswer): void => {
    setPassword('');
    drop('proxy');
    shell.answerProxy(chosen).catch((error: unknown) => show({ text: errorText(error), tone: 'warn' }));
  };
  const signIn = (): void =>
    answer({ action: 'sign-in', address, username: username.trim(), password, remember });
  const cancel = (): void => {
    answer({ action: 'sign-out', address });
    show({ text: t('desktop.proxy.cancelled'), tone: 'warn', subject: 'proxy' });
  };

  return (
    <FormDialog
      title={t('desktop.proxy.title')}
      size="sm"
      isOpen={phase === 'asking' || phase === 'refused'}
      onClose={cancel}
      verb={t('desktop.proxy.signIn')}
      onSubmit={isComplete && signIn}
      className={styles.form}
    >
      <p>{t('desktop.proxy.needed', { address })}</p>
      <TextField
        label={t('desktop.proxy.username')}
        value={username}
        onChange={setUsername}
        maxLength={MAX_CREDENTIAL_LENGTH}
        spellCheck="false"
        autoFocus={username === ''}
      />
      <TextField
        label={t('desktop.proxy.password')}
        type="password"
        value={password}
        onChange={setPassword}
        maxLength={MAX_CREDENTIAL_LENGTH}
        error={phase === 'refused' && password === '' ? t('desktop.proxy.refused') : ''}
        autoFocus={username !== ''}
      />
      {canRemember ? (
        <Checkbox label={t('desktop.proxy.remember')} checked={remember} onChange={setRemember} />
      ) : (
        <p className={styles.hint}>{t('desktop.proxy.notRemembered')}</p>
      )}
    </FormDialog>
  );
}
