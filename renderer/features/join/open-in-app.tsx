import type { Invite } from '../../../shared/invite/invite.ts';
import { encodeInvite } from '../../../shared/invite/invite-code.ts';
import { rich } from '../../ui/rich-message.ts';
import styles from './open-in-app.module.css';

/** Hands the invite to the desktop app, which shows its own Join page before it connects. */
export function OpenInApp({ invite }: { readonly invite: Invite }) {
  return (
    <p className={styles.offer}>
      {rich('desktop.join.openInApp', {
        a: (text) => <a href={`quorum://join/${encodeInvite(invite)}`}>{text}</a>,
      })}
    </p>
  );
}
