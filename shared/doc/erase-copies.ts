// Deleted words and pictures that a meeting keeps on purpose outside its texts. An erasure takes these out first, which can be seen.

import type * as Y from 'yjs';
import { GAP } from '../domain/versions/passages.ts';
import { asVoted, changedFrom, standingsOf } from '../domain/voting/motions.ts';
import { lineAttrs, linesWithId, setLineAttrs } from '../text/crdt/lines.ts';
import type { SharedText } from '../text/crdt/model.ts';
import type { MotionNode } from '../text/rich-text.ts';
import { textOf } from '../text/runs.ts';
import { eraseCommentCopies } from './comments/erase-comments.ts';
import { hiddenFiles } from './pasted-files.ts';
import { readMeeting } from './read-meeting.ts';
import { isRemoved, markRemoved } from './removal.ts';
import { entityOf } from './schema.ts';
import { readPlan } from './series/plan.ts';
import { allTexts } from './texts.ts';

/** To be called in a transaction. */
export function eraseCopies(doc: Y.Doc): void {
  for (const [topic, takenBy] of Object.entries(readPlan(doc).handled)) {
    const dismissed = takenBy === '' && entityOf(doc, 'proposals', topic);
    if (dismissed && !isRemoved(dismissed)) markRemoved(dismissed);
  }
  for (const { entity, text } of allTexts(doc)) if (!isRemoved(entity)) eraseVotedWordings(text);
  removeHiddenFiles(doc);
  eraseCommentCopies(doc);
}

/** Removes the files of pictures that no text shows any more. To be called in a transaction. */
export function removeHiddenFiles(doc: Y.Doc): void {
  for (const id of hiddenFiles(doc, readMeeting(doc))) {
    const file = entityOf(doc, 'attachments', id);
    if (file) markRemoved(file);
  }
}

/** The motion still says that its wording changed after the vote. */
function eraseVotedWordings(text: SharedText): void {
  const motions = linesWithId(text)
    .filter(({ line }) => line.fields.type === 'motion')
    .map((ref) => ({ ref, attrs: lineAttrs(ref.line) as MotionNode['attrs'] }));
  const standing = motions.map(({ ref }) => asVoted(textOf(ref.line.spans)));
  for (const { motion, worded } of standingsOf(motions, ({ attrs }) => attrs)) {
    const voted = changedFrom(motion.attrs.result, textOf(worded.ref.line.spans));
    if (voted && voted !== GAP && !standing.some((words) => words.includes(voted)))
      setLineAttrs(motion.ref, { result: { ...motion.attrs.result, wording: GAP } });
  }
}
