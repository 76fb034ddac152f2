// The ways in which people on other devices can reach a meeting that has none yet.

import { AppWindow, Server } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { rich } from '../../../ui/rich-message.ts';
import styles from '../invite/share-dialog.module.css';
import { type HostingProps, HostingWays } from './hosting-ways.tsx';
import { ServerForm } from './server-form.tsx';
import { TrialLink } from './trial-link.tsx';
import { Way } from './way.tsx';

/** The relay for new invites, from Settings. */
export interface RelayPreference {
  /** '' when none is set. */
  readonly relay: string;
  readonly onRelay: (relay: string) => void;
}

export function ConnectWays(
  props: HostingProps &
    RelayPreference & {
      /** This page's own server, if it wants a token. */
      readonly server?: string | undefined;
      readonly onServer: (relay: string) => Promise<unknown>;
    },
): ReactNode {
  const { relays, relay } = props;
  const { lan } = useServices().host;
  const [isAsked, setAsked] = useState(Boolean(props.server));
  const connect = async (server: string): Promise<void> => {
    await props.onServer(server);
    if (relay === '') props.onRelay(server);
  };
  return (
    <ul className={styles.ways}>
      <HostingWays relays={relays} onAdd={props.onAdd} />
      <Way
        icon={<Server />}
        name={t('share.connect.server')}
        text={
          <>
            {t('share.connect.serverHint')} <TrialLink />
          </>
        }
      >
        {isAsked ? (
          <ServerForm
            purpose="connect"
            suggested={props.server ?? relay}
            wantsToken={Boolean(props.server)}
            onServer={connect}
          />
        ) : (
          <Button onPress={() => setAsked(true)}>{t('share.connect.open')}</Button>
        )}
      </Way>
      {!lan && (
        <Way
          icon={<AppWindow />}
          name={t('share.connect.app')}
          text={
            <>
              {t(relays.length > 0 ? 'share.connect.appByLink' : 'share.connect.appByFile')}{' '}
              {rich('share.connect.getApp', {
                a: (text) => (
                  <a href="#/help/installing" target="_blank" rel="noopener">
                    {text}
                  </a>
                ),
              })}
            </>
          }
        />
      )}
    </ul>
  );
}
