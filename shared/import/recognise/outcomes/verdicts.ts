// Whether a line that is labelled as a decision was adopted, going by the lines around it. In doubt it was not.

const words = (pattern: string): RegExp => new RegExp(`(?<![\\p{L}-])(?:${pattern})(?![\\p{L}-])`, 'iu');

const MOTION =
  'motions?|resolutions?|antr[aä]g\\p{L}*|beschlussvor\\p{L}+|résolutions?|moci[oó]n(?:es)?|resoluci[oó]n(?:es)?';
const FAILURE = [
  'defeated|withdr[ae]wn?|withdraws|tabled|fail(?:ed|s)?|lost|rejected|denied|declined|died|dies|fell|falls|lapsed|dropped|tied',
  'postponed|deferred|referred|rescinded|overturned|vetoed|out of order|voted (?:\\p{L}+ )?(?:down|against)|(?:laid|lay) on the table|held over',
  "(?:not|never|\\p{L}+n['’]t) (?:yet |been |be )*(?:carr(?:y|ied)|pass(?:ed)?|adopted|approved|agreed|seconded|voted|put|moved|decided|reached)",
  '(?:no|without a|(?:lack|want) of(?: a)?) (?:second(?:er)?|quorum|vote|majority|consensus|decision|agreement)|pending|tb[cd]|undecided',
  'abgelehnt|zurückgezogen|zurückgestellt|vertagt|verschoben|gescheitert|verworfen|aufgehoben|keine (?:mehrheit|abstimmung)|nicht (?:angenommen|beschlossen|beschlussfähig|gefasst|abgestimmt)',
  '(?:rejet|retir|report|ajourn|repouss)ée?s?|(?:non|pas)(?: été)? (?:adopt|approuv|vot)ée?s?',
  '(?:rechaz|retir|aplaz|deneg|desestim)ad[oa]s?|pospuest[oa]s?|no (?:fue |se )?(?:aprob\\p{L}+|aprueba|prosper\\p{L}+)',
].join('|');

const FAILED = words(FAILURE);
const CARRIED = words(
  'carrie[ds]|passe[ds]|adopted|approved|unanimous(?:ly)?|it was|angenommen|einstimmig|(?:adopt|approuv)ée?s?|aprobad[oa]s?',
);
/** What a verdict is about. Without it, "the build failed" is none. */
const SUBJECT = words(
  `${MOTION}|vot(?:es?|ed|ing)|proposal|result|outcome|status|quorum|mover|decision|^(?:it|this|both|all)|vorschlag|beschluss|abstimmung|ergebnis|proposition|propuesta|votación`,
);
const FAILED_MOTION = words(
  `(?:${MOTION}) .{0,200}(?:${FAILURE})|(?:motion|moved?) to (?:table|postpone|defer|refer|withdraw)`,
);
/** Nothing but a verdict: "Tabled until May", "not carried, 2-5". */
const BARE_VERDICT = new RegExp(
  `^\\P{L}*(?:${FAILURE})(?:\\P{L}*$| (?:until|to|by|for|on|with|bis|auf|mit|par|por) )`,
  'iu',
);
const PROPOSAL = words(
  `${MOTION}|moved?|moves|seconded|proposed|proposes|draft|suggested|recommended|to be voted|entwurf|projet|propuesta`,
);
const NEXT_MOTION = words('moved|moves|^(?:a |second |another )?motion(?: to| by|(?=:))|^antrag');
const AMENDMENT = /^\P{L}*(?:(?:the|an|this|der) )?(?:amendment|änderungsantrag|amendement|enmienda)/iu;
const FOR =
  /\b(\d{1,6}) (?:votes? )?(?:for|in favou?r|ayes?|yeas?|yes|ja|dafür|pour|a favor)\b|\b(?:for|in favou?r|ayes?|yeas?|yes|ja|dafür|pour|a favor) ?:? (\d+)/iu;
const AGAINST =
  /\b(\d{1,6}) (?:votes? )?(?:against|opposed|nays?|noes|no|nein|dagegen|contre|en contra)\b|\b(?:against|opposed|nays?|noes|no|nein|dagegen|contre|en contra) ?:? (\d+)/iu;

export interface Surroundings {
  /** The titles that it stands under. */
  readonly headings: readonly string[];
  /** The line before it, or before the run of decisions that it is in. */
  readonly lead: string;
  /** The lines up to the next decision or heading. */
  readonly after: readonly string[];
}

/** `text` is the line without its label. */
export function isAdopted(text: string, { headings, lead, after }: Surroundings): boolean {
  const [own = '', ...remarks] = clausesOf(text);
  if (BARE_VERDICT.test(own) || FAILED_MOTION.test(own) || /\?\s*$/.test(text) || isOutvoted(text))
    return false;
  if (headings.some(isFailedTitle)) return false;
  const introduction = clausesOf(lead);
  // A verdict that ends the line above belongs to an earlier motion.
  const isIntroduced =
    /:$/.test(lead) || !introduction.some((clause) => isFailure(clause) || CARRIED.test(clause));
  if (isIntroduced && introduction.slice(-1).some(isFailure)) return false;
  let isCarried = isIntroduced && CARRIED.test(lead);
  const isMoved =
    (isIntroduced && PROPOSAL.test(lead)) ||
    headings.some((title) => /^(?:proposed|draft) /i.test(title) && SUBJECT.test(title));
  for (const line of [remarks.join('; '), ...after]) {
    if (isCarried && NEXT_MOTION.test(line)) break;
    const clauses = clausesOf(line).filter((clause) => !AMENDMENT.test(clause));
    if (clauses.some(isFailure) || (isOutvoted(line) && !AMENDMENT.test(line))) return false;
    isCarried ||= clauses.some((clause) => CARRIED.test(clause)) || isOutvoted(line) === false;
  }
  return isCarried || !isMoved;
}

function clausesOf(line: string): string[] {
  return line
    .split(/[.!](?:\s|$)|[;()[\]|\n]|\s[–—-]\s|, (?:but|and) /)
    .map((clause) => clause.trim().slice(0, 500))
    .filter((clause) => clause !== '');
}

function isFailure(clause: string): boolean {
  if (BARE_VERDICT.test(clause) || FAILED_MOTION.test(clause)) return true;
  return (
    FAILED.test(clause) &&
    (SUBJECT.test(clause) ||
      /defeated|withdrawn|tabled|voted|second/i.test(clause) ||
      /^\S+ \S+$/.test(clause))
  );
}

/** "Defeated motions" and "Dues (withdrawn)", but not "Failed backups". */
function isFailedTitle(title: string): boolean {
  return clausesOf(title).some(
    (clause) => BARE_VERDICT.test(clause) || (FAILED.test(clause) && SUBJECT.test(clause)),
  );
}

/** `null` without a count of votes. */
function isOutvoted(line: string): boolean | null {
  const short = /\b(?:vote[ds]?|abstimmung|votación)\b\D{0,12}(\d{1,3}) ?(?:[–:/-]|to) ?(\d{1,3})\b/iu.exec(
    line,
  );
  // "For: 2, against: 5" and "2 for, 5 against" put the number on different sides.
  const [yes, no] = short ? short.slice(1) : [FOR, AGAINST].map((side) => side.exec(line)?.slice(1).join(''));
  return yes === undefined || no === undefined ? null : Number(yes) <= Number(no);
}
