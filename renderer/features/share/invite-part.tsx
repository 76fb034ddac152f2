import { Check, Copy, Eye, Shield, TriangleAlert } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { type Invite, roleOf, withSeries } from '../../../shared/invite/invite.ts';
import { copyText } from '../../platform/copy-text.ts';
import { useSync } from '../../session/meeting/meeting-context.tsx';
import type { LinkChoice, Room } from '../../session/sync-types.ts';
import { Button } from '../../ui/button.tsx';
import { keyNames } from '../../ui/kbd.tsx';
import { announce } from '../../ui/live-region.tsx';
import { Select } from '../../ui/select.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { failureWords, isOwner } from './access-words.ts';
import { addressOfInvite, isOnlyLocal, type OwnPage } from './invite-address.ts';
import { QrCode } from './qr-code.tsx';
import styles from './share-dialog.module.css';

const COPIED_MS = 2_500;

/** The link to hand out, and what it allows. */
export function InvitePart({ room, own }: { readonly room: Room; readonly own: OwnPage | null }) {
  const [choice, setChoice] = useState<LinkChoice>({ role: roleOf(room.invite), scope: 'meeting' });
  const { invite, problem } = useInvite(room.invite, choice);
  const link = invite ? addressOfInvite(invite, own) : '';
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const [copied, setCopied] = useState<string | null>(null);
  const [refused, setRefused] = useState(false);
  useEffect(() => {
    if (!copied) return;
    const timer = setTimeout(() => setCopied(null), COPIED_MS);
    return () => clearTimeout(timer);
  }, [copied]);
  const copy = async () => {
    const done = await copyText(link);
    setRefused(!done);
    if (!done) return field.current?.select();
    setCopied(link);
    announce(t('share.link.copiedAnnouncement'));
  };
  return (
    <section aria-label={t('share.invite')} className={styles.invite}>
      <div className={styles.choices}>
        <Select
          label={t('share.link.role')}
          items={[
            { id: 'edit', label: t('share.role.edit') },
            { id: 'view', label: t('share.role.view') },
          ]}
          value={choice.role}
          isDisabled={roleOf(room.invite) === 'view'}
          onChange={(role) => setChoice({ ...choice, role })}
        />
        <Select
          label={t('share.link.scope')}
          items={[
            { id: 'meeting', label: t('share.link.meeting') },
            { id: 'series', label: t('share.link.series') },
          ]}
          value={choice.scope}
          isDisabled={!room.invite.series && !isOwner(room)}
          onChange={(scope) => setChoice({ ...choice, scope })}
        />
      </div>
      <div className={styles.linkRow}>
        <TextField
          label={t('share.link.label')}
          value={link}
          isReadOnly
          inputRef={field}
          onFocus={() => field.current?.select()}
          className={styles.linkField}
        />
        <Button
          variant="primary"
          icon={copied === link ? <Check /> : <Copy />}
          isDisabled={!invite}
          className={styles.copy}
          onPress={() => void copy()}
        >
          {copied === link ? t('share.link.copied') : t('share.link.copy')}
        </Button>
      </div>
      {(refused || problem) && (
        <p className={styles.refused} role="status">
          {problem || t('share.link.copyBlocked', { keys: keyNames('Ctrl C') })}
        </p>
      )}
      <ul className={styles.notes}>
        {isOnlyLocal(room.invite) && (
          <li className={styles.warning}>
            <TriangleAlert />
            <span>{t('share.link.localOnly')}</span>
          </li>
        )}
        <li>
          <Eye />
          <span>
            {t('share.link.confidential')}
            {choice.scope === 'series' && ` ${t('share.link.pastMeetings')}`}
          </span>
        </li>
        <li>
          <Shield />
          <span>{t('share.link.encrypted')}</span>
        </li>
      </ul>
      {!isOnlyLocal(room.invite) && (
        <details className={styles.disclosure}>
          <summary>{t('share.link.qr')}</summary>
          {invite && <QrCode text={link} label={t('share.link.qrLabel')} />}
        </details>
      )}
    </section>
  );
}

interface MadeInvite {
  readonly invite: Invite | null;
  readonly problem: string;
}

/** No invite while one is being made: the previous choice's link must not be copied under the new label. */
function useInvite(held: Invite, choice: LinkChoice): MadeInvite {
  const sync = useSync();
  const [made, setMade] = useState<MadeInvite & { readonly request: string }>();
  const isHeld = choice.scope === 'meeting' && choice.role === roleOf(held);
  const request = JSON.stringify([held, choice]);
  useEffect(() => {
    if (isHeld) return;
    let current = true;
    sync.inviteFor(choice).then(
      (invite) => current && setMade({ request, invite, problem: '' }),
      (error: unknown) => current && setMade({ request, invite: null, problem: failureWords(error) }),
    );
    return () => {
      current = false;
    };
  }, [sync, choice, isHeld, request]);
  if (isHeld) return { invite: withSeries(held, undefined), problem: '' };
  return made?.request === request ? made : { invite: null, problem: '' };
}
