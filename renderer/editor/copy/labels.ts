// What our own lines are, in words: here their look says it, in a mail or a wiki nothing would.

import type { Node, Slice } from '@tiptap/pm/model';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { motionFacts, motionWords } from '../../../shared/domain/voting/motion-words.ts';
import { shownLanguage, t } from '../../../shared/i18n/translate.ts';
import { lineLabel } from '../../../shared/text/line-nodes.ts';
import type { ProgressNote } from '../../../shared/text/rich-text.ts';
import type { MotionAttrs } from '../../ui/text/motion-facts.ts';
import { kindOf } from '../line-nodes.ts';
import { readAction, statusFact } from '../nodes/action-words.ts';
import { readLine } from '../nodes/line-view.ts';
import { copiedName } from './people.ts';

/** "Action item: Mara Okafor, due 16 March 2026: ", for a copied line (copy/people.ts). '' for what needs none. */
export function labelOf(node: Node): string {
  switch (node.type.name) {
    case 'actionItem':
      return `${[t('editor.kind.actionItem'), actionFacts(node)].filter(Boolean).join(': ')}: `;
    case 'progressNote': {
      const { date, by } = node.attrs as ProgressNote['attrs'];
      const head = [date && formatDate(date, 'long'), by && copiedName(by)].filter(Boolean).join(', ');
      return head && `${head}: `;
    }
    case 'motion': {
      const words = motionWords(node.attrs as MotionAttrs, shownLanguage(), copiedName, undefined, true);
      return `${[words.kind, motionFacts(words)].filter(Boolean).join(': ')}: `;
    }
    case 'image':
      return [t('common.image'), node.attrs.alt].filter(Boolean).join(': ');
    default:
      return kindOf(node) ? `${lineLabel(readLine(node), t)}: ` : '';
  }
}

function actionFacts(node: Node): string {
  const action = readAction(node);
  const names = (people: readonly string[]) => people.map(copiedName).filter(Boolean).join(', ');
  const helpers = names(action.helpers);
  return [
    names(action.assignees),
    helpers && t('common.with', { names: helpers }),
    action.due && t('editor.fact.due', { date: formatDate(action.due, 'long') }),
    action.status !== 'open' && statusFact(action),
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
