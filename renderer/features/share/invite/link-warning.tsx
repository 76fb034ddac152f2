import { type ReactNode, useEffect, useState } from 'react';
import { whenSettled } from '../../../../shared/base/disposer.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { fixedRelays } from '../../../../shared/invite/stand-in.ts';
import { isProxyProblem } from '../../../../shared/relay/probe.ts';
import { ownPeerProblem } from '../../../platform/peer-problem.ts';
import { useLan } from '../../../session/access/use-lan.ts';
import { useSyncStatus } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { SignInLink } from '../network/sign-in-link.tsx';
import { TrialLink } from '../network/trial-link.tsx';
import { nextStep } from '../status/sync-words.ts';

/** Says why the link may not work for others, before it is sent. */
export function LinkWarning({ relays }: { readonly relays: readonly string[] }): ReactNode {
  const { unreachable } = useSyncStatus();
  const own = ownPeerProblem(relays, useLan().state, navigator.onLine);
  const problem = own ?? (unreachable === 'no-route' || isProxyProblem(unreachable) ? unreachable : null);
  const isInMemory = useIsInMemory(relays);
  if (!problem)
    return (
      isInMemory && (
        <Strip boxed tone="neutral" role="status">
          {t('share.reach.inMemory')}
        </Strip>
      )
    );
  return (
    <Strip boxed tone="warn" role="status">
      <strong>{t(`share.unreachable.${problem}`)}</strong> {nextStep(problem)}{' '}
      {(problem === 'blocked' || problem === 'no-route') && <TrialLink />}
      <SignInLink problem={problem} />
    </Strip>
  );
}

/** Whether the relays that answer all lack a disk. */
function useIsInMemory(relays: readonly string[]): boolean {
  const service = useServices().relays;
  const status = useSyncStatus();
  const [isInMemory, setInMemory] = useState(false);
  useEffect(() => {
    if (!service || !status.relayUp) return;
    return whenSettled(
      service.hub(),
      ({ pool }) => {
        const online = pool.online(fixedRelays({ relays }));
        setInMemory(online.length > 0 && online.every(({ info }) => !info.durable));
      },
      console.warn,
    );
  }, [service, relays, status]);
  return isInMemory;
}
