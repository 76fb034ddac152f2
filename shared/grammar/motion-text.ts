// The grammar of motions in running text: which sentence moves or seconds one, and who does.

import { kindsOf } from './vote-clause.ts';
import { anyOf, only, words } from './words.ts';

export interface MotionText {
  /** The length of a label such as "Motion:". */
  readonly label: number;
  /** False for "Moved by Ann, seconded by Bo". */
  readonly hasWording: boolean;
  readonly mover: string | undefined;
  readonly seconder: string | undefined;
}

const LONGEST_LINE = 5000;
/** Not behind an initial or an abbreviation. */
const SENTENCE_END =
  /(?<=[.!?]["”)]?)(?<!\b(?:\p{Lu}|Cllrs?|Mrs?|Ms|Dr|Mme|St|No|Nr|Prof|Hon|Rev|[ap]\.m)\.) +(?=[\p{Lu}"“(])/gu;
export const MOTION_LABEL: RegExp = new RegExp(
  `^(?:\\(?\\d{1,2}[.)] )?${anyOf('motion')}(?: #?[\\d./-]{1,12})?\\s?(?:[:–—] ?|- |$|M\\d+[b-z]* )`,
  'i',
);
export const AMENDMENT: RegExp = new RegExp(
  `^\\P{L}*(?:(?:${anyOf('article')}|an) )?${anyOf('amendment')}`,
  'iu',
);
const MOTION = words(anyOf('moving'));
const NO_MOTION = words(anyOf('noMotion'));
/** "Motion: none" is no motion, and "Motion: carried" is a result. */
export const NO_WORDING: RegExp = only(
  `${anyOf('nothing', 'carried', 'lost', 'withdrawn', 'postponed')}\\.?|(?=no motion )${anyOf('nothing')}[,;.] .*|[-–—]+`,
);
/** These are motions only where a known person moves, or somebody seconds. */
const MOVES = /\b(?:move[ds]|motions) (?:that|to (?!the |an? |another |new |next )(?=\p{Ll}))/u;
/** "Ravi moved to support last month" tells of a change of place. */
const RELOCATES = words(`moved to \\p{L}+ (?:(?:\\S+ \\S+ )?${anyOf('earlier')}|team|in \\d{4})(?=[.,]|$)`);
const SURELY_MOVES = words(anyOf('surelyMoving'));
/** A candidate is proposed and seconded too, but no motion is put. */
const NOMINATION =
  /^(?:\p{Lu}\S* ){1,3}\p{Lu}\p{L}+(?:, | \()[Pp]roposed\b|\b(?:nominat(?:ed|ions?)|stands)\b.*\bproposed\b/u;
const MOVED_EARLIER = words(`${anyOf('earlier')}.* ${anyOf('moved', 'motion')}`);
const BARE_MOVER = /^(?:move[dr]:?|motioned:|proposer:|proposed:)(?: \S+){1,3}$|^\S+(?: \S+)? moved$/i;
const PROPOSER = /^Proposed (?:by )?\p{Lu}\S*(?: \p{Lu}\S*){0,2}$/u;
const PROPOSES = words(anyOf('moves'));
const SECONDS =
  /\b(?<!\b(?:no|not|a|[Nn]obody|one) )seconde[dr]\b(?! to\b)|\b(?:second|2nd)(?: by\b|:|\.?$)|\bseconds\.?$|\b(?:moved|proposed|motion) by .{1,40}\bsupported by|appuyée? par|secundad[oa] por|, unterstützt von/i;
const NAME = "(?:\\bvan )?\\p{Lu}[\\p{L}\\d'’.-]*(?: (?:\\p{Lu}[\\p{L}\\d'’.-]*|van|von|de)){0,3}";
const [NAME_BEFORE, NAME_AFTER] = [
  new RegExp(`(${NAME})(?: \\([^()]*\\))? $`, 'u'),
  new RegExp(`^${NAME}`, 'u'),
];
const MOVER = [new RegExp(`\\b${anyOf('movedBy')} `, 'iu'), words(anyOf('moved'))] as const;
const SECONDER = [new RegExp(`\\b${anyOf('secondedBy')} `, 'iu'), /\bsecond(?:ed|s)?\b/i] as const;
const NO_PERSON =
  /^(?:It|He|She|They|We|I(?!\.)|This|These|The|Both|All|Two|B[yY]|Already|Duly|Motion|Amendments?|Minutes|TB[ACD]|None|Nobody|No|N(?=\/A))\b/;
const WHOSE = new RegExp(`seconded (${NAME})['’]s motion`, 'u');
const PAIR = new RegExp(`\\((${NAME}) ?/ ?(${NAME})\\)`, 'u');
const FORMULA = new RegExp(`\\b${anyOf('formula')}\\b|\\P{L}`, 'giu');

/** "Bo moved to approve" has its wording elsewhere. */
export const BARE_APPROVAL: RegExp =
  /\bto (?:approve|accept|adopt)(?: it| this)?(?:[,.;]| and |$)|\b(?:the|this) (?:\w+ )?(?:motion|resolution|above)\b/i;
export const PROPOSAL: RegExp = words(anyOf('rival'));

/** Where each sentence begins. */
export function sentenceStarts(line: string): number[] {
  const ends = line.length > LONGEST_LINE ? [] : [...line.matchAll(SENTENCE_END)];
  return [0, ...ends.map((end) => end.index + end[0].length)];
}

/** `line` is the whole line that the sentence stands in. */
export function readMotionText(
  sentence: string,
  line: string,
  isKnown: (name: string) => boolean,
): MotionText | null {
  if (sentence.length > LONGEST_LINE) return null;
  const label = MOTION_LABEL.exec(sentence)?.[0].length ?? 0;
  if (label > 0 ? NO_WORDING.test(sentence.slice(label)) : NO_MOTION.test(sentence)) return null;
  const isSeconded =
    SECONDS.test(sentence) && /seconde[dr]|move|motion|propos|propuest|gestellt|^second/i.test(line);
  if (label === 0 && !isSeconded && !PROPOSES.test(sentence) && !MOTION.test(sentence)) return null;
  const { mover, seconder } = moversIn(sentence.slice(label));
  const isByMember =
    mover !== undefined &&
    ((MOVES.test(sentence) && !RELOCATES.test(sentence)) || PROPOSER.test(line)) &&
    isKnown(mover);
  const isBeforeSecond = mover !== undefined && /\bseconded\b/i.test(line);
  const isMoved = MOTION.test(sentence) || isByMember || isBeforeSecond || (mover && BARE_MOVER.test(line));
  if (label === 0 && !isSeconded && !isMoved) return null;
  const rest = [mover, seconder].reduce<string>(
    (text, name) => text.replace(name ?? '', ''),
    sentence.slice(label),
  );
  const hasWording = rest.replace(FORMULA, '').length > 2 && !/^(?:This|That|It) was seconded/.test(rest);
  return { label, hasWording, mover, seconder };
}

/** The names that a sentence about a motion gives as its mover and seconder. */
export function moversIn(sentence: string): Pick<MotionText, 'mover' | 'seconder'> {
  const pair = PAIR.exec(sentence);
  return {
    mover: personAt(sentence, MOVER) ?? pair?.[1] ?? WHOSE.exec(sentence)?.[1],
    seconder: personAt(sentence, SECONDER) ?? pair?.[2],
  };
}

/** The line begins with a motion in words, "Ann moved to buy a van", and not with one about another motion. */
export function isNewMotion(line: string, isKnown: (name: string) => boolean): boolean {
  const first = line.slice(0, sentenceStarts(line)[1]).trim();
  const said = readMotionText(first, line, isKnown);
  if (!said?.hasWording || BARE_APPROVAL.test(first) || /\bamend|\?$/i.test(first)) return false;
  return said.mover !== undefined || MOTION.test(first);
}

/** Whether a line that `isNewMotion` cannot mean anything else. */
export function isSurelyMoved(line: string): boolean {
  const first = line.slice(0, sentenceStarts(line)[1]);
  const isSeconded = SECONDS.test(line) && !NOMINATION.test(first);
  return (SURELY_MOVES.test(first) || isSeconded) && !MOVED_EARLIER.test(first);
}

/** The first stretch of `text` that says nothing but that people of these `names` moved or seconded. */
export function findMovers(
  text: string,
  names: readonly string[],
): { readonly from: number; readonly to: number } | null {
  if (names.length === 0) return null;
  // Of the signs in a name, only the full stop has a meaning in a pattern.
  const name = `(?:${names.join('|').replaceAll('.', '\\.')})`;
  const clause = `(?:(?!motion\\w* to )(?:${anyOf('movedBy', 'secondedBy')}|moved|proposed|seconded) ${name}|${name} (?:move[ds]|second(?:ed|s)))`;
  const both = `${clause}(?:[,;]? (?:${anyOf('and')} )?${clause})?`;
  const forms = [
    `^${both}(?:[.:] |\\.?$)`,
    `(?:(?<=[.!]) ${both}\\.?|(?:[,;:]| [–—-]) ${both}(?=\\.|$)| \\(${both}\\))(?=\\.|$|(?<=[.)]) )`,
    `^${name} ${anyOf('moved')}(?: (?=to |that )|(?<=antrag)[,:] )`,
  ];
  const found = new RegExp(forms.join('|'), 'iu').exec(text.trimEnd());
  return found && { from: found.index, to: found.index + found[0].length };
}

const DESCRIBED = words(
  `${anyOf('motion')} (?!(?:not )?to |that )(${anyOf('about', 'reason', 'with', 'for')} .{3,200}?) ${anyOf('was', 'carried', 'lost', 'withdrawn', 'postponed')}`,
);

/** "The motion at the county AGM failed" tells of another one, unless it names a known person or something in `wording`. */
export function isOtherMotion(
  sentence: string,
  wording: string,
  isKnown: (name: string) => boolean,
): boolean {
  const described = DESCRIBED.exec(sentence);
  const own = (described?.[1]?.match(/\p{L}{3,}/gu) ?? []).filter((word) => kindsOf(word)[0] === 'other');
  const isOurs = (word: string): boolean =>
    isKnown(word) || wording.toLowerCase().includes(word.toLowerCase().slice(0, 5));
  return own.length > 0 && !own.some(isOurs);
}

/** "Seconded by Bo", else "Bo seconded", else "Seconded Bo". */
function personAt(sentence: string, [passive, active]: readonly [RegExp, RegExp]): string | undefined {
  const [by, verb] = [passive.exec(sentence), active.exec(sentence)];
  const after = (match: RegExpExecArray | null): string | undefined =>
    match
      ? NAME_AFTER.exec(
          sentence
            .slice(match.index + match[0].length)
            .replace(/^\s*(?:the (?=Chair|President|Secretary|Treasurer))?/, ''),
        )?.[0]
      : undefined;
  const lead = sentence.slice(0, verb?.index ?? 0).slice(-80);
  const before = NAME_BEFORE.exec(lead)?.[1];
  // In "Proposed by Ann Seconded Bo", each name follows its verb.
  const follows = /\b(?:proposed|moved)\b[^,.;]*$/i.test(lead) && after(verb);
  // "Ann moved to accept the changes proposed by Bo"
  const isActive =
    !by || (before && verb && verb.index + verb[0].length < by.index && !NO_PERSON.test(before));
  const name = isActive ? follows || (before ?? after(verb)) : after(by);
  const bare = name?.replace(
    / (?:second(?:e[dr])?|moved|motion|carried|passed|approved|adopt\w*|that|and|all|unanimous\w*)\b.*|(?<=\p{L}{2}|\d)\.$/iu,
    '',
  );
  return NO_PERSON.test(bare ?? '') ? undefined : bare;
}
