// Broad words for headings that are no topics. The check asks about any item that has them. The readers act on them only where
// the place and the content of the section agree.

import { isFullName } from '../../../grammar/names.ts';
import { wordsOf } from '../../report/written-lines.ts';
import { textOf } from '../../tree/html-text.ts';
import { bodyLines, partText, type Section } from '../../tree/sections.ts';
import { isPlanned } from '../agenda/item-line.ts';
import { hasOutcome } from '../agenda/split-notes.ts';
import { OTHER_MEETING } from '../dates/date-candidates.ts';
import { fold } from '../label-key.ts';
import { personEntries } from '../people/person-entries.ts';
import { type Zone, zoneOf } from '../vocabulary.ts';
import { namesMeeting } from './find-title.ts';
import { labelOf } from './label-lines.ts';
import { hasOnlyLinks } from './section-kinds.ts';

const anyOf = (words: string): RegExp => new RegExp(`^(?:${words.replaceAll(' ', '|')})$`);

export const CAME: RegExp =
  /\b(?:attend\w*|present(?:s|es?)?|presen[cz]\w+|participa(?:nt\w*|ting)|rol[le] ?call|who(?:.s| is| was) here|sign.?in|guests?|observers?|visitors?|anwesen\w+|teiln\w+|gaste|asist\w+|assist(?:ent|aient))\b/;
export const STAYED_AWAY: RegExp =
  /\b(?:absen\w+|apolog\w+|regrets?|excus\w+|abwesen\w+|entschuldig\w+|ausen\w+|(?:not|non|nicht) (?:in )?(?:attend|present|anwesend)\w*)\b/;
/** Lists who belongs to the body, whether or not they came. */
export const ROSTER: RegExp =
  /^(?:(?:board|committee|council|team|voting|core) members|(?:board of )?(?:directors|trustees)|officers)$/;
/** A title that consists of these and of `FILLER` is about the call or the page, and not about the meeting's business. */
const DETAIL = anyOf(
  'links? resources references? recordings? transcripts? footnotes materials? reading logistics details info\\w* instructions ' +
    'dial\\w* zoom webex join\\w* regist\\w+ location venue place times? dates? when where attend\\w+ participa\\w+ present ' +
    'absent regrets chairs? scribes? (?:note)?takers? facilitators? moderators? contents conduct antitrust licen[sc]e copyright ' +
    'guidelines etiquette disclaimer template chat queue about contact navigation search legend appendix attachments? ' +
    'signatures? roles? ort zeit datum anwesen\\w+ teiln\\w+ unterschrift\\w* lieu heure liens lugar fecha hora enlaces',
);
/** A title that consists of these and of `FILLER` only groups the topics. */
export const WRAPPER: RegExp = anyOf(
  'agenda topics? items? notes? minutes discussions? summary overview log protokoll themen tops tagesordnung ordre sujets orden temas acta',
);
const FILLER = anyOf(
  'the an? of and or to for in on at by our this us how s meetings? calls? video audio conference useful important quick ' +
    'related general main new raw full detailed today code policy notice statement list table remote online page ' +
    'group und der die de du des del la le el et y jour dia sitzung reunion \\d+',
);
/** "A total of 20 members came." */
const HEADCOUNT = /^\P{N}{0,20}\d+ [\p{Ll} ]{1,50}[.!]?$/u;
const LONGEST_DETAIL = 1000;

export const ownWords = (title: string): string[] => wordsOf(title).filter((word) => !FILLER.test(word));

export function namesDetail(title: string): boolean {
  const words = ownWords(title);
  return (
    words.some((word) => DETAIL.test(word)) && words.every((word) => DETAIL.test(word) || WRAPPER.test(word))
  );
}

const textIn = ({ body }: Section): string => body.map(partText).join(' ');

/** A number or a time vouches for a topic. */
const isVouched = ({ heading: { text } }: Section): boolean => /^\W*\d{1,3}\b/.test(text) || isPlanned(text);

/** Who a section above the topics lists, if its heading speaks of attendance and nearly all its lines are people. A headcount is a detail. */
export function zoneOfRoll(section: Section): Zone | null {
  const label = fold(section.heading.text).replace(/:$/, '');
  const [came, stayedAway] = [CAME.test(label) || ROSTER.test(label), STAYED_AWAY.test(label)];
  if ((!came && !stayedAway) || isVouched(section) || wordsOf(label).length > 4) return null;
  // "Guest speakers" and "Conference attendees" are about another event.
  if (OTHER_MEETING.test(label) || /speaker|conference|event|workshop| (?:at|for) /.test(label)) return null;
  const lines = bodyLines(section.body);
  if (lines.length === 1 && section.children.length === 0 && HEADCOUNT.test(textIn(section)))
    return 'logistics';
  const entries = lines.flatMap(personEntries);
  const people = entries.filter(({ name, remark }) => [name, ...remark.split(/ ?[,;(]/, 1)].some(isFullName));
  if (people.length < 2 || people.length * 4 < entries.length * 3) return null;
  return stayedAway && !/ (?:and|&) |\//.test(label) ? 'apologies' : came && !stayedAway ? 'attendees' : null;
}

/**
 * Whether a short section above the topics is about the call or the page. Above the agenda, its heading or its having nothing but
 * links is enough. Elsewhere, its lines must be fields too: "Facilitator: Ann".
 */
export function isPreamble(section: Section, isAboveAgenda: boolean): boolean {
  const { heading, body, children } = section;
  const isNamed = namesDetail(heading.text) && !CAME.test(fold(heading.text));
  const isForm = (lines = bodyLines(body)): boolean =>
    lines.some(labelOf) && lines.every(({ nodes }) => /^[^:]{2,25}:.{0,60}$/.test(textOf(nodes)));
  return (
    (isAboveAgenda ? isNamed || hasOnlyLinks(body) : isNamed && isForm()) &&
    !isVouched(section) &&
    !OTHER_MEETING.test(heading.text) &&
    children.length === 0 &&
    body.length > 0 &&
    body.every((part) => part.kind === 'text' && !hasOutcome(part.nodes)) &&
    textIn(section).length < LONGEST_DETAIL
  );
}

/** For a first section with little text of its own: whether its heading names the meeting with its year, and repeats the title or stands above the attendees. */
export function isSubtitle(section: Section, title: string): boolean {
  const { heading, body, children } = section;
  if (!namesMeeting(heading.text) || !/\b(?:19|20)\d\d\b/.test(heading.text)) return false;
  if (isVouched(section) || OTHER_MEETING.test(heading.text) || textIn(section).length > LONGEST_DETAIL / 2)
    return false;
  const [own, titled] = [wordsOf(heading.text), wordsOf(title)];
  return (
    (titled.length > 2 && titled.every((word) => own.includes(word))) ||
    bodyLines(body.slice(0, 4)).some((line) => labelOf(line)?.zone === 'attendees') ||
    zoneOf(children[0]?.heading.text ?? '') === 'attendees'
  );
}
