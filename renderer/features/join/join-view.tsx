// Joining a meeting with an invite: paste it, see which meeting it is, say who you are. Whatever is wrong with an invite
// is said while it is pasted, not after a press. A member who opens a link sees no form.

import { ChevronLeft, Link2 } from 'lucide-react';
import { type FormEvent, useEffect, useEffectEvent, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { EXPOSED } from '../../../shared/invite/encoded-link.ts';
import { type FoundCode, findCode } from '../../../shared/invite/personal-code.ts';
import { readPlaceLink } from '../../../shared/invite/place-link.ts';
import { dialAhead, joinByInvite, prefetchConnection } from '../../session/meeting/room/join-meeting.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { NameField } from '../../ui/controls/name-field.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import { InvitedMeeting, isBlocked } from './invited-meeting.tsx';
import styles from './join-view.module.css';
import { OpenInApp } from './open-in-app.tsx';
import { type CopyHere, useCopyHere } from './use-copy-here.ts';
import { retireFirstForm, useFirstForm } from './use-first-form.ts';

export interface JoinViewProps {
  /** What the address or the clipboard held; '' for an empty field. */
  readonly given: string;
  readonly homeHref: string;
  readonly onName: (name: string) => void;
  readonly onJoined: (id: MeetingId, bySeriesLink: boolean) => void;
  /** The field holds a recovery code or a device link. */
  readonly onPersonalCode: (text: string) => void;
}

/** Joining only opens the meeting. */
const KNOWN: ReadonlySet<CopyHere> = new Set(['member', 'ended', 'earlier-room']);
/** Joining does nothing here that the page would warn of. */
const PLAIN: ReadonlySet<CopyHere> = new Set(['none', 'awaited', 'same-room', ...KNOWN]);

export function JoinView(props: JoinViewProps) {
  useEffect(prefetchConnection, []);
  const services = useServices();
  const { host, me } = services;
  const { show } = useToasts();
  const isExposed = props.given.startsWith(EXPOSED);
  const given = isExposed ? props.given.slice(EXPOSED.length) : props.given;
  const [text, setText] = useState(given);
  const [name, setName] = useState(me.name);
  const [showsDetails, setShowsDetails] = useState(false);
  const [pressed, setPressed] = useState(false);
  const { busy, problem, submit } = useSubmit();
  const inviteField = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const nameField = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const read = useMemo(() => findCode(text), [text]);
  const invite = read?.ok && read.kind === 'invite' ? read.value : null;
  const handOver = useEffectEvent(() => props.onPersonalCode(text));
  useEffect(() => {
    if (read?.ok && read.kind === 'personal') handOver();
  }, [read]);
  const copy = useCopyHere(invite);
  const noName = name.trim() === '';

  const enter = async (event?: FormEvent) => {
    event?.preventDefault();
    if (busy) return;
    setPressed(true);
    if (!invite) return inviteField.current?.focus();
    if (noName) return nameField.current?.focus();
    await submit(async () => {
      const declined = copy !== 'ended' && (await joinByInvite(services, invite));
      if (declined) show({ text: t(`share.join.declined.${declined}`) });
      else if (copy === 'none') dialAhead(services, invite);
      // Then only: the disk writes one after the other, and the meeting waits for its place on it.
      if (name.trim() !== me.name) props.onName(name.trim());
      retireFirstForm();
      props.onJoined(invite.meeting, invite.series !== undefined);
    });
  };

  const isLink = invite !== null && text === given;
  const mayBeMember = isLink && !isExposed && !noName && name === me.name && !problem;
  const isMember = mayBeMember && KNOWN.has(copy) && !(copy === 'member' && isBlocked(invite));
  const [hasFirstForm] = useState(() => document.getElementById('first-form') !== null);
  const isJoinDue = (useFirstForm(nameField, setName) || isMember) && isLink && copy !== 'asking';
  const joinNow = useEffectEvent(() => !pressed && !isExposed && PLAIN.has(copy) && enter());
  useEffect(() => {
    if (isJoinDue) void joinNow();
  }, [isJoinDue]);
  // The first form is replaced at once, since somebody may be typing in it.
  const isHidden = !hasFirstForm && (isMember || (mayBeMember && copy === 'asking'));
  const showsInvite = !invite || showsDetails;
  // A valid invite takes its field away, with the caret.
  useLayoutEffect(() => {
    if (!isHidden) (showsInvite ? inviteField : nameField).current?.focus();
  }, [isHidden, showsInvite]);
  if (isHidden) return null;

  return (
    <main className={styles.page}>
      <form className={styles.box} onSubmit={(event) => void enter(event)} noValidate>
        <a href={props.homeHref} className={styles.home}>
          <ChevronLeft /> {t('common.home')}
        </a>
        <h1>{t('share.join.title')}</h1>
        <p className={styles.lead}>
          {t(
            host.kind === 'desktop'
              ? 'share.join.leadDesktop'
              : isSecureContext
                ? 'share.join.leadBrowser'
                : 'share.join.leadPlainHttp',
          )}
        </p>
        {showsInvite && (
          <TextField
            label={t('share.invite')}
            multiline
            rows={3}
            inputRef={inviteField}
            onKeyDown={(event) => {
              // An invite is pasted; nobody needs a new line in it.
              if (event.key !== 'Enter' || event.shiftKey) return;
              event.preventDefault();
              event.currentTarget.form?.requestSubmit();
            }}
            value={text}
            onChange={setText}
            spellCheck="false"
            autoComplete="off"
            placeholder={t('share.join.placeholder')}
            error={inviteError(text, read, pressed)}
            className={styles.invite}
          />
        )}
        {invite && <InvitedMeeting invite={invite} copy={copy} showsServers={showsDetails} />}
        <NameField
          inputRef={nameField}
          value={name}
          onChange={setName}
          error={pressed && invite && noName ? t('share.join.nameRequired') : ''}
        />
        {isExposed && text === given && (
          <Strip boxed tone="warn" role="status">
            {t('share.join.exposed')}
          </Strip>
        )}
        {problem && (
          <Strip boxed tone="warn" role="status">
            <strong>{t('share.join.failed')}</strong> {problem}
          </Strip>
        )}
        <div className={styles.acts}>
          <Button type="submit" variant="primary" size="lg" icon={<Link2 />} isDisabled={busy}>
            {copy === 'same-room' || KNOWN.has(copy) ? t('share.join.open') : t('share.join.submit')}
          </Button>
          {invite && (copy === 'other-room' || copy === 'unshared') && (
            <Button size="lg" onPress={() => props.onJoined(invite.meeting, false)}>
              {t('share.join.openCopy')}
            </Button>
          )}
          {!showsInvite && (
            <Button
              size="lg"
              variant="quiet"
              className={styles.details}
              onPress={() => setShowsDetails(true)}
            >
              {t('share.join.showInvite')}
            </Button>
          )}
        </div>
        {invite && host.kind === 'browser' && <OpenInApp invite={invite} />}
      </form>
    </main>
  );
}

function inviteError(text: string, read: FoundCode | null, pressed: boolean): string {
  if (text.trim() === '') return pressed ? t('share.join.inviteRequired') : '';
  if (readPlaceLink(text)) return t('share.join.problem.place-link');
  if (read?.ok) return '';
  const code = read?.error.code ?? 'nothing-found';
  return t(read?.kind === 'personal' ? `share.devices.problem.${code}` : `share.join.problem.${code}`);
}
