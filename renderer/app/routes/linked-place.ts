import { readRecord } from '../../../shared/doc/record.ts';
import { rootOf } from '../../../shared/doc/schema.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { findHashed } from '../../../shared/invite/place-link.ts';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { type MeetingPlace, meetingPath, RUN_PAGES } from './paths.ts';

/**
 * The address that a copied link stands for. A line that is gone leads to its item. An unknown item keeps its hash, so that
 * the view says that it is missing.
 */
export function resolveLink(
  doc: OpenMeeting['doc'],
  { id, view, hashes: [item, line] = [] }: MeetingPlace,
): string {
  if (!item) return meetingPath(id, view);
  const items = [...RUN_PAGES, 'send', ...rootOf(doc, 'items').keys(), ...rootOf(doc, 'proposals').keys()];
  const path = meetingPath(id, view, (findHashed(id, item, items) ?? item) as ItemId);
  const found = line && findHashed(id, line, idsIn(readRecord(doc)));
  return found ? `${path}/${found}` : path;
}

/** Every id in a record: those of its lines and comments are among them. */
function idsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) =>
    key === 'id' && typeof each === 'string' ? each : idsIn(each),
  );
}
