// The member list: everyone who has joined a meeting or any part of its series, one row for each person.

import type { MemberRole } from '../../../../shared/invite/invite.ts';
import type { Member } from '../../../session/sync-types.ts';

export interface PersonWithAccess {
  readonly name: string;
  readonly role: MemberRole | 'owner';
  /** One for each key: a person has several if they joined by link on several devices. */
  readonly devices: readonly Member[];
  /** They have single meetings of a shared series, and not the series. */
  readonly isGuest: boolean;
}

export interface MemberLists {
  readonly meeting: readonly Member[];
  /** `null` where no series is shared. */
  readonly series: readonly Member[] | null;
  readonly otherMeetings: readonly Member[];
  readonly self: string | undefined;
  readonly owner: string | null;
  /** The person whom a user says they are. */
  readonly personOf: (user: string) => string | null;
}

/** Without this device's own key. Whoever says that they are the owner gets a row of their own, which can be removed. */
export function peopleWithAccess(lists: MemberLists): readonly PersonWithAccess[] {
  const { meeting, series, otherMeetings, self, owner, personOf } = lists;
  const byKey = new Map<string, Member>();
  for (const member of [...(series ?? []), ...otherMeetings, ...meeting]) {
    const canEdit = byKey.get(member.key)?.role === 'edit';
    if (member.key !== self) byKey.set(member.key, canEdit ? { ...member, role: 'edit' } : member);
  }
  const rows = new Map<string, Member[]>();
  for (const member of byKey.values()) {
    const id = member.key === owner ? 'owner' : (personOf(member.user) ?? `user/${member.user}`);
    rows.set(id, [...(rows.get(id) ?? []), member]);
  }
  return [...rows].map(([id, devices]) => ({
    name: devices.find(({ name }) => name !== '')?.name ?? '',
    role: id === 'owner' ? id : devices.some(({ role }) => role === 'edit') ? 'edit' : 'view',
    devices,
    isGuest: series !== null && !devices.some(({ key }) => series.some((member) => member.key === key)),
  }));
}
