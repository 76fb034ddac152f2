import { useEffect, useState } from 'react';
import type { ShellStatus } from '../../../shared/ipc/shell.ts';
import type { Shell } from '../../platform/host.ts';

export function useShellStatus(shell: Shell | undefined): ShellStatus | null {
  const [status, setStatus] = useState<ShellStatus | null>(null);
  useEffect(() => {
    if (!shell) return;
    shell.status().then((first) => setStatus((newer) => newer ?? first), console.error);
    return shell.onStatus(setStatus);
  }, [shell]);
  return status;
}
