// What our own lines are, in words: here their look says it, in a mail or a wiki nothing would.

import type { Node, Slice } from '@tiptap/pm/model';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { LINE_KINDS, remarkState } from '../../../shared/text/line-kinds.ts';
import type { ProgressNote } from '../../../shared/text/rich-text.ts';
import { inSentence, readAction, stateWords } from '../nodes/action-words.ts';
import { readRemark } from '../nodes/remark-view.ts';
import { copiedName } from './people.ts';

/** "Action item: Mara Okafor, due 16 March 2026: ", for a copied line (copy/people.ts). '' for what needs none. */
export function labelOf(node: Node): string {
  switch (node.type.name) {
    case 'actionItem':
      return `${['Action item', actionFacts(node)].filter(Boolean).join(': ')}: `;
    case 'decision':
      return 'Decision: ';
    case 'remark': {
      const remark = readRemark(node);
      return `${[LINE_KINDS[remark.kind].name, remarkState(remark)].filter(Boolean).join(', ')}: `;
    }
    case 'progressNote': {
      const { date, by } = node.attrs as ProgressNote['attrs'];
      const head = [date && formatDate(date, 'long'), by && copiedName(by)].filter(Boolean).join(', ');
      return head && `${head}: `;
    }
    case 'image':
      return ['Image', node.attrs.alt].filter(Boolean).join(': ');
    default:
      return '';
  }
}

function actionFacts(node: Node): string {
  const action = readAction(node);
  const names = (people: readonly string[]) => people.map(copiedName).filter(Boolean).join(', ');
  const helpers = names(action.helpers);
  return [
    names(action.assignees),
    helpers && `with ${helpers}`,
    action.due && `due ${formatDate(action.due, 'long')}`,
    action.status !== 'open' && inSentence(stateWords(action)),
  ]
    .filter(Boolean)
    .join(', ');
}

/** What the selection begins in the middle of: only words are copied of it. */
export function enteredNodes({ content, openStart }: Slice): ReadonlySet<Node> {
  const entered = new Set<Node>();
  for (let node = content.firstChild; node && entered.size < openStart; node = node.firstChild)
    entered.add(node);
  return entered;
}
