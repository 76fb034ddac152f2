import { Check, Copy, Eye, Shield, TriangleAlert } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { type Invite, roleOf, withSeries } from '../../../shared/invite/invite.ts';
import { copyText } from '../../platform/copy-text.ts';
import { useSync } from '../../session/meeting-context.tsx';
import type { LinkChoice, Room } from '../../session/sync-types.ts';
import { Button } from '../../ui/button.tsx';
import { keyNames } from '../../ui/kbd.tsx';
import { announce } from '../../ui/live-region.tsx';
import { Select } from '../../ui/select.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { failureWords, isOwner, ROLE_WORDS } from './access-words.ts';
import { addressOfInvite, isOnlyLocal, type OwnPage } from './invite-address.ts';
import { QrCode } from './qr-code.tsx';
import styles from './share-dialog.module.css';

const COPIED_MS = 2_500;
const ROLES = [
  { id: 'edit', label: ROLE_WORDS.edit },
  { id: 'view', label: ROLE_WORDS.view },
] as const;
const SCOPES = [
  { id: 'meeting', label: 'This meeting' },
  { id: 'series', label: 'The series', description: 'This meeting and each next one' },
] as const;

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
    announce('Invite link copied.');
  };
  return (
    <section aria-label="Invite" className={styles.invite}>
      <div className={styles.choices}>
        <Select
          label="Anyone with this link"
          items={ROLES}
          value={choice.role}
          isDisabled={roleOf(room.invite) === 'view'}
          onChange={(role) => setChoice({ ...choice, role })}
        />
        <Select
          label="Gives access to"
          items={SCOPES}
          value={choice.scope}
          isDisabled={!room.invite.series && !isOwner(room)}
          onChange={(scope) => setChoice({ ...choice, scope })}
        />
      </div>
      <div className={styles.linkRow}>
        <TextField
          label="Invite link"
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
          {copied === link ? 'Copied' : 'Copy link'}
        </Button>
      </div>
      {(refused || problem) && (
        <p className={styles.refused} role="status">
          {problem ||
            `This browser does not let pages copy. The link is selected: press ${keyNames('Ctrl C')}.`}
        </p>
      )}
      <ul className={styles.notes}>
        {isOnlyLocal(room.invite) && (
          <li className={styles.warning}>
            <TriangleAlert />
            <span>This link only works on this computer. To invite others, see Network details below.</span>
          </li>
        )}
        <li>
          <Eye />
          <span>
            Everyone invited can read confidential items, and can pass the link on.
            {choice.scope === 'series' && ' They also get every meeting shared in this series so far.'}
          </span>
        </li>
        <li>
          <Shield />
          <span>End-to-end encrypted. Each choice above has its own link.</span>
        </li>
      </ul>
      {!isOnlyLocal(room.invite) && (
        <details className={styles.disclosure}>
          <summary>QR code</summary>
          {invite && <QrCode text={link} label="The invite link as a code for a camera" />}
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
