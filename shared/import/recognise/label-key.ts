// Normalises a heading, label or column name to the English term that vocabulary.ts knows.

import { oneLine } from '../tree/html-text.ts';

/** English term -> its synonyms and its German, French and Spanish forms, in lower case and without accents. */
const SYNONYMS: Readonly<Record<string, string>> = {
  date: 'datum|termin|wann|datum und uhrzeit|date et heure|fecha|fecha y hora|date of meeting|sitzungsdatum|besprechungsdatum|fecha de reunion|date de la reunion',
  day: 'tag|jour|dia',
  time: 'zeit|uhrzeit|beginn|heure|horaire|debut|hora|horario|inicio|start time',
  end: 'ende|bis|fin',
  duration: 'dauer|minuten|duree|duracion|minutos|timebox|time box|time-box|allotted time',
  logistics: 'links|meeting links',
  location: 'ort|raum|sitzungsort|lieu|salle|lugar|sala',
  present:
    'anwesend|anwesende|anwesenheit|presents|presentes|presente|presence|asistencia|attended|attended by|participating|who was here|who is here|who’s here|asisten|asistieron|teilgenommen|etaient presents',
  attendees:
    'teilnehmer|teilnehmende|teilnehmerinnen|teilnehmerinnen und teilnehmer|teilnehmer und teilnehmerinnen|teilnehmerliste|asistentes|participantes|roll call|role call|late attendees|other participants|check-in|sign-in|rollcall|in attendance|required attendees|optional attendees',
  apologies:
    'entschuldigt|abwesend|abwesende|unentschuldigt|excuse|excusee|excuses|excusees|absents|absente|absentes|absents excuses|ausente|ausentes|excusados|disculpas|ausencias|ausencias justificadas',
  invited: 'meeting invitees|eingeladen|eingeladene|convoques|convocados',
  guests: 'gast|gaste|invites|invitados|observers|observer|observing',
  chair:
    'leitung|versammlungsleitung|sitzungsleiter|versammlungsleiter|vorsitzende|sitzungsleitung|vorsitz|moderation|president de seance|presidence|preside|moderador|moderacion|animation|co-chairs|chairman|chairwoman|chairperson|in the chair|meeting chair',
  scribe:
    'protokollfuhrung|protokollfuhrer|protokollant|protokollantin|schriftfuhrer|schriftfuhrerin|secretaire|secretaire de seance|secretario|secretaria|notes by',
  agenda:
    'new topics|main topics|topics for discussion|items for discussion|topics discussed|tagesordnung|themen|programm|ordre du jour|orden del dia|temas|programa|meeting summary|agenda topics|tagesordnungspunkte|tops',
  minutes: 'protokoll|compte rendu|compte-rendu|proces-verbal|acta|desarrollo|desarrollo de la reunion',
  notes: 'notizen|anmerkungen|bemerkungen|remarques|notas|observaciones',
  'action items':
    'aufgaben|nachste schritte|taches|actions a mener|tareas|acciones|proximos pasos|next steps|action points|points d’action|points d’actions',
  action: 'aufgabe|tache|tarea|accion|action item',
  decisions: 'beschlusse|entscheidungen|releve de decisions|acuerdos|decisiones|decisions made|key decisions',
  'next meeting':
    'nachste sitzung|nachster termin|nachstes treffen|prochaine reunion|proxima reunion|nachste sitzungen|prochaines reunions|proximas reuniones',
  attachments: 'anlagen|anhange|pieces jointes|annexes|anexos|adjuntos',
  proposals: 'themenvorschlage|propositions|propuestas',
  'requested by': 'beantragt von|demande par|solicitado por',
  'ways to join': 'to join|zugang|acces|acceso',
  slides: 'folien|diapositives|diapositivas',
  contents: 'inhaltsverzeichnis|sommaire|table des matieres|indice',
  topic:
    'thema|titel|tagesordnungspunkt|sujet|titre|tema|asunto|titulo|session title|session name|talk title|agenda topic',
  presenter:
    'referent|referentin|wer|verantwortlich|zustandig|intervenant|qui|responsable|ponente|quien|speaker name|speaker names|presenter name|person responsible|who is responsible',
  due: 'frist|fallig|bis wann|echeance|plazo|fecha limite|target date',
  name: 'nom|nombre|vorname|full name',
};

const ENGLISH = new Map(
  Object.entries(SYNONYMS).flatMap(([term, forms]) => forms.split('|').map((form) => [form, term] as const)),
);

const LONGEST_LABEL = 80;

/** Lower case, without accents. */
export function fold(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
}

/** Teilnehmer*innen, Protokollant:in, présent·e·s, invité(e)s, invitados/as */
const INCLUSIVE =
  /(?<=\p{L}{3})(?:(?:[*:_/·]-?|\()(?:in(?:nen)?|as?|r)|(?:[·.(-]e\)?(?=[·.-]?s?(?!\p{L})))[·.-]?|In(?:nen)?)\)?(?=s?(?!\p{L}))/gu;

function withoutGender(text: string): string {
  return text
    .replace(INCLUSIVE, '')
    .replace(/(?<=\p{L}{3}ad|ari)(?:[@x](?=s?(?!\p{L}))|(?<=invitad|excusad)e(?=s))/gu, 'o');
}

/** "2. 👥 Présents (5) :" is "present". Empty for a text too long to be a label. */
export function labelKey(text: string): string {
  if (text.length > LONGEST_LABEL) return '';
  const key = oneLine(
    fold(
      withoutGender(text).replace(
        /\p{Extended_Pictographic}|\p{Emoji_Modifier}|\p{Cf}|:[a-z_]+:|[¶*_]/gu,
        ' ',
      ),
    ),
  )
    .replace(/^(?:\d+(?:\.\d+)*[.)]?|[ivx]+[.)]) /, '')
    .replace(/ ?[:.?]$/, '')
    .replace(/^\((min)s?\.?\)$/, '$1')
    .replace(/(?<=.) ?(?:\([^()]*\)|\[[^[\]]*\])$/, '');
  return ENGLISH.get(key) ?? key;
}
