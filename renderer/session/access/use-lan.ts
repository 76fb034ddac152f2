import { useEffect, useState } from 'react';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import type { LanState } from '../../../shared/ipc/contract.ts';
import type { LanHost } from '../../platform/host.ts';
import { useServices } from '../services.tsx';

export interface Lan {
  /** `null` in a browser, and until the desktop app has answered. */
  readonly state: LanState | null;
  readonly busy: boolean;
  /** Why the last change failed; '' if it did not. */
  readonly problem: string;
  change(action: (lan: LanHost) => Promise<unknown>): void;
}

/** Why hosting has not resumed; '' if nothing is wrong. */
export function hostingFault(state: LanState | null): string {
  if (!state?.fault) return '';
  return 'takenPort' in state.fault
    ? t('share.hosting.portTaken', { port: String(state.fault.takenPort) })
    : t('share.hosting.notResumed', state.fault);
}

/** What the desktop app hosts, live. */
export function useLan(): Lan {
  const { lan } = useServices().host;
  const [state, setState] = useState<LanState | null>(null);
  const [progress, setProgress] = useState({ busy: false, problem: '' });
  useEffect(() => {
    lan?.state().then(setState, console.error);
    return lan?.onChange(setState);
  }, [lan]);

  const change: Lan['change'] = (action) => {
    if (!lan) return;
    setProgress({ busy: true, problem: '' });
    action(lan).then(
      () => setProgress({ busy: false, problem: '' }),
      (error: unknown) => setProgress({ busy: false, problem: errorText(error) }),
    );
  };
  return { state, ...progress, change };
}
