import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { roleOf } from '../../../../shared/invite/invite.ts';
import { usePeopleHere } from '../../../session/meeting/meeting-context.tsx';
import { markOf } from '../../../session/meeting/people/use-people.ts';
import { useServices } from '../../../session/services.tsx';
import type { Member, Room } from '../../../session/sync-types.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Avatar } from '../../../ui/display/avatar.tsx';
import styles from '../invite/share-dialog.module.css';
import row from '../status/person-row.module.css';
import { isOwner, ownerKey } from './access-words.ts';

/** Everyone who has joined, online or not: one row per device. */
export function MemberList({
  room,
  onRemove,
}: {
  readonly room: Room;
  readonly onRemove: (member: Member) => void;
}) {
  const { me } = useServices();
  const here = usePeopleHere();
  const self: Member = { key: room.self ?? '', user: me.user, name: me.name, role: roleOf(room.invite) };
  const listed = (room.members ?? []).filter(({ key }) => key !== room.self);
  // Connected directly but in no member list: an older app, or a relay that stores nothing.
  const unlisted = here
    .filter(
      ({ user, liveness, path }) =>
        liveness === 'live' && path !== 'server' && !listed.some((member) => member.user === user),
    )
    .map(({ user, name }): Member => ({ key: user, user, name, role: 'edit' }));
  return (
    <section aria-labelledby="share-members">
      <h3 id="share-members">{t('share.members.title')}</h3>
      <ul className={styles.members}>
        {[self, ...listed, ...unlisted].map((member) => {
          const name = member === self ? me.name || t('common.you') : shownName(member.name);
          const isOnline = here.some(({ user, liveness }) => user === member.user && liveness === 'live');
          return (
            <li key={member.key} className={styles.member}>
              <Avatar name={member.name} {...(member !== self && { mark: markOf(here, member.user) })} />
              <span className={row.who}>
                <span className={row.name}>{name}</span>
                <span className={row.how}>
                  {member === self
                    ? t('share.thisDevice')
                    : isOnline
                      ? t('share.members.here')
                      : t('share.members.away')}
                </span>
              </span>
              {isOwner(room) && listed.includes(member) && (
                <Button
                  size="sm"
                  variant="quiet"
                  aria-label={t('common.removeNamed', { name })}
                  onPress={() => onRemove(member)}
                >
                  {t('common.remove')}
                </Button>
              )}
              <span className={styles.role}>
                {member.key === ownerKey(room) ? t('share.role.owner') : t(`share.role.${member.role}`)}
              </span>
            </li>
          );
        })}
      </ul>
      {listed.length + unlisted.length === 0 && <p className={styles.note}>{t('share.members.empty')}</p>}
    </section>
  );
}
