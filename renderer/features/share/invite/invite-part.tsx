import { Check, Copy } from 'lucide-react';
import { useEffect, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { whenSettled } from '../../../../shared/base/disposer.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type Invite, roleOf, withSeries } from '../../../../shared/invite/invite.ts';
import { servedAt, withSender } from '../../../../shared/invite/stand-in.ts';
import { copyText } from '../../../platform/copy-text.ts';
import { addressOfInvite, isOnlyLocal, type OwnPage } from '../../../platform/invite-address.ts';
import { useLan } from '../../../session/access/use-lan.ts';
import { useRelayTokens } from '../../../session/access/use-relay-tokens.ts';
import { useClosedItems } from '../../../session/meeting/closed/use-closed.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import { useReview } from '../../../session/meeting/use-review.ts';
import type { LinkChoice, Room } from '../../../session/sync-types.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { QrCode } from '../../../ui/display/qr-code.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { keyNames } from '../../../ui/keyboard/kbd.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { useDebouncedEffect } from '../../../ui/use-debounced-effect.ts';
import { failureWords } from '../members/access-words.ts';
import { linkReach } from './link-reach.ts';
import { LinkWarning } from './link-warning.tsx';
import { ArchiveOffer } from './series-archive.tsx';
import styles from './share-dialog.module.css';
import type { ChosenLink } from './use-link-choice.ts';
import type { SeriesChoice } from './use-series-choice.ts';

const COPIED_MS = 2_500;

/** The links to hand out, and what they allow. In a series, none is shown until the user has copied one. */
export function InvitePart(props: {
  readonly room: Room;
  readonly own: OwnPage | null;
  readonly series: SeriesChoice;
  readonly choice: ChosenLink;
  /** A change of access has replaced the links since the dialog was opened. */
  readonly isRenewed?: boolean;
  readonly onErase: () => void;
}) {
  const { room, own, series } = props;
  const sync = useSync();
  const hosted = useLan().state;
  const hasClosed = useClosedItems().size > 0;
  const { withCurrent } = useRelayTokens();
  const { role, scope, choose } = props.choice;
  const isInSeries = series.scopes.includes('series');
  const made = {
    meeting: useInvite(room.invite, role, 'meeting'),
    series: useInvite(room.invite, role, isInSeries || scope === 'series' ? 'series' : null),
  };
  // A calendar has the link that Share offers first, whatever has been chosen since.
  const usual = {
    role: roleOf(room.invite),
    scope: isInSeries && room.invite.series ? 'series' : 'meeting',
  } as const;
  const renewed = useInvite(room.invite, usual.role, props.isRenewed ? usual.scope : null).invite;
  const problem = made.meeting.problem || made.series.problem;
  const [failure, setFailure] = useState('');
  /** The series' link is made in advance, and gives nothing away until it is handed out. */
  const handOut = (what = scope, as = role): void => {
    if (what === 'series')
      sync.inviteFor({ role: as, scope: what }).then(
        () => setFailure(''),
        (error: unknown) => setFailure(failureWords(error)),
      );
  };
  const sender = servedAt(room.invite, hosted?.peer);
  const linkTo = (what: LinkChoice['scope'] | null, as = role): string => {
    const isUsual = what === usual.scope && as === usual.role;
    const invite = (isUsual && renewed) || (what && made[what].invite);
    return invite ? addressOfInvite(withCurrent(withSender(invite, sender)), own) : '';
  };
  const link = linkTo(scope);
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const id = useId();
  const [copied, setCopied] = useState<string | null>(null);
  const [refused, setRefused] = useState(false);
  useDebouncedEffect(copied, COPIED_MS, () => setCopied(null));
  const copy = async (what: LinkChoice['scope'], as = role): Promise<void> => {
    // The field must hold this link before it can be selected.
    flushSync(() => choose({ scope: what, role: as }));
    handOut(what, as);
    const done = await copyText(linkTo(what, as));
    setRefused(!done);
    if (!done) return field.current?.select();
    setCopied(linkTo(what, as));
    announce(t('share.link.copiedAnnouncement'));
  };
  const copyButton = (what: LinkChoice['scope']) => (
    <Button
      variant={isInSeries ? 'secondary' : 'primary'}
      icon={copied === linkTo(what) ? <Check /> : <Copy />}
      isDisabled={!made[what].invite}
      {...(isInSeries && { 'aria-describedby': id + what })}
      // The button that offered the team's link is gone.
      autoFocus={what === 'series' && series.isAsked}
      className={styles.copy}
      onPress={() => void copy(what)}
    >
      {copied === linkTo(what)
        ? t('share.link.copied')
        : t(isInSeries ? `share.link.${what}.copy` : 'share.link.copy')}
    </Button>
  );
  const gives = {
    meeting: t('share.link.gives.meeting'),
    series: `${t(`share.link.gives.${series.reach}`)} ${series.addsMeeting ? t('share.link.addsMeeting') : ''}`,
  };
  return (
    <section aria-label={t('share.invite')} className={styles.invite}>
      {props.isRenewed && renewed && (
        <Strip
          boxed
          tone="accent"
          role="status"
          actions={
            <Button size="sm" variant="primary" autoFocus onPress={() => void copy(usual.scope, usual.role)}>
              {t('share.renewed.copy')}
            </Button>
          }
        >
          {t('share.renewed.text', { scope: usual.scope, role: t(`share.role.${usual.role}`) })}
        </Strip>
      )}
      <Select
        label={t('share.link.role')}
        items={[
          { id: 'edit', label: t('share.role.edit') },
          { id: 'view', label: t('share.role.view') },
        ]}
        value={role}
        isDisabled={roleOf(room.invite) === 'view'}
        onChange={(next) => choose({ role: next })}
      />
      {isInSeries && (
        <div className={styles.choices}>
          {series.scopes.map((what) => (
            <div key={what} className={styles.choice}>
              {copyButton(what)}
              <p id={id + what} className={styles.wayText}>
                {gives[what]}
              </p>
            </div>
          ))}
        </div>
      )}
      {scope && (
        <div className={styles.linkRow} onCopy={() => handOut()}>
          <TextField
            label={t('share.link.label')}
            value={link}
            description={isInSeries ? t(`share.link.${scope}.shown`) : undefined}
            isReadOnly
            inputRef={field}
            onFocus={() => field.current?.select()}
            className={styles.linkField}
          />
          {!isInSeries && copyButton(scope)}
        </div>
      )}
      {series.offerTeamLink && (
        <p className={styles.wayText}>
          <button type="button" className={styles.inlineLink} onClick={series.offerTeamLink}>
            {t('share.link.series.offer')}
          </button>
        </p>
      )}
      {(refused || problem || failure) && (
        <p className={styles.refused} role="status">
          {problem || failure || t('share.link.copyBlocked', { keys: keyNames('Ctrl C') })}
        </p>
      )}
      <div aria-live="polite" className={styles.wayText}>
        {linkReach(withSender(room.invite, sender), own, hosted).map((line) => (
          <p key={line}>{line}</p>
        ))}
      </div>
      <LinkWarning relays={room.invite.relays} />
      <p className={styles.wayText}>
        {t(hasClosed ? 'share.link.confidential' : 'share.link.readsAll')}{' '}
        {roleOf(room.invite) === 'edit' && (
          <button type="button" className={styles.inlineLink} onClick={props.onErase}>
            {t('app.menu.erase')}
          </button>
        )}
      </p>
      {scope === 'meeting' && series.seriesId && <LackedReview />}
      {scope === 'series' && series.seriesId && (
        <ArchiveOffer
          seriesId={series.seriesId}
          archive={series.archive}
          holder={series.link}
          link={async () => {
            const shared = await sync.inviteFor({ role: 'edit', scope });
            return series.link ?? { ...room, invite: shared };
          }}
        />
      )}
      {scope && !isOnlyLocal(room.invite) && (
        <details
          className={styles.disclosure}
          onToggle={({ currentTarget }) => currentTarget.open && handOut()}
        >
          <summary>{t('share.link.qr')}</summary>
          {link && <QrCode text={link} label={t('share.link.qrLabel')} />}
        </details>
      )}
    </section>
  );
}

/** A link to one meeting lacks the action items that it reviews, which are stored in the earlier ones, until a published version copies them. */
function LackedReview() {
  const count = useReview()?.tasks.length ?? 0;
  return (
    count > 0 && (
      <Strip boxed role="status">
        {t('share.link.lacksReview', { count })}
      </Strip>
    )
  );
}

interface MadeInvite {
  readonly invite: Invite | null;
  readonly problem: string;
}

/** No invite while one is being made: the previous choice's link must not be copied under the new label. */
function useInvite(held: Invite, role: LinkChoice['role'], scope: LinkChoice['scope'] | null): MadeInvite {
  const sync = useSync();
  const [made, setMade] = useState<MadeInvite & { readonly request: string }>();
  const isHeld = scope === 'meeting' && role === roleOf(held);
  const request = JSON.stringify([withSeries(held, undefined), role, scope]);
  // Copying a link puts the series into `held`. The link stays meanwhile, so that the button keeps the focus.
  const series = held.series?.secret.join();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `inviteFor` reads the series' keys itself
  useEffect(() => {
    if (isHeld || !scope) return;
    return whenSettled(
      sync.inviteFor({ role, scope }, 'preview'),
      (invite) => setMade({ request, invite, problem: '' }),
      (error) => setMade({ request, invite: null, problem: failureWords(error) }),
    );
  }, [sync, role, scope, isHeld, request, series]);
  if (isHeld) return { invite: withSeries(held, undefined), problem: '' };
  return made?.request === request ? made : { invite: null, problem: '' };
}
