import { errorText, t } from '../../../shared/i18n/translate.ts';
import {
  GLOBAL_SHORTCUTS,
  type ProxyStatus,
  type ShellPreferences,
  type UpdateStatus,
} from '../../../shared/ipc/shell.ts';
import type { Shell } from '../../platform/host.ts';
import { useShellStatus } from '../../session/desktop/use-shell-status.ts';
import type { Backups } from '../../session/library/backups.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { Switch } from '../../ui/controls/switch.tsx';
import { keyNames } from '../../ui/keyboard/kbd.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useTask } from './backups/use-task.ts';
import { Group, Row } from './settings-rows.tsx';

interface Props {
  readonly shell: Shell;
  readonly backups: Backups;
}

export function DesktopGroup(props: Props) {
  const status = useShellStatus(props.shell);
  const toasts = useToasts();
  if (!status) return null;
  const { preferences, update } = status;
  const change = (patch: Partial<ShellPreferences>): void => {
    props.shell
      .configure({ ...preferences, ...patch })
      .catch((error: unknown) => toasts.show({ text: errorText(error), tone: 'warn' }));
  };
  return (
    <Group id="desktop" name={t('desktop.settings.title')}>
      <Row label={t('desktop.settings.tray')} hint={t('desktop.settings.trayHint')}>
        <Switch
          label={t('desktop.settings.tray')}
          hideLabel
          checked={preferences.tray}
          onChange={(tray) => change({ tray })}
        />
      </Row>
      <Row
        label={t('desktop.shortcut.label')}
        hint={
          <span role="status">
            {t(status.shortcutTaken ? 'desktop.shortcut.taken' : 'desktop.shortcut.hint')}
          </span>
        }
      >
        <Select
          label={t('desktop.shortcut.label')}
          hideLabel
          items={[
            { id: 'off', label: t('desktop.shortcut.off') },
            ...GLOBAL_SHORTCUTS.map((id) => ({ id, label: keyNames(id) })),
          ]}
          value={preferences.shortcut}
          onChange={(shortcut) => change({ shortcut })}
        />
      </Row>
      <Row
        label={t('desktop.keys.label')}
        hint={t(status.hasKeychain ? 'desktop.keys.protected' : 'desktop.keys.unprotected')}
      >
        {null}
      </Row>
      {status.proxy && <ProxyRow shell={props.shell} {...status.proxy} />}
      {update.phase !== 'unavailable' && (
        <Row label={t('desktop.update.automatic')} hint={t('desktop.update.hint')}>
          <Switch
            label={t('desktop.update.automatic')}
            hideLabel
            checked={preferences.autoUpdate}
            onChange={(autoUpdate) => change({ autoUpdate })}
          />
        </Row>
      )}
      <UpdateRow {...props} {...update} />
    </Group>
  );
}

function ProxyRow({ shell, address, phase }: Pick<Props, 'shell'> & ProxyStatus) {
  const task = useTask();
  const isSignedIn = phase === 'signed-in';
  const answer = (): Promise<string> =>
    shell.answerProxy({ action: isSignedIn ? 'sign-out' : 'ask', address }).then(() => '');
  return (
    <Row
      label={t('desktop.proxy.label')}
      hint={
        <span role="status">
          {task.message || t(isSignedIn ? 'desktop.proxy.signedIn' : 'desktop.proxy.needed', { address })}
        </span>
      }
    >
      <Button onPress={() => void task.run(answer)}>
        {t(isSignedIn ? 'desktop.proxy.signOut' : 'desktop.proxy.signIn')}
      </Button>
    </Row>
  );
}

function UpdateRow({ shell, backups, phase, version }: Props & UpdateStatus) {
  const task = useTask();
  const check = (): Promise<string> => shell.checkForUpdate().then(() => '');
  const install = async (): Promise<string> => {
    try {
      await backups.run();
    } catch (error) {
      return t('desktop.update.backupFailed', { reason: errorText(error) });
    }
    await shell.installUpdate();
    return '';
  };
  const isReady = phase === 'ready';
  return (
    <Row
      label={t('desktop.update.title')}
      hint={<span role="status">{task.message || t(`desktop.update.phase.${phase}`, { version })}</span>}
    >
      {phase !== 'unavailable' && (
        <Button
          variant={isReady ? 'primary' : 'secondary'}
          isPending={task.busy || phase === 'checking' || phase === 'downloading'}
          onPress={() => void task.run(isReady ? install : check)}
        >
          {t(isReady ? 'desktop.update.install' : 'desktop.update.check')}
        </Button>
      )}
    </Row>
  );
}
