import { useMemo } from 'react';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { narrowLabel } from '../../../shared/ipc/narrow-label.ts';
import { useShellStatus } from '../../session/desktop/use-shell-status.ts';
import { useServices } from '../../session/services.tsx';
import { KEYS } from '../../ui/keyboard/shortcuts.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';
import type { Command } from './commands.ts';

/** The command that puts the desktop window beside a call, and back. `null` in a browser. */
export function useNarrowCommand(): Command | null {
  const { shell } = useServices().host;
  const { show, drop } = useToasts();
  const status = useShellStatus(shell)?.window;
  const label = status && t(narrowLabel(status));
  return useMemo(() => {
    if (!shell || !label) return null;
    const subject = 'narrow-window';
    const run = (): void =>
      void shell.toggleNarrow().then(
        ({ isNarrow, canStayOnTop }) =>
          isNarrow && !canStayOnTop ? show({ text: t('desktop.wayland.narrow'), subject }) : drop(subject),
        (error: unknown) => show({ text: errorText(error), tone: 'warn', subject }),
      );
    return { id: 'narrow-window', label, group: 'action', keys: [KEYS.narrow], run };
  }, [shell, label, show, drop]);
}
