// The first time a meeting is shared: where the computers are to meet. Known by itself where the page's own server is a
// relay or Settings name one; else the ways to a sync server are offered.

import { useEffect, useRef, useState } from 'react';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { isProxyProblem } from '../../../../shared/relay/probe.ts';
import { proxyWords } from '../../../platform/check-relay.ts';
import { asKnown } from '../../../platform/relay-token.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { ConnectWays, type RelayPreference } from '../network/connect-ways.tsx';
import { SignInLink } from '../network/sign-in-link.tsx';
import type { MeetingPoint } from '../network/use-own-server.ts';
import styles from './share-dialog.module.css';

export function FirstShare(props: RelayPreference & { readonly point: MeetingPoint }) {
  const { point, relay } = props;
  const sync = useSync();
  const [problem, setProblem] = useState('');
  const begun = useRef(false);
  const share = async (relays: readonly string[]) => {
    setProblem('');
    try {
      await sync.share(relays);
    } catch (error) {
      setProblem(errorText(error));
    }
  };
  const own = point.verified ? [point.verified] : [];
  const known = [...new Set([...own, ...(relay ? [asKnown(relay, own)] : [])])];
  const isAsking = point.ownState === 'asking';
  const isKnown = !isAsking && known.length > 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, as soon as it is known where to meet
  useEffect(() => {
    if (!isKnown || begun.current) return;
    begun.current = true;
    void share(known);
  }, [isKnown]);

  if (problem) {
    return (
      <Strip
        boxed
        tone="warn"
        actions={
          <Button size="sm" onPress={() => void share(known)}>
            {t('common.tryAgain')}
          </Button>
        }
      >
        <strong>{t('share.first.failed')}</strong> {problem}
      </Strip>
    );
  }
  if (isAsking || isKnown) {
    return (
      <p className={styles.making} role="status">
        {t('share.first.creating')}
      </p>
    );
  }
  if (isProxyProblem(point.ownState)) {
    return (
      <Strip
        boxed
        tone="warn"
        role="status"
        actions={
          <Button size="sm" onPress={point.askAgain}>
            {t('common.tryAgain')}
          </Button>
        }
      >
        {proxyWords(point.ownState)} <SignInLink problem={point.ownState} />
      </Strip>
    );
  }
  return (
    <div className={styles.first}>
      <p className={styles.lead}>{t('share.first.lead')}</p>
      <ConnectWays
        relay={relay}
        onRelay={props.onRelay}
        relays={[]}
        server={point.ownState === 'no-word' ? point.own?.relay : undefined}
        onAdd={(relays) => sync.share(relays)}
        onServer={(server) => sync.share([server])}
      />
    </div>
  );
}
