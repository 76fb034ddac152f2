// Stores the answer, Print or Leave out, to a *doubt*: a passage that may be secret. Where it is stored depends on the doubt's
// kind.

import type * as Y from 'yjs';
import { answersTo, type Doubt } from '../../domain/doubts/answers.ts';
import { secretTitles } from '../../domain/doubts/titles.ts';
import { writeAnswers } from '../answers.ts';
import { command } from '../entity.ts';
import { setLateLinePrinted } from '../late-doubts.ts';
import { readMeeting } from '../read-meeting.ts';
import { editItem } from './items.ts';

/** For a doubt about the draft. False if the document does not hold the words, as with an action item of another meeting. */
export function answerDoubt(doc: Y.Doc, doubt: Doubt, print: boolean): boolean {
  if (doubt.kind === 'late') {
    setLateLinePrinted(doc, doubt, print);
    if (print) return true;
  }
  if (doubt.kind === 'title' && !print) {
    const items = secretTitles(readMeeting(doc).days).find(({ id }) => id === doubt.owner)?.items ?? [];
    command(doc, () => {
      for (const item of items) editItem(doc, item, { confidential: true });
    });
  } else return writeAnswers(doc, answersTo(doubt, print));
  return true;
}
