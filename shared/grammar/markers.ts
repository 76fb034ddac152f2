// The marks at the head of a line that make it more than text: ticks and boxes of action items, labels of decisions.

import { SIMPLE_KINDS, type SimpleKind } from '../text/line-kinds.ts';
import { type People, readHead } from './assignees.ts';
import { anyOf, only } from './words.ts';

export type Marker =
  | { readonly kind: 'action'; readonly done: boolean; readonly length: number; readonly label: string }
  | { readonly kind: 'decision' | SimpleKind; readonly length: number; readonly label: string };

/** Put before a line that only its section or column makes a decision. */
export const IMPLIED_DECISION = '[decision] ';

/** Alone, these emoji only decorate a line. They are ticks in a list of tasks or of people. */
export const CHECK = '[✔✅]\\uFE0F?';

/** What a form or a cell holds where there is no action or decision. */
export const NO_OUTCOME: RegExp = only(`${anyOf('nothing')}(?:\\.(?: .*)?)?|[-–—]*`);

/** "☒" is Word's ticked box. Before a number such as "A3" it is from an export of Quorum, and means cancelled. */
const TICK = new RegExp(
  `^\\s*(?:(?<done>[☑✓🗹]\\uFE0F?|☒(?!\\s*A\\d+[b-z]*\\b)|☐ ${CHECK}|\\[[xX]\\])|(?<open>[☐□▢⬜]|\\[ ?\\]))\\s*`,
  'u',
);
/** A dash labels only a sentence: "Action - Plan 2027" is a title. */
const LABEL_END = '\\*?\\s*:+| (?:[–—]|--?)(?= .* [a-z])';
/** The label may stand in brackets, with or without its owner, and before the owner's: "[Action - Ann] call", "AI(Ann): call". */
const ACTION = new RegExp(
  `^\\s*(?:${anyOf('action')}(?:${LABEL_END})|(?:task|AI)\\s*:|${anyOf('action')}s:(?= ${anyOf('taskVerb')} (?!of |on |from |by )| @[\\w-]+ (?:will|to) )|\\[${anyOf('action')}\\](?::| [–—-](?= ))?|[[(](?:${anyOf('action')}|AI)(?: ?:| [–—-])(?= [^()[\\]]{2,80}[)\\]]:? .)|#(?:action|todo)(?![\\w-]):?|${anyOf('action')}(?: by| for)? ?(?=[([][^()[\\]]{2,160}[)\\]] ?(?:[:–—-]|to) )|AI ?(?=[([]\\S{2,30}(?:, \\S{2,30})*[)\\]] ?[:–—-] ))\\s*`,
  'i',
);
/** These label a line only before somebody's name: "AI Ann: call", but not "AI Act: what changes". */
const BEFORE_NAME =
  /^\s*\[?(?:AI|(?:Action(?: [Ii]tem)?|ACTION(?: ITEM)?)(?:[sS](?=:))?)\b(?: ?(?:[:–—]|-[->]?)| on| for| to)? ?(?=(.{2,}))/;
const DECISION = new RegExp(
  `^\\s*(?:${anyOf('decision')}(?: (?:no\\.? ?)?[DR]?\\d{1,3})?(?:\\s*[—–]|${LABEL_END})|${anyOf('agreed')}(?: \\d{1,3})?\\s*:|\\[decision\\]:?|#agreed\\b|(?:be it |it was (?:unanimously )?)?resolved,? (?=that\\b)|it was (?:unanimously )?resolved (?=to\\b))\\s*`,
  'i',
);
/** "AI" labels only in capitals, and not where it is the subject. */
const ABOUT_AI =
  /^\s*(?:[aA]i|AI\s*:\s*(?:(?:\p{Ll}.*|(?:\S+ ){0,4}\S*)\?\s*$|[Aa]n? |[Tt]he (?!.* (?:to|will) )))/u;
/** Pictures only: a cross or a tick would say something. */
const DECORATED =
  /^([\u{1F3A0}-\u{1F44C}\u{1F450}-\u{1F52F}\u{1F550}-\u{1F567}\u{1F680}-\u{1F6A7}]\uFE0F? )(\p{L}.*)/u;
/** "[Decision: wait]" keeps its label, or the bracket would lose its pair. */
const ENCLOSED = /^\s*\[([^[\]]+:[^[\]]+)\]\.?$/;
const REMARK = new RegExp(`^\\[(${SIMPLE_KINDS.join('|')})\\] `);
/** In capitals a label needs no colon: "ACTION on Ann to call", "DECISION to wait". */
const LOUD_ACTION =
  /^\s*(?:(?:ACTION(?: (?:ITEM|POINT),?)?|TODO)(?: on| for(?! (?:next|the|an?|this|later|now)\b)| ?[–—-])? (?!\S+:\s*$|(?:[Ii]tems|[Pp]oints|ITEMS|POINTS)\b)(?=.*\p{Ll})|(?:Action(?: [Ii]tem(?= for ))?|TODO\d+|Aufgabe) (?:on |for |für )?(?!Items|Plan|Points)(?=@?\p{Lu}[\p{L}/.]+(?:(?:,| and| &)? \p{Lu}[\p{L}.]+){0,3}(?: (?:and|[&+])(?: \S+){1,3})?: ))/u;
const LOUD_DECISION = /^\s*(?:DECISION|DECIDED|(?:FURTHER )?RESOLVED|AGREED)(?:,| -)? (?=.*\p{Ll})/u;
/** Scribes' shorthand: capitals only, "d: " and "ai: " are words of running text. */
const SHORT = /^\s*D\d{0,3}\s*:\s+/;

export function isDecisionLabel(text: string): boolean {
  return /^(?:resolved|agreed|decision|beschluss) ?:$/i.test(text);
}

/** The check box that a line begins with. */
export function tickOf(text: string): { readonly done: boolean; readonly length: number } | null {
  const tick = TICK.exec(text);
  return tick && { done: tick.groups?.done !== undefined, length: tick[0].length };
}

export function markerOf(text: string, people?: People): Marker | null {
  const tick = tickOf(text);
  if (tick) {
    const length = tick.length + (ACTION.exec(text.slice(tick.length))?.[0].length ?? 0);
    return { kind: 'action', done: tick.done, length, label: text.slice(0, length) };
  }
  const [, emoji = '', rest = ''] = DECORATED.exec(text) ?? [];
  const inner = emoji && markerOf(rest);
  if (inner) return { ...inner, length: emoji.length + inner.length, label: emoji + inner.label };
  const enclosed = ENCLOSED.exec(text)?.[1];
  const within = enclosed && markerOf(enclosed);
  if (within && !NO_OUTCOME.test(enclosed.slice(within.length))) return { ...within, length: 0, label: '' };
  const remark = REMARK.exec(text);
  if (remark) return { kind: remark[1] as SimpleKind, length: remark[0].length, label: remark[0] };
  const decision = DECISION.exec(text) ?? LOUD_DECISION.exec(text) ?? SHORT.exec(text);
  if (decision) return { kind: 'decision', length: decision[0].length, label: decision[0] };
  const action = ACTION.exec(text) ?? LOUD_ACTION.exec(text) ?? (people && beforeName(text, people));
  if (!action || ABOUT_AI.test(text)) return null;
  // The bracket of "[Action: everyone] call" would lose its pair.
  const isOpen =
    /[[(][^\])]*$/.test(action[0]) && !(people && readHead(text.slice(action[0].length), people));
  const label = isOpen ? '' : action[0];
  return { kind: 'action', done: false, length: label.length, label };
}

function beforeName(text: string, people: People): RegExpExecArray | null {
  const label = BEFORE_NAME.exec(text);
  const head = label && readHead(label[1] ?? '', people);
  return head && !head.isSubject && head.assignees.some(people.isKnown) ? label : null;
}
