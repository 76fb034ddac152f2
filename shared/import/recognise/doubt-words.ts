// Wording that makes a line worth a second look. It never changes what is imported. The tables are for folded text.

import type { MessageKey } from '../../i18n/message.ts';
import { fold } from './label-key.ts';

const anyOf = (...words: string[]): RegExp => new RegExp(`\\b(?:${words.join('|')})\\b`);

const DECIDED = anyOf(
  '(?<!not |not yet )agreed(?! to| with)|(?:was|all|we|they|everyone|board|council|committee|members|group|team|cllrs|councillors) (?:\\w+ly )?agree[ds]?|decided|resolved (?:to|that)|(?<!be |not )voted|unanimous(?:ly)?|(?<!be )in favou?r|no objections?|by consensus|(?<!no )consensus (?:is|was|to|that|reached)|reached (?:a )?consensus|m/?s/?c',
  '(?<!\\b(?:be|been|being|not|if|once|get|the|an?|our|newly) )(?:approved|accepted|adopted|ratified|(?:re-?)?elected|appointed)',
  '(?:motion|vote|proposal|resolution)s? (?:was )?(?:carrie[ds]|passe[ds]|fail(?:s|ed))|^(?:carried|passed|motion(?= ?:| to)|conclusion(?:e?s)?)',
  'einstimmig|mehrheitlich|beschlossen|beschlie(?:ss|ß)t|angenommen|abgelehnt|genehmigt|entschieden|gewahlt|entlastet|vereinbart|geeinigt|zugestimmt',
  'unanimite|(?:adopt|approuv|valid|vot)ee?s?(?= a| par|\\.|$)|(?:a|ont|avons|est) (?:ete )?(?:decider?|convenu|elue?|adoptee?)|(?:assemblee|conseil|bureau) (?:decide|adopte|approuve|designe)',
  'unanimidad|se (?:acuerda|acordo|aprueba|aprobo|decide|decidio|definio)|aprobad[oa]s?|elegid[oa]s?|acordamos|decidimos',
);
const TASK = anyOf(
  'volunteer(?:ed|s) to|(?:offered|undertook|promised|asked|tasked) to|^will (?!be |not |need |require )\\w+|s?he will(?! not| be (?!\\w+ing))|assigned to|delegated? \\w+ to|to follow up with',
  'kummert sich|kummern sich|ubernimmt|beauftragt|se charge(?:ra|nt)?|s.occupe(?:ra)?|se encarga(?:ra)?n?|se compromete',
);
/** A name and what follows it. The words of the second group count only after an attendee. */
const WILL =
  /(?<![\p{L}'’]|\b(?:[Tt]he|[Aa]) )(\p{Lu}[\p{L}-]{0,30})\)?(?:(?: (?:will|shall|is to|is going to|(?<!We |All )agreed to|said (?:that )?s?he would)|(?<=^(?:\S+ (?:and|&) )?\S+(?<!ed|ing|s|ion|ment)) to) (?!be (?!\w+ing )|(?:not|have|the|an?|me|us|this|that|all|our|need|require|probably|likely|hopefully|never)\b)|( (?:to|should|needs to|wird|soll|macht|va|doit|debe|\p{Ll}{0,20}(?:era|ira|dra|rá))|: will) )\p{Ll}/gu;
const NOBODY =
  /^(?:It|This|That|There|These|They|Which|What|How|Due|Need|Want|Up|Back|Welcome|Vote|Call|Members|Move|Link|Request|Proposal|Similar|Agenda|Remember|Continue|Like|Change|Try|Plan|Hope|Good|Nice|Hard|Easy|Time|Not|Where|When|Whether|Desire|Intent|Goal|Idea|Aim|Able|Prior|According|Thanks|Feedback|Another|Better|Best|OK|Simple|Important|Happy|Free|Ready|Open|Close|Way|Option|Point|Things?|Plans|Consent|Access|Response|Return|\w+(?:[ai]ble|[st]ion|ment|ing|ility|ful|[ct]ally|[ts]ely|[cn]tly))$/;
/** "(AL)", "(AL / BE)" or "[Ann]" at the end. */
const OWNER = /\S+ \S+ \S+ [([](\p{Lu}[\p{L} ]{1,30}?)(?: ?[/&,] ?[\p{L} ]{2,30}){0,4}[)\]][.,;]?$/u;

/** Why a sentence that stayed text may be more than that. */
export function unreadOutcomes(sentence: string, isPerson: (name: string) => boolean): MessageKey[] {
  const text = /\?$|^(?:If|Unless|Nothing)\b/.test(sentence) ? '' : sentence.slice(0, 1000);
  const owner = OWNER.exec(text.slice(-120))?.[1];
  const isTask =
    TASK.test(fold(text)) ||
    (owner && isPerson(owner)) ||
    [...text.matchAll(WILL)].some(([, name = '', weak]) => isPerson(name) || !(weak || NOBODY.test(name)));
  const keys: MessageKey[] = isTask ? ['import.finding.unreadAction'] : [];
  return DECIDED.test(fold(text)) ? [...keys, 'import.finding.unreadDecision'] : keys;
}

const NAME = String.raw`\p{Lu}[\p{L}.'’]{1,20}(?:(?: ?[/&,+] ?| | and )\p{Lu}[\p{L}.'’]{0,20}){0,3}`;
/** A name or initials set apart at either end, a label for the owner, or a subject: "The clerk to write". */
const OWNER_SHAPE = new RegExp(
  [
    String.raw`(?:[([]|[.;–—>→] | - )${NAME}[)\]]?\.?$|^${NAME} ?[:–—-] |^\p{Lu}{2,3}[ /,&]|(?<!\w)@\p{L}`,
    String.raw`\b(?:[Oo]wner|[Rr]espons[ai]ble|[Vv]erantwortlich|[Zz]uständig):? \p{Lu}`,
    String.raw`^(?:\S+ ){1,3}(?:will|shall) |^(?:[Tt]he (?:\S+ ){1,3}|\p{Lu}\S* ${NAME} |\S+ (?:team|group|committee) )to \p{Ll}`,
  ].join('|'),
  'u',
);

/** Whether an action item that got no assignee seems to name one. */
export function mayNameOwner(task: string, isPerson: (name: string) => boolean): boolean {
  const text = task.slice(0, 1000);
  return OWNER_SHAPE.test(text) || (text.match(/\p{Lu}\p{L}+/gu) ?? []).some(isPerson);
}

export const BODY: RegExp =
  /club|council|commission|assembly|society|association|trust|team|group|verein|conseil|comite|junta|\bagm\b/;
export const TASK_HEADING: RegExp =
  /^(?:actions?(?: items?| points?| list)?|tasks|to.?dos?|next steps|aufgaben|nachste schritte|points? d.actions?|taches|a faire|tareas|compromisos|acciones)\W*$|who will do/;
export const USUAL_TOPIC: RegExp =
  /^(?:(?:top|item|punto|point) ?\d+\b|(?:(?:old|new|other|any other|unfinished) business|aob|matters arising|correspondence|elections?|announcements|(?:treasurer|president|chair|secretary|financ\w+)\S{0,2} report|verschiedenes|sonstiges|(?:questions )?divers(?:es)?|varios|ruegos y preguntas)(?: ?[:;–-]|$))/;
/** "Parking:" or "PARKING" alone in a line. */
export const LABEL: RegExp =
  /^\p{Lu}[\p{L}'’]{2,20}(?: [\p{L}&'’]{1,20}){0,2} ?:$|^(?!ATTEST|MOTION|CARRIED|PASSED|APPROVED)\p{Lu}{4}[\p{Lu} &'’]{0,40}$/u;
/** Often without text. */
export const FORMALITY: RegExp =
  /order|open|welcome|agenda|adjourn|introduc|note.?tak|minutes approv|approv.*minutes|clos|other|aob|begru|sonstig|divers|varios/;
export const DETAIL: RegExp =
  /^(?:start|end|finish|time|date|venue|location|place|room|next meeting|beginn|ende|ort|datum|lieu|heure|lugar|hora|fecha)\b[^:]{0,12}: ?\S|: \d{1,3}$|^protokollant|^(?:attendees|visitors|present|meeting)(?: \(.*\))?$|\bseconded\b|^meeting minutes\b.*\d{4}$/;
/** "Present: 14" and "40 participants online" name nobody. */
export const HEADCOUNT: RegExp = /^(?:[^:]*: |(?=\d+(?:ish|\+)? \p{Ll}))\d(?!.*\p{Lu})/u;
export const MORE_PEOPLE: RegExp =
  /^(?!to )(?:\S+ ){0,2}(?:attendees|(?:directors|trustees|observers)(?=$)|attendance|participants|rol[le] call(?! vote)|present|invited|guests|visitors|anwesend|teilnehmer|gaste|presents|invites|asistentes|participantes|invitados)\b(?: \S+)?(?::|$)/;
/** A whole label that says no more than that people came. */
export const GATHERING: RegExp =
  /^(?:(?:a?round|at) the table|(?:the )?(?:crew|gang|folks|people)|on (?:deck|hand)|(?:who (?:is |was )?)?(?:t?here|came)|with us|(?:mit )?dabei|am tisch|(?:in der )?runde|autour de la table|(?:etaient )?la|en la mesa|estuvieron|vinieron)$/;
/** A label with one of these words lists people who did not come. */
export const ABSENCE: RegExp =
  /n['’]t\b|\b(?:not|cannot|unable|unavailable|away|miss(?:ed|ing)|absen\w+|apolog\w+|regrets|excus\w+|declined|sick|ill|on (?:leave|holiday|vacation)|out of (?:office|town)|ooo|nicht|verhindert|(?:ge)?fehl(?:t|en)\w*|abwesen\w+|entschuldig\w+|abgesagt|krank|urlaub|pas|empeche\w*|indisponibles?|malades?|conges?|no|falta\w*|ausen\w+|disculpa\w*|vacaciones)\b(?! (?:vot|stimm|discuss|cover|reach|member|in person|in the room))|^(?:out|off)$/;
/** Names alone, or several after any label. */
export const NAMES: RegExp =
  /^(?:[^:]{1,40}: (?=.*,))?(?:(?:\p{Lu}[\p{L}.'’-]{0,30}|and|und|et|y)(?:,? |$| [–-] )){1,12}$/u;
/** "(Oslo) Bo Ek", "chair. Guests - Bo Ek" */
export const NAME_IN_REMARK: RegExp =
  /(?:\)\.?|\p{Ll}{3}\.) (?:[^.()]{1,30}[:–-] )?\p{Lu}\p{Ll}+ \p{Lu}\p{Ll}/u;
/** An office or a group in a name, or two names in one. */
export const ODD_NAME: RegExp =
  /\b(?:Cllrs|Councill?ors?|Chair\w*|President|Secretary|Treasurer|(?:Director|Manager|Officer|Student)$|Members?|Present|Guests?|MEMBERS|ABSENT|OBSERVERS|GUESTS|and|und)\b|\p{Ll}{2} \p{Lu}\. \p{Lu}(?<=^\p{Lu}\. .*)|(?:\S+ ){4}|:|\p{Ll} \S*\p{Ll} (?![IV]+$)\p{Lu}{2,}$/u;
/** A title that any minutes could have. */
export const ANY_MINUTES: RegExp =
  /^(?:\P{L}|\b(?:meeting|minutes|notes|log|of|for|from|the|on|protokoll|sitzung|vom|compte|rendu|reunion|du|de|acta)\b)*$/u;
/** A file's name that makes no fair title. */
export const NO_NAME: RegExp =
  /^(?:readme|index|untitled|(?:new )?doc(?:ument)?|dokument|scan|file|text)?[\s_-]*\d{0,5}$/i;
export const ODD_TITLE: RegExp =
  /\.(?:docx?|odt|rtf|pdf|txt|html?|md)$|^[%#=*]+ |^#+(?![#\w-]+:|\d{1,3}\b)|^[<{`]|:$| (?:of|the|de|der)$| (?:was|were) |\btemplate\b|minutes,? (?:approved|adopted)|^\w+ = |^(?:untitled|page \d|microsoft word)|^(?:chair\w*|secretary|present|date|time|location|vorsitz|datum|lieu|fecha|lugar) ?:/i;
