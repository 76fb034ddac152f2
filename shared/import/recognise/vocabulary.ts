// The words pages use for the parts of a meeting: headings and column heads. Other languages: label-key.ts.

import { oneLine } from '../tree/html-text.ts';
import { labelKey } from './label-key.ts';

const HEADINGS = [
  [
    'logistics',
    /^(?:meeting )?logistics$|^practical (?:information|details)$|^(?:meeting )?details$|^meeting info(?:rmation)?$/,
  ],
  [
    'date',
    /^(?:meeting )?(?:dates?|times?)(?: ?(?:&|and|\/) ?(?:dates?|times?))?$|^when$|^date\/time$|^(?:(?:date|time|when),? ?){1,2}(?:&|and|\/) ?(?:location|place|venue|where)$|^(?:location|place|venue) (?:&|and) (?:date|time)$/,
  ],
  ['place', /^(?:meeting )?(?:location|place|venue|room|where|address)s?$/],
  [
    'join',
    /^(?:ways? to join|how to join|join(?:ing)?(?: (?:info(?:rmation)?|instructions|details))?|dial[- ]?in(?: (?:info|numbers?|details))?|connection(?: details)?|remote (?:access|participation)|video ?(?:conference|call|link)?|zoom|teams|webex|meet|call|bluejeans|conference (?:call|line)|link|phone|room system)$/,
  ],
  ['slides', /^slides?(?: policy)?$|^presentation materials?$/],
  ['time-zone', /^time ?zones?$|^zone$|^times? (?:are|in)\b/],
  ['guests', /^guests?$|^visitors?$|^invited guests$/],
  [
    'apologies',
    /^apologies(?: for absence)?$|^regrets$|^missing$|^absentees$|^absences?$|^not (?:coming|available)$|^(?:cannot|unable to) attend$|^unavailable$/,
  ],
  [
    'attendees',
    /^(?:attendees|attending|attendance|participants?|present|people|members(?: present)?|who|invitees|invited|attendee list|list of (?:attendees|participants))$/,
  ],
  [
    'apologies',
    /^(?:\p{L}+ ){0,3}(?:absent|excused|(?:not?|non|nicht) (?:present\w*|in attendance|attending|anwesend)|excuses|absents|ausentes)(?: w(?:ere|as))?$|^(?:apologies|regrets)(?: were)?(?: received)?(?: from)?$|^(?:entschuldigte?|abwesende?) \p{L}+$/u,
  ],
  [
    'attendees',
    /^(?:\p{L}+ ){0,4}(?<!\b(?:to|will|and) )(?:presents?|presentes|in attendance|attendees|attending|anwesend)(?: (?:were|was|are|waren|sind))?$|^(?:meeting participants|(?:(?:present|in attendance) (?:at|for|from|in|via|by) (?:the )?\p{L}+)|anwesende? \p{L}+)$/u,
  ],
  ['moderators', /^(?:moderators?|chairs?|chaired by|facilitators?|convenors?|conveners?|host)$/],
  [
    'note-taker',
    /^(?:note[- ]?takers?|scribes?|minute[- ]?takers?|secretary|minutes (?:taken |recorded |prepared )?by|recorder)$/,
  ],
  [
    'agenda',
    /^(?:(?:draft |proposed |meeting |call |tentative |provisional |preliminary |today['’]s )*agenda(?: items?)?(?: ?(?:and|&|\/|\+) ?(?:minutes|notes))?|programme|program|schedule|timetable|discussion topics|topics|topic list|discussion items|items)$/,
  ],
  [
    'attachments',
    /^(?:attached (?:documents|files)|attachments?|files|documents|supporting documents|presentations)$/,
  ],
  [
    'actions',
    /^(?:(?:(?:summary|recap|list) of )?(?:new |agreed |next )?action(?: item| point)?s?(?: summary| recap| list| agreed)?|actionables|task report|tasks|(?:job|task|to-? ?do) ?list|to ?dos?|to-dos?|follow[- ]?ups?|open actions)$/,
  ],
  [
    'decisions',
    /^(?:decisions?|decision (?:log|register)|resolutions|summary of (?:decisions|resolutions)|agreements)$/,
  ],
  [
    'proposals',
    /^(?:pre[- ]?meeting planning|(?:suggested|proposed|requested|possible|candidate) (?:topics|agenda items|items)(?: for discussion)?|proposals|topic (?:proposals|suggestions|requests)|backlog|parking lot)$/,
  ],
  [
    'minutes',
    /^(?:(?:meeting |discussion )?(?:minutes|notes)|discussions?(?: points?)?|proceedings|notes and discussion)$/,
  ],
  ['next', /^(?:next|future|upcoming) meetings?(?: dates?)?$|^date of next meeting$/],
  ['contents', /^(?:(?:table of )?contents|on this page|toc)$/],
] as const;

/** What a section of a page is about. */
export type Zone = (typeof HEADINGS)[number][0] | 'other';

const COMING_PERIOD =
  / (?:(?:for|before|until|by|fur|bis|pour|para) )?(?:(?:the|die|das|zu[mr]|l[ae]|el) )?(?:(?:next|this|coming|nachste[nrs]?|prochaine?|proxim[ao]) (?:week|month|meeting|time|sprint|woche|monat|sitzung|treffen|reunion|semana|mes)|(?:semaine|mois) prochaine?)$/;

/** What a heading or label announces; `null` when it is no word of ours. */
export function zoneOf(text: string): Zone | null {
  const key = labelKey(text);
  const bare = key.replace(COMING_PERIOD, '');
  // "Tasks for next week" are tasks.
  const words = bare !== key && zoneOf(bare) === 'actions' ? labelKey(bare) : key;
  return HEADINGS.find(([, pattern]) => pattern.test(words))?.[0] ?? null;
}

/** Unlike "Schedule" or "Topics", this heading leaves no doubt about where the agenda is. */
export const isAgendaHeading = (text: string): boolean =>
  zoneOf(text) === 'agenda' && labelKey(text).includes('agenda');

const COLUMNS = [
  ['day', /^days?$/],
  ['number', /^(?:no|nr|#|№|item no|number|id)\.?$/],
  ['end', /^(?:end(?: time)?|ends|finish|until|to)$/],
  [
    'duration',
    /^(?:duration|length|hours|hrs|min|mins|time required.*|time (?:needed|allotted|allocated|estimate)|estimate.*|est\.?|planned (?:time|length)|how long)$/,
  ],
  ['time', /^(?:time|start(?: time)?|starts|when|slot|time slot|times|clock|from|hour)$/],
  [
    'topic',
    /^(?:topics?|agenda(?: items?)?|items?|title|subject|session|activity|discussion (?:topic|item)|talk|what|theme|contribution|talking points?|suggested topics?)$/,
  ],
  ['requester', /^(?:requested by|requesters?|proposed by|proposers?|suggested by|raised by)$/],
  [
    'presenter',
    /^(?:coordinators?|presenters?|presented by|speakers?|tutors?|trainers?|instructors?|leads?|led by|who|responsible|facilitators?|discussion leads?|presenting|owners?|by|topic owner)$/,
  ],
  ['moderator', /^(?:moderators?|chairs?|session chairs?)$/],
  [
    'minutes',
    /^(?:minutes|outcomes?|results?|discussion|summary|minutes and actions|notes and outcomes?|conclusions?)$/,
  ],
  [
    'notes',
    /^(?:notes?|comments?|details?|description|beschreibung|descripcion|preparation(?: notes)?|background|abstract|links?|materials?)$/,
  ],
  ['actions', /^(?:actions|action items|to ?dos?|next steps|follow[- ]?ups?)$/],
  ['decisions', /^decisions?(?: ?(?:\/|and|or|&) ?(?:agreement|outcome|resolution)s?)?$/],
  ['action', /^(?:action|tasks?|what needs to be done)$/],
  [
    'assignee',
    /^(?:assignees?|(?:task )?assigned(?: to)?|(?:who is|person) responsible|responsible person|responsibility|by whom|actions? (?:to be taken |required )?by|action owner|persona asignada)$/,
  ],
  ['due', /^(?:due(?: (?:date|by))?|deadlines?|by when)$/],
  ['state', /^(?:state|status|decision|done\??|disposition)$/],
  ['file', /^(?:files?(?: name)?|attachments?|documents?)$/],
  ['modified', /^(?:modified|last modified|uploaded|changed|updated)$/],
  ['author', /^(?:authors?|creator|created by|modified by|uploaded by|contributor)$/],
  ['date', /^(?:dates?|creation date|created)$/],
  ['email', /^(?:e-?mails?|mail|address)$/],
  [
    'organisation',
    /^(?:organi[sz]ations?|affiliations?|company|institut(?:e|ion)|team|group|dept\.?|department)$/,
  ],
  ['role', /^(?:roles?|position|office|function|job title)$/],
  ['surname', /^(?:(?:last|family) name|surname|nachname|apellidos?)$/],
  [
    'name',
    /^(?:(?:first |given |(?:board |committee )?member )?names?|(?:board|committee|council|team) members?|councill?ors?|trustees?|directors?|delegates?|representatives?|persons?|people|attendees?|participants?|members?)$/,
  ],
  ['remark', /^(?:remarks?|attendance|present|present\/absent|attending|availability|part[- ]time)$/],
  ['type', /^(?:type|kind|format)$/],
  ['label', /^labels?$/],
  ['size', /^size$/],
] as const;

export type Column = (typeof COLUMNS)[number][0];

export function columnOf(text: string): Column | null {
  if (
    /^(?:time \((?:min|h(?:ou)?rs\))|minutes \(planned|(?:duration|length|dauer|durée|duración) (?:in|en) \S+$)/i.test(
      text,
    )
  )
    return 'duration';
  const words = labelKey(text);
  return COLUMNS.find(([, pattern]) => pattern.test(words))?.[0] ?? null;
}

/** What ends the minutes: the adjournment, a signature or a line to sign on. */
export const CLOSING: RegExp =
  /^(?:there being no|(?:the )?meeting (?:was )?(?:closed|adjourned|ended)|signed|attest(?:ed)?|respectfully submitted)\b|^\S+ \S+, (?:secretary|clerk)$|^[-_.]{5}/i;

const MODERATOR =
  /^(?:session |block |day )?(?:moderators?|chairs?|chaired by|facilitators?|moderated by)\s*(?::|–|—|-)\s*/i;

/** Length of the label "Moderator:" at the head of a line, 0 without one. */
export function moderatorLabel(text: string): number {
  return MODERATOR.exec(text)?.[0].length ?? 0;
}

const PREP =
  /^(?:preparation(?: notes)?|prep(?: notes)?|background|before(?: the meeting)?|pre-?read(?:ing)?)\s*:?$/i;
const MINUTES =
  /^(?:minutes|meeting notes|discussion(?: notes)?|outcomes?|notes from (?:the )?(?:discussion|meeting)|discussed|summary of discussion)\s*:?$/i;

/** Which text of an item a heading or bold line inside it opens. */
export function textLabel(text: string): 'prep' | 'minutes' | null {
  return PREP.test(oneLine(text)) ? 'prep' : MINUTES.test(oneLine(text)) ? 'minutes' : null;
}
