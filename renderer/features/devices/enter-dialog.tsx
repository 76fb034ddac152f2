// Makes this device one of a person's, by a link from another of their devices or by their recovery code.

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { findCode } from '../../../shared/invite/personal-code.ts';
import { enterPersonal } from '../../session/access/personal/manage-devices.ts';
import { askToPair } from '../../session/access/personal/pairing.ts';
import { useServices } from '../../session/services.tsx';
import { Checkbox } from '../../ui/controls/checkbox.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import styles from './devices.module.css';
import { failureWords, hubOf, thisDevice } from './use-devices.ts';

export function EnterDialog(props: {
  readonly given: string;
  /** This device has shared meetings or private tasks, which the person's other devices would get. */
  readonly hasOwn: boolean;
  /** The field holds an invite to a meeting. */
  readonly onInvite: (text: string) => void;
  readonly onEntered: () => void;
  readonly onClose: () => void;
}): ReactNode {
  const services = useServices();
  const { busy, problem, submit } = useSubmit(failureWords);
  const [text, setText] = useState(props.given);
  const [number, setNumber] = useState('');
  const [isSure, setSure] = useState(false);
  // The same key in a second attempt, or the link would count as used.
  const [device] = useState(() => thisDevice(services));
  const attempt = useRef<AbortController>(null);
  useEffect(() => () => attempt.current?.abort(), []);
  const found = findCode(text);
  const code = found?.ok && found.kind === 'personal' ? found.value : null;
  const fault = text.trim() !== '' && !found?.ok && (found?.error.code ?? 'nothing-found');
  const change = (typed: string): void => {
    const next = findCode(typed);
    if (next?.ok && next.kind === 'invite') props.onInvite(typed);
    else setText(typed);
  };
  const run = async (): Promise<void> => {
    if (!code) return;
    const hub = await hubOf(services);
    attempt.current = new AbortController();
    if (code.kind === 'recovery') await enterPersonal(hub, code.access.secret, code.relays, device);
    else await askToPair(hub, code, device, { onNumber: setNumber, signal: attempt.current.signal });
    props.onEntered();
  };
  return (
    <Dialog
      title={t('share.devices.enter.title')}
      size="sm"
      onClose={props.onClose}
      action={{
        label: t('share.devices.enter.confirm'),
        isDisabled: busy || !code || (props.hasOwn && !isSure),
        onPress: () => void submit(run),
      }}
    >
      <div className={styles.stack} aria-live="polite">
        {busy && <p>{t(number ? 'share.devices.enter.compare' : 'share.devices.connecting')}</p>}
        {busy && number && <p className={styles.number}>{number}</p>}
        {!busy && (
          <>
            <TextField
              label={t('share.devices.enter.label')}
              multiline
              rows={3}
              value={text}
              onChange={change}
              autoFocus={!code}
              spellCheck="false"
              autoComplete="off"
              error={fault ? t(`share.devices.problem.${fault}`) : ''}
            />
            <p>{t('share.devices.enter.warning')}</p>
            {props.hasOwn && (
              <Checkbox label={t('share.devices.enter.sure')} checked={isSure} onChange={setSure} />
            )}
          </>
        )}
        {problem && <p className={styles.wrong}>{problem}</p>}
      </div>
    </Dialog>
  );
}
