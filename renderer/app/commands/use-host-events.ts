import { useEffect } from 'react';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import type { Host } from '../../platform/host.ts';
import { useMenuCommands } from '../../session/desktop/menu-commands.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';
import type { Command } from './commands.ts';

/** The desktop's menu runs the same commands as the keys; files it hands over go to the import. */
export function useHostEvents(
  host: Host,
  commands: readonly Command[],
  onFile: (file: OpenedFile) => void,
): void {
  const { show } = useToasts();
  useMenuCommands(host, Object.fromEntries(commands.map(({ id, run }) => [id, run])));
  useEffect(
    () => host.onFileArrived(onFile, (problem) => show({ text: problem.message, tone: 'warn' })),
    [host, onFile, show],
  );
}
