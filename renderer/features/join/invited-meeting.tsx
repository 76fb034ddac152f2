import { Calendar, TriangleAlert } from 'lucide-react';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Invite } from '../../../shared/invite/invite.ts';
import { isLoopback, relayName } from '../../platform/relay-places.ts';
import { secured } from '../../platform/relay-token.ts';
import styles from './join-view.module.css';
import type { CopyHere } from './use-copy-here.ts';

const WORDS: Readonly<Record<CopyHere, MessageKey | null>> = {
  asking: null,
  none: null,
  deleted: 'share.join.copy.deleted',
  awaited: 'share.join.copy.awaited',
  unshared: 'share.join.copy.unshared',
  member: 'share.join.copy.sameInvite',
  'same-room': 'share.join.copy.sameInvite',
  ended: 'share.join.copy.earlierInvite',
  'earlier-room': 'share.join.copy.earlierInvite',
  'other-room': 'share.join.copy.otherInvite',
};

/** A page on HTTPS may not connect to a server without TLS. */
export function isBlocked({ relays }: Invite): boolean {
  return location.protocol === 'https:' && relays.every((relay) => /^ws:/i.test(secured(relay)));
}

/** Which meeting an invite is for and what of it is here. Its servers are named on request. */
export function InvitedMeeting(props: {
  readonly invite: Invite;
  readonly copy: CopyHere;
  readonly showsServers: boolean;
}) {
  const { invite, copy } = props;
  // What an earlier link once gave says nothing about the access that this device has now.
  const gives = copy !== 'earlier-room' && copy !== 'ended';
  const servers = invite.relays.map((relay) =>
    isLoopback(relay) ? t('share.join.localServer') : relayName(relay),
  );
  return (
    <section aria-label={t('share.join.invitedTo')} aria-live="polite" className={styles.meeting}>
      <Calendar />
      <div>
        <p className={styles.title}>{invite.title || t('common.untitledMeeting')}</p>
        {gives && (
          <p className={styles.where}>
            {t(invite.writeKey ? 'share.join.canView' : 'share.join.canEdit')}
            {props.showsServers && ` · ${t('share.join.servers', { servers: servers.join(', ') })}`}
          </p>
        )}
        {gives && invite.series && (
          <p className={styles.copy}>
            {t(invite.series.writeKey ? 'share.join.seriesView' : 'share.join.seriesEdit')}
          </p>
        )}
        {WORDS[copy] && <p className={styles.copy}>{t(WORDS[copy])}</p>}
        {gives && isBlocked(invite) && (
          <p className={styles.warning}>
            <TriangleAlert />
            <span>{t('share.join.insecure')}</span>
          </p>
        )}
      </div>
    </section>
  );
}
