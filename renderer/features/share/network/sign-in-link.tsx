import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import { ownPage, pageOfInvite } from '../../../platform/invite-address.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import styles from '../invite/share-dialog.module.css';

/** Opens the server's page in a new browser tab, where the proxy shows its sign-in form. */
export function SignInLink(): ReactNode {
  const invite = useStore(useSync().room, ({ room }) => room?.invite);
  const page = (ownPage() ?? (invite && pageOfInvite(invite, null)))?.page;
  return (
    page && (
      <a className={styles.inlineLink} href={page} target="_blank" rel="noopener">
        {t('share.signIn')}
      </a>
    )
  );
}
