// The published versions in History. They are in the document, so every member has them, unlike the others.

import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { BY_RULE } from '../../../shared/domain/versions/frozen.ts';
import { withSaidOf } from '../../../shared/domain/versions/said.ts';
import { type NamedVersion, versionsOf } from '../../../shared/domain/versions/versions.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { openVersion } from '../../../shared/publish/versions/open-version.ts';

export interface PublishedVersion extends NamedVersion {
  /** In the address: `v2`. */
  readonly id: string;
  readonly label: string;
}

export const isPublishedId = (id: string | null): boolean => id?.startsWith('v') === true;

/** Latest first. */
export function publishedVersions({ publications }: MeetingRecord): readonly PublishedVersion[] {
  return versionsOf(publications)
    .map((version) => ({
      ...version,
      id: `v${version.name}`,
      label: t(version.publication.approval ? 'publish.approvedVersion' : 'publish.version', {
        version: version.name,
      }),
    }))
    .toReversed();
}

/** Throws, with a reason for the user, where it cannot be read. */
export function readPublished(today: MeetingRecord, id: string): MeetingRecord {
  const version = publishedVersions(today).find((each) => each.id === id);
  if (!version) throw new UserError(message('history.gone'));
  const opened = openVersion(today, version);
  if (!opened.ok) throw new UserError(opened.error);
  return opened.value.original;
}

/** Without what a published version does not keep, or takes from its series, so that it shows as no change. */
export function comparable(state: MeetingRecord, today: MeetingRecord): MeetingRecord {
  return {
    ...state,
    meta: withSaidOf(state.meta, today.meta),
    people: state.people.map((person) => ({ ...person, email: '', timeZone: null })),
    next: state.next.filter(({ id }) => id !== BY_RULE),
    comments: [],
    publications: [],
  };
}
