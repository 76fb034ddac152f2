// Finds the block that a call service adds to an invitation. It goes by links and the shape of lines, so the language does not matter.

import { hasServiceLink, joinLinkIn, WEB_ADDRESS } from './call-links.ts';
import { PASSCODE_LABEL } from './dial-in.ts';

export interface CallBlock {
  /** The index of its first line, and of the line after its last. */
  readonly start: number;
  readonly end: number;
  /** '' where copying as plain text has lost the link. */
  readonly link: string;
  /** The IDs, passcodes and numbers to dial, by the index of their line. */
  readonly codes: ReadonlyMap<number, readonly string[]>;
  /** False for a link that somebody mentions in a sentence or a list. */
  readonly standsApart: boolean;
}

export const RULE: RegExp = /^[-_─:~.=]{3,}$/;
const SERVICE = /Microsoft.Teams|Google.Meet|\b(?:Zoom|Webex)\b/i;
/** How many lines of words may stand between a block's links and numbers. */
const LONGEST_GAP = 3;
const LONGEST_LINE = 600;

/** Stands for a join link while a line's shape is compared. */
const LINK = '\ue000';
const COLON = String.raw`[:：]\s{0,3}`;
const LABEL = String.raw`\s{0,3}[^\n:：\d.]{2,45}${COLON}`;
const ID = String.raw`[1-9]\d\d(?:[ \u00a0]?\d){6,13}(?<!000)`;
const END = '(?=[.)]?(?:$|[,;·|]| [(·|]))';
const TOKEN = String.raw`[\w!@$%*+-]{3,20}`;
const CODE = new RegExp(
  [
    `(?<=${COLON})${ID}(?:#|${END}|(?=${LABEL}))`,
    // The value after the meeting's ID is its passcode, unless it is a name or a date.
    String.raw`(?<=${COLON})(?<=${ID}${LABEL})(?!\p{Lu}\p{Ll}+\b|\d{4}-)${TOKEN}${END}`,
    // The value after the link has to look random.
    String.raw`(?<=${COLON})(?<=${LINK}${LABEL})(?:\d{6}(?<!000)|(?!\d+[a-z]+\b)(?=\w*(?:\d[A-Za-z]|[a-z][A-Z]{2}))\w{6,20})${END}`,
    // Webex repeats the passcode in digits.
    String.raw`(?<=${COLON}${TOKEN} \([^\d\n]{0,40})\d{5,}`,
    String.raw`\+?\d[\d ()-]{6,20},,[\d,*#]{4,60}|\d[\d ]{5,16}#|\d{9}[\d.]{0,20}(?=@)`,
    String.raw`(?<=^(?:[•*-] )?|\([A-Z]{2}\) )(?:\+|1-)\d[\d ()-]{7,20}\d`,
  ].join('|'),
  'gmu',
);
const NAMED_CODE = new RegExp(
  String.raw`(?<=\b(?:${PASSCODE_LABEL})\s?${COLON})${TOKEN}${END}|(?<=\b(?:${PASSCODE_LABEL})(?:[a-z ]{0,20}: | (?:\w{2,3} )?))(?=\w*\d)${TOKEN}`,
  'gimu',
);
const HAS_ID = new RegExp(COLON + ID, 'u');
/** The address of a room system, or a row of links that has lost its targets. */
const TRIMMINGS =
  /\b\d{1,3}(?:\.\d{1,3}){3}\b|@(?:\w+\.webex|zoomcrc)\.com|^[^|\d]{4,70} \| [^\d]{4,70}(?<!\|)$/;
const ENDS_WITH_LINK = new RegExp(`^[^.]{0,80}${LINK}(?:$|${LABEL})`, 'u');

function shapeOf(line = ''): string {
  return line
    .replace(WEB_ADDRESS, (address) => (joinLinkIn(address) ? LINK : ''))
    .replace(/[<>\p{Cf}]/gu, '')
    .trim()
    .slice(0, LONGEST_LINE);
}

/** A quick test for texts in which `findCalls` finds nothing: every block has a join link or names its service. */
export function mayHaveCall(text: string): boolean {
  return SERVICE.test(text) || /teams\.|zoom|meet\.|webex|meetup-join|\/j\/|%[2-7][\da-f]/i.test(text);
}

/** A line includes the targets of its links. `isContent` names lines that are surely the author's own, such as agenda items. */
export function findCalls(all: readonly string[], isContent: (index: number) => boolean): CallBlock[] {
  const lines = all.flatMap((text, index) => (/\S/.test(text) ? { text: text.trim(), index } : []));
  const textAt = (at: number): string => lines[at]?.text ?? '';
  const indexAt = (at: number): number => lines[at]?.index ?? -1;
  const isOwn = (at: number): boolean => !lines[at] || isContent(indexAt(at));
  const codesAt = (at: number): string[] => {
    const above = `${shapeOf(textAt(at - 2))}\n${shapeOf(textAt(at - 1))}\n`;
    return [CODE, NAMED_CODE]
      .flatMap((pattern) => [...(above + shapeOf(textAt(at))).matchAll(pattern)])
      .flatMap(({ index, 0: code }) => (index < above.length ? [] : code));
  };
  const isTitle = (at: number): boolean =>
    !isOwn(at) && SERVICE.test(shapeOf(textAt(at))) && shapeOf(textAt(at)).length < 90;
  const isHeading = (at: number): boolean => isTitle(at) && /^[^.\d]{0,32}$/.test(shapeOf(textAt(at)));
  const hasNamedCode = (at: number): boolean => textAt(at).search(NAMED_CODE) >= 0;
  const follows = (at: number): boolean => at > 0 && indexAt(at) === indexAt(at - 1) + 1;

  /** Adds the service's heading above the first link or code, and the rule above that. */
  const startOf = (first: number, hasCodes: boolean): number => {
    const isBare = shapeOf(textAt(first)) === LINK;
    const teams = [first - 1, first - 2, first - 3].find(
      (at) => isOwn(at) || /Microsoft.Teams/.test(textAt(at)),
    );
    let start = first;
    if (teams !== undefined && isTitle(teams) && !isTitle(first) && !textAt(teams).endsWith('.'))
      start = teams;
    else if (isTitle(first - 1) && (isBare || (follows(first) && !isTitle(first)))) start -= 1;
    // Webex does not name itself in the line above its link.
    else if (
      isBare &&
      hasCodes &&
      /webex/.test(textAt(first)) &&
      !isOwn(first - 1) &&
      /^[^.]{15,50}$/.test(textAt(first - 1))
    )
      start -= 1;
    if (isTitle(start - 1) && RULE.test(textAt(start - 2))) start -= 1;
    return RULE.test(textAt(start - 1)) ? start - 1 : start;
  };

  const blocks: CallBlock[] = [];
  for (let first = 0; first < lines.length; first += 1) {
    let link = joinLinkIn(textAt(first));
    if (!link && !(SERVICE.test(textAt(first - 1)) && isHeading(first - 1) && hasNamedCode(first))) {
      if (!HAS_ID.test(textAt(first))) continue;
      const isNearCall = lines
        .slice(Math.max(first - 4, 0), first + 5)
        .some(({ text }) => (SERVICE.test(text) && !text.endsWith('.')) || joinLinkIn(text));
      if (!isNearCall || [first, first + 1, first + 2].flatMap(codesAt).length < 2) continue;
    }
    const isSentence = link !== '' && !ENDS_WITH_LINK.test(shapeOf(textAt(first)));
    const codes = new Map<number, readonly string[]>();
    let last = first;
    for (let at = first, gap = 0; at < lines.length && gap <= LONGEST_GAP; at += 1) {
      const [text, found] = [textAt(at), codesAt(at)];
      if (isSentence && at > first && !hasNamedCode(at)) break;
      if (found.length > 0) codes.set(indexAt(at), found);
      const hasLink = !isOwn(at) && ENDS_WITH_LINK.test(shapeOf(text));
      const isTrimming = codes.size > 0 && gap < 2 && TRIMMINGS.test(text);
      if (
        at === first ||
        found.length > 0 ||
        hasServiceLink(text) ||
        isTrimming ||
        (hasLink && (!link || gap === 0))
      ) {
        [last, gap] = [at, 0];
        link ||= joinLinkIn(text);
      } else if (isOwn(at) || (codes.size === 0 && /\p{L}\.$/u.test(text))) break;
      else if (!RULE.test(text)) gap += 1;
    }
    const start = startOf(first, codes.size > 0);
    const isBlock =
      last > first ||
      codes.size > 0 ||
      [first, Math.max(start, first - 1)].some(isHeading) ||
      start < first - 1;
    const standsApart = isBlock && !isOwn(first) && (!isSentence || hasServiceLink(textAt(first)));
    // Meet has one more sentence inside its frame.
    if (/^-::~/.test(textAt(start)) && textAt(last + 2) === textAt(start)) last += 2;
    else if (RULE.test(textAt(last + 1))) last += 1;
    blocks.push({
      start: Math.max(indexAt(start), blocks.at(-1)?.end ?? 0),
      end: indexAt(last) + 1,
      link,
      codes,
      standsApart,
    });
    first = last;
  }
  return blocks;
}
