import { Check, Copy } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { whenSettled } from '../../../../shared/base/disposer.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type Invite, roleOf, withSeries } from '../../../../shared/invite/invite.ts';
import { servedAt, withSender } from '../../../../shared/invite/stand-in.ts';
import { copyText } from '../../../platform/copy-text.ts';
import { addressOfInvite, isOnlyLocal, type OwnPage } from '../../../platform/invite-address.ts';
import { useLan } from '../../../session/access/use-lan.ts';
import { useRelayTokens } from '../../../session/access/use-relay-tokens.ts';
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

/** The link to hand out, and what it allows. */
export function InvitePart(props: {
  readonly room: Room;
  readonly own: OwnPage | null;
  readonly series: SeriesChoice;
  readonly choice: ChosenLink;
  readonly onErase: () => void;
}) {
  const { room, own, series } = props;
  const sync = useSync();
  const hosted = useLan().state;
  const { withCurrent } = useRelayTokens();
  const { role, scope, choose } = props.choice;
  const { invite, problem } = useInvite(room.invite, role, scope);
  const [failure, setFailure] = useState('');
  /** A preselected series link gives nothing away until it is handed out. */
  const handOut = (what = scope): void => {
    if (what === 'series')
      sync.inviteFor({ role, scope: what }).then(
        () => setFailure(''),
        (error: unknown) => setFailure(failureWords(error)),
      );
  };
  const sender = servedAt(room.invite, hosted?.peer);
  const link = invite ? addressOfInvite(withCurrent(withSender(invite, sender)), own) : '';
  const field = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const [copied, setCopied] = useState<string | null>(null);
  const [refused, setRefused] = useState(false);
  useDebouncedEffect(copied, COPIED_MS, () => setCopied(null));
  const copy = async () => {
    handOut();
    const done = await copyText(link);
    setRefused(!done);
    if (!done) return field.current?.select();
    setCopied(link);
    announce(t('share.link.copiedAnnouncement'));
  };
  return (
    <section aria-label={t('share.invite')} className={styles.invite}>
      <div className={styles.linkRow} onCopy={() => handOut()}>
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
      <div className={styles.choices}>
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
        <Select
          label={t('share.link.scope')}
          items={[
            { id: 'meeting', label: t('share.link.meeting') },
            { id: 'series', label: t('share.link.series') },
          ]}
          value={scope ?? 'meeting'}
          isDisabled={!series.canChoose}
          onChange={(next) => {
            choose({ scope: next });
            handOut(next);
          }}
        />
      </div>
      <p className={styles.wayText}>
        {t('share.link.confidential')} {scope === 'series' && `${t(`share.link.gives.${series.reach}`)} `}
        {scope === 'series' && series.addsMeeting && `${t('share.link.addsMeeting')} `}
        {roleOf(room.invite) === 'edit' && (
          <button type="button" className={styles.inlineLink} onClick={props.onErase}>
            {t('app.menu.erase')}
          </button>
        )}
      </p>
      {scope === 'meeting' && series.seriesId && <LackedReview canChoose={series.canChoose} />}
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
      {!isOnlyLocal(room.invite) && (
        <details
          className={styles.disclosure}
          onToggle={({ currentTarget }) => currentTarget.open && handOut()}
        >
          <summary>{t('share.link.qr')}</summary>
          {invite && <QrCode text={link} label={t('share.link.qrLabel')} />}
        </details>
      )}
    </section>
  );
}

/** A link to one meeting lacks the action items that it reviews, which are stored in the earlier ones. */
function LackedReview({ canChoose }: { readonly canChoose: boolean }) {
  const count = useReview()?.tasks.length ?? 0;
  return (
    count > 0 && (
      <Strip boxed role="status">
        {t('share.link.lacksReview', { count })} {canChoose && t('share.link.chooseSeries')}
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
