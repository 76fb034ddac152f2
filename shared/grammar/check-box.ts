// Teams also tick off attendees, agenda points, news and options. So a check box alone makes no action item.

import type { ActionText } from './action-text.ts';
import { anyOf } from './words.ts';

/** A verb before "on" or "of" is a noun: "Update on the roof". */
const COMMAND = new RegExp(
  `^(?:\\p{L}+: )?(?:please |will )?(?:${anyOf('taskVerb', 'choreVerb')} (?!on |of |from |for |is |was )|${anyOf('command')})`,
  'iu',
);
/** German ends a task in its verb, behind a noun: "Türen streichen". */
const INFINITIVE = new RegExp(
  `^(?!.* ${anyOf('was')} ).*\\p{Lu}\\S+ (?:\\S+ )?(?!ge|\\p{Ll}+ge\\p{Ll}{4})\\p{Ll}{3,}e[lr]?n\\.?$`,
  'u',
);
const BY = new RegExp(`\\b${anyOf('by')}`, 'i');
const ATTENDANCE =
  /^(?:\([^()]*\)$|\[.?\]|[( –—-]*(?:joined|arrived|left|late|absent|apologies|regrets|excused|via|by phone|entschuldigt|excusée?)\b|(?:present|remote(?:ly)?|online)$)/i;
const DUTY = new RegExp(` ${anyOf('firmDuty', 'duty')} $`);

/** Whether the `words` behind a check box, which read as `action`, say that something is to be done. */
export function statesTask(words: string, action: ActionText): boolean {
  const task = words.slice(action.from, action.to).trim();
  if (task.endsWith('?')) return false;
  const mentioned = /^@[^\s,]+ (.+)/.exec(words)?.[1];
  const hasDeadline = action.due !== null && BY.test(words);
  const isAssigned = action.assignees.length > 0 && DUTY.test(words.slice(0, action.from));
  return (
    hasDeadline ||
    isAssigned ||
    (mentioned !== undefined && !tellsAttendance(mentioned)) ||
    COMMAND.test(task) ||
    INFINITIVE.test(task)
  );
}

/** Whether the words behind a ticked name belong to a roll call: "joined late", "(apologies)". */
export const tellsAttendance = (words: string): boolean => ATTENDANCE.test(words);
