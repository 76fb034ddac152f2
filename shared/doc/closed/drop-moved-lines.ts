// A version that was saved before a line moved into a closed session has lost the line's words to the erasure, but not its
// fields: an action item's people and due date, or a motion's result. Those belong to the session too.

import type * as Y from 'yjs';
import type { Line } from '../../text/crdt/model.ts';
import { layoutOf } from '../../text/crdt/read/text-index.ts';
import { removeLines } from '../../text/crdt/write/edit-lines.ts';
import { destinationOf } from '../moved-lines.ts';
import { readMeeting } from '../read-meeting.ts';
import { allTexts } from '../texts.ts';
import { checkVersion } from '../upgrade.ts';
import { closedItems } from './closed-items.ts';

/** Removes those lines from `version`. That is an edit, so the version must not be stored or merged afterwards. */
export function dropMovedLines(version: Y.Doc, meeting: Y.Doc): void {
  const closed = closedItems(readMeeting(meeting));
  if (closed.length === 0 || checkVersion(version) !== 'current') return;
  const movedId = ({ spans, segments: [first] }: Line): readonly string[] => {
    const to = first && spans.length === 0 && destinationOf(meeting, first.id);
    return to && closed.includes(to.item) ? [first.id] : [];
  };
  for (const { text } of allTexts(version)) {
    const ids = text.length > 0 ? layoutOf(text).lines.flatMap(movedId) : [];
    if (ids.length > 0) version.transact(() => removeLines(text, new Set(ids)));
  }
}
