import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import { mayNeedSignIn } from '../../../../shared/relay/probe.ts';
import { ownPage, pageOfInvite } from '../../../platform/invite-address.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import styles from '../invite/share-dialog.module.css';

/** For the problems that a browser can cure: opens the server's page in a new tab, where a proxy shows its sign-in form. */
export function SignInLink({ problem }: { readonly problem: string | null | undefined }): ReactNode {
  const invite = useStore(useSync().room, ({ room }) => room?.invite);
  const page = (ownPage() ?? (invite && pageOfInvite(invite, null)))?.page;
  return (
    mayNeedSignIn(problem) &&
    page && (
      <a className={styles.inlineLink} href={page} target="_blank" rel="noopener">
        {t(problem === 'sign-in' ? 'share.signIn' : 'share.openAddress')}
      </a>
    )
  );
}
