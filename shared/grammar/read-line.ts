// What one line of minutes says, however it arrived. Places are offsets, so that its links and marks can be cut with it.

import { type ActionContext, type ActionText, readActionText } from './action-text.ts';
import { readDuty } from './assignees.ts';
import { statesTask } from './check-box.ts';
import { type Marker, markerOf, NO_OUTCOME } from './markers.ts';
import { isNewMotion, isSurelyMoved, MOTION_LABEL, NO_WORDING, sentenceStarts } from './motion-text.ts';
import { CODE } from './names.ts';
import { readVote } from './result.ts';
import { readVoteLine } from './vote-line.ts';
import { anyOf, only } from './words.ts';

export type LineReading = {
  /** What is not sure is only offered. */
  readonly isSure: boolean;
  /** Where the words begin, behind the label. */
  readonly from: number;
} & (
  | { readonly kind: 'decision' | 'motion' }
  /** The places in `action` count from `from`. */
  | { readonly kind: 'actionItem'; readonly isTicked: boolean; readonly action: ActionText }
);

/** After a check box of a form: "Yes ☐ No", "Regular ☒ Special". */
const CHOICE = /^(?:yes|no|ja|nein|oui|non|sí|carried|passed|defeated|failed)\.?$|^(?:\S+ ){1,2}[☐☑☒□]/iu;
const HANDLE = /^@[\w.-]+$/;
const PLACEHOLDER = only(
  `[([]?${anyOf('unsettled')}[)\\]]?(?:(?:[.,;]| [–—(-]| (?:at|until|next|to (?:the )?next|bis|auf|jusqu|hasta)\\b).*)?|\\d{1,3}(?: \\(.*\\))?|[?….]+`,
);
const TASK = new RegExp(`^${anyOf('taskVerb', 'beforeObject')} `, 'i');
const HAS_TASK = new RegExp(`^${anyOf('taskVerb')} |^(?:\\S+ ){1,3}to \\p{L}`, 'iu');
/** The first sentence asks or wonders, says that nothing was agreed, or is only a remark in brackets. */
export const LEFT_OPEN: RegExp = new RegExp(
  `^(?:maybe|perhaps) |^\\([^()]*\\):?\\s*$|^[^.]*(?:\\?\\s*$|\\b${anyOf('noAgreement')})`,
  'iu',
);
/** "Resolved: the printer bug" reports a repair. */
const FIXED =
  /^resolved ?: *(?!.*\b(?:to|that|will|shall|should|be|we|close)\b)(?:\S+ ){0,4}(?:bug|issue|problem|ticket|error|outage|incident|fault|crash|leak|complaint)s?\b/i;
const VOTE_SUBJECT = only(`(?:${anyOf('article')} )?${anyOf('vote', 'motion')} .*`);
const DECIDED = new RegExp(`^[[(<]?${anyOf('decided')}(?:['’]\\p{L}+)?\\s+\\S`, 'iu');
const NOT_DECIDED = new RegExp(`\\?\\s*$|\\b${anyOf('undecided')}\\b`, 'i');
/** A longer line without a label is a paragraph that tells something. */
const LONGEST_SENTENCE = 300;

/** `null` for plain text. A motion's result is read by result.ts. */
export function readLine(text: string, context: ActionContext): LineReading | null {
  const bullet = /^\s*(?:[-*•] +)?/.exec(text)?.[0].length ?? 0;
  const line = text.slice(bullet);
  const marker = markerOf(line, context);
  const from = bullet + (marker?.length ?? MOTION_LABEL.exec(line)?.[0].length ?? 0);
  const words = text.slice(from);
  if (marker && (saysNothing(line, marker) || namesOnly(line, marker, context))) return null;
  if (marker?.kind === 'action') {
    const action = readActionText(words, context);
    // The bracket of "[Action - Noor] call" would lose its pair where the name stays in the words.
    if (/[[(][^\])]*$/.test(marker.label) && !(action.from > 0 && action.assignees.every(context.isKnown)))
      return {
        kind: 'actionItem',
        isSure: true,
        from: bullet,
        isTicked: false,
        action: readActionText(line, context),
      };
    // Without an owner or a task, "AI:" may be the subject or a speaker.
    const isSubject = /^AI ?:/.test(line) && action.assignees.length === 0 && !HAS_TASK.test(words);
    const isSure = !isSubject && (!isBox(marker) || statesTask(words, action));
    return { kind: 'actionItem', isSure, from, isTicked: marker.done, action };
  }
  // "D:" may be the fourth of some options.
  if (marker)
    return marker.kind === 'decision'
      ? {
          kind: 'decision',
          isSure:
            !/^D ?:/.test(line) &&
            !LEFT_OPEN.test(words) &&
            !isVoteResult(words) &&
            !(/^resolution/i.test(line) && NO_WORDING.test(words)) &&
            !(FIXED.test(line) && !TASK.test(words)),
          from,
        }
      : null;
  if (from > bullet) return isWording(words, context) ? { kind: 'motion', isSure: true, from } : null;
  if (isNewMotion(line, context.isKnown)) {
    const said = readVoteLine(line, 'own', context.isKnown, null);
    const isSure = said !== null && (isSurelyMoved(line) || Boolean(said.result?.stated));
    return { kind: 'motion', isSure, from };
  }
  if (line.length > LONGEST_SENTENCE) return null;
  const head = readDuty(line, context);
  if (head)
    return {
      kind: 'actionItem',
      isSure: false,
      from,
      isTicked: false,
      action: readActionText(line, context, head),
    };
  return DECIDED.test(line) && !NOT_DECIDED.test(line) ? { kind: 'decision', isSure: false, from } : null;
}

/** Whether the words behind "Motion:" say what is moved. A name alone says who moves. */
export function isWording(words: string, { isKnown }: Pick<ActionContext, 'isKnown'>): boolean {
  return !isPlaceholder(words) && !NO_WORDING.test(words) && !namesMover(words, { isKnown });
}

/** "Ann", or "Ann; Second: Bo". */
export function namesMover(words: string, { isKnown }: Pick<ActionContext, 'isKnown'>): boolean {
  return isKnown(words.trim().replace(/\.$|[,;] second(?:ed)?(?::| by) .*/i, ''));
}

/** "Resolution: Vote passed" gives the result of a motion, and is no second decision. */
function isVoteResult(words: string): boolean {
  return VOTE_SUBJECT.test(words) && readVote(words.replace(/ to \p{L}.*/u, ''), 'near')?.at === 0;
}

export const isBox = ({ label }: Marker): boolean => label !== '' && !/\p{L}{2}/u.test(label);

const BLANK =
  /[[<](?:owner|assignee|name|who|action(?: item)?|task|what|description|(?:due )?date|deadline|when)[\]>]/gi;

/** "Action: none", a box of a form, or a template's row such as "[Owner] - [Action]". */
export function saysNothing(line: string, marker: Marker): boolean {
  const words = line.slice(marker.length);
  const unfilled = words.replace(BLANK, '');
  if (unfilled !== words && !/[\p{L}\d]/u.test(unfilled)) return true;
  return isBox(marker) ? NO_OUTCOME.test(words) || CHOICE.test(words) : isPlaceholder(words);
}

/** Whether the words behind a label state nothing: "none", "TBD", or the count of a straw poll. */
export function isPlaceholder(words: string): boolean {
  return NO_OUTCOME.test(words.trim()) || PLACEHOLDER.test(words.trim());
}

/** "Action: MO" beside or below a paragraph says who acts, but not on what. */
export function namesOnly(
  line: string,
  marker: Marker,
  { isKnown }: Pick<ActionContext, 'isKnown'>,
): boolean {
  const names = line
    .slice(marker.length)
    .replace(/(?<=\p{Ll})\.$/u, '')
    .split(/ ?[,/&] ?| and /, 9);
  return (
    marker.kind === 'action' &&
    names.every((name) => (isBox(marker) ? HANDLE : CODE).test(name) || isKnown(name))
  );
}

/** Where labels begin further lines: "The roof leaks. Action: Ann to ring the roofer." is two. */
export function laterLabels(text: string): number[] {
  return sentenceStarts(text).filter((start) => {
    const marker = start > 0 && markerOf(text.slice(start));
    return marker && /\p{L}{3}/u.test(marker.label) && /\S+ \S+ \S/.test(text.slice(start + marker.length));
  });
}
