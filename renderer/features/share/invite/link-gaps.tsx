// Says who lacks a part of a merged series, and offers the link that gives it to them.

import { Copy } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { isFinished, tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { servedAt, withSender } from '../../../../shared/invite/stand-in.ts';
import { copyText } from '../../../platform/copy-text.ts';
import { addressOfInvite, ownPage } from '../../../platform/invite-address.ts';
import { notAmong, partsOf, type SeriesPart } from '../../../session/access/series-parts.ts';
import { documentsOf } from '../../../session/access/series-sharing.ts';
import { useLan } from '../../../session/access/use-lan.ts';
import { useRelayTokens } from '../../../session/access/use-relay-tokens.ts';
import { useSeriesMembers } from '../../../session/access/use-series-members.ts';
import { viewInvite } from '../../../session/access/view-invite.ts';
import { isReadOnly } from '../../../session/library/rooms/room-memory.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useKeptMeetings } from '../../../session/library/use-meetings.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { useServices } from '../../../session/services.tsx';
import type { Member, Room } from '../../../session/sync-types.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import styles from './series-archive.module.css';

/** Lists the members who lack a part of the series. With `joining`, it describes a merge that is still to come. */
export function LinkGaps(props: {
  readonly seriesId: MeetingId;
  readonly joining?: MeetingId | undefined;
  /** Limits the list to the parts that have one of these meetings. */
  readonly among?: ReadonlySet<MeetingId>;
}): ReactNode {
  const { seriesId, joining, among } = props;
  const all = useKeptMeetings()?.all ?? [];
  const parts = partsOf([...documentsOf(all, seriesId), ...documentsOf(all, joining)], useSharingStates());
  return parts.flatMap((held) =>
    parts
      .filter((lacked) => held.room && lacked !== held && (lacked.room || joining))
      .filter(({ documents }) => !among || documents.some(({ id }) => among.has(id)))
      .map((lacked) => <Gap key={held.series + lacked.series} held={held} lacked={lacked} />),
  );
}

function Gap({ held, lacked }: { readonly held: SeriesPart; readonly lacked: SeriesPart }): ReactNode {
  const { me } = useServices();
  const all = useRegisters();
  const { room } = lacked;
  const members = useSeriesMembers(held.room?.invite.series);
  const people = notAmong(members, useSeriesMembers(room?.invite.series), me.user);
  if (people.length === 0 || !all || isReadOnly(room)) return null;
  const ids = new Set(lacked.documents.map(({ id }) => id));
  const tasks = tasksOf(all.registers.filter(({ seriesId }) => seriesId === lacked.documents[0]?.seriesId));
  const facts = {
    names: formatList(people.map(({ name }) => shownName(name))),
    people: people.length,
    name: all.series.find(({ meeting }) => meeting === lacked.series)?.ownSeries ?? '',
    meetings: lacked.documents.filter(({ kind, isUntouched }) => !kind && !isUntouched).length,
    tasks: tasks.filter((task) => ids.has(task.of.meeting) && !isFinished(task)).length,
  };
  return (
    <Strip boxed tone="warn" role="status" className={styles.archive}>
      {t('share.gap.lacks', facts)} {t(room ? 'share.gap.link' : 'share.gap.private')}
      {room &&
        [...new Set(people.map(({ role }) => role))].map((role) => (
          <CopyLink key={role} room={room} rights={role} name={facts.name} />
        ))}
    </Strip>
  );
}

function CopyLink(props: {
  readonly room: Room;
  readonly rights: Member['role'];
  readonly name: string;
}): ReactNode {
  const { room, rights, name } = props;
  const hosted = useLan().state;
  const { show } = useToasts();
  const { withCurrent } = useRelayTokens();
  const [refused, setRefused] = useState('');
  const label = t(rights === 'edit' ? 'share.gap.copy' : 'share.gap.copyView', { name });
  const copy = async (): Promise<void> => {
    const invite = rights === 'edit' ? room.invite : viewInvite(room.invite);
    const link = addressOfInvite(
      withCurrent(withSender(invite, servedAt(room.invite, hosted?.peer))),
      ownPage(),
    );
    if (await copyText(link)) show({ text: t('share.link.copiedAnnouncement'), tone: 'ok' });
    else setRefused(link);
  };
  return (
    <div className={styles.link}>
      <Button size="sm" icon={<Copy size={14} />} onPress={() => void copy()}>
        {label}
      </Button>
      {refused && <TextField label={t('share.link.label')} value={refused} isReadOnly autoFocus />}
    </div>
  );
}
