// The words of motions and votes. See words.ts.

export const VOTE_WORDS = {
  motion: ['motion', 'antrag', 'motion', 'moci[oó]n'],
  amendment: ['amendment', '[aä]nderungsantrag', 'amendement', 'enmienda'],
  resolution: [
    'motions|resolutions?',
    'antr[aä]g\\p{L}+|beschlussvor\\p{L}+',
    'résolutions?',
    'mociones|resoluci[oó]n(?:es)?',
  ],
  vote: ['vote[ds]?|voting', 'abstimmung', 'vote', 'votaci[oó]n'],
  result: ['result|outcome', '(?:abstimmungs)?ergebnis', 'résultat', 'resultado'],
  /** What else may pass or fail. */
  matter: [
    'proposal|status|quorum|majority|decision',
    'vorschlag|beschluss|\\p{L}*mehrheit',
    'proposition|majorité',
    'propuesta',
  ],

  carried: [
    'carrie[ds]|passe[ds]|adopted|approved|accepted|agreed(?! with (?!\\d|no |one ))(?: to$)?|resolved|(?<=not |n.t )(?:carry|pass)',
    'angenommen|beschlossen|genehmigt|zugestimmt',
    '(?:adopt|approuv|accept)ée?s?',
    '(?:aprob|acept)ad[oa]s?|se aprueba|se aprobó|(?<=no )prosper\\p{L}+',
  ],
  lost: [
    'defeated|fail(?:ed|s)?(?: to (?:carry|pass))?|lost|rejected|denied|fell|voted down',
    'abgelehnt',
    '(?:rejet|refus)ée?s?',
    'rechazad[oa]s?|(?:se )?rechaz[aó]',
  ],
  withdrawn: ['withdr(?:awn?|aws|ew)', 'zurückgezogen', 'retirée?s?', 'retirad[oa]s?'],
  postponed: [
    'postponed|deferred|put off|held over|tabled(?= until| to)',
    'vertagt|zurückgestellt',
    '(?:report|ajourn)ée?s?',
    'aplazad[oa]s?',
  ],
  /** It did not simply carry. */
  unclear: [
    'tabled|declined|die[ds]|falls|lapsed|dropped|tied|rescinded|overturned|vetoed|out of order|pending|tb[cd]|undecided|referred(?! to (?!.*committee))|voted (?:\\p{L}+ )?against$|la(?:id|y) on the table|no (?:consensus|agreement)|(?:not|never|\\p{L}+n.t) (?:yet |been )*(?:seconded|voted|put|moved|decided|reached)',
    'verschoben|gescheitert|verfehlt|verworfen|aufgehoben|nicht (?:beschlussfähig|gefasst|erreicht|abgestimmt)',
    'repoussée?s?|(?:non|pas)(?: été)? (?:votée?s?|atteinte?)',
    '(?:deneg|desestim)ad[oa]s?|pospuest[oa]s?',
  ],
  /** The same, and of nothing but a motion. */
  lacking: [
    '(?<!\\d )(?:no|without a|(?:lack|want) of(?: a)?|fail(?:ed|s) to (?:\\p{L}+ ){1,2}) ?(?:second(?:er)?|quorum|vote|majority|decision)|no(?:body| one) seconded',
    'keine (?:mehrheit|abstimmung)',
  ],
  /** Carried, whatever follows. */
  resolved: [
    '^it was (?:\\p{L}+ly )?resolved|(?<=(?:motion|vote) (?:was |has )?)(?:passe[ds]|carrie[ds]|unanimous)(?= to (?!the |an? )| for | in favou?r)',
  ],
  /** Outcomes that are seldom said of anything but a motion. */
  formal: ['carrie[ds]|passe[ds]|defeated'],
  setAside: ['defeated|withdrawn|tabled|voted|seconded'],
  unanimous: [
    'unanimous(?:ly)?|unanimity|all (?:in favou?r|ayes?)',
    'einstimmig',
    "(?:à l['’])?unanimité|unanime",
    '(?:por )?unanimidad',
  ],
  allOf: ['all (?:(?!but|bar|not)\\p{L}+ ){1,3}in favou?r'],
  exception: [
    'except\\p{L}*|apart from|other than|save for|all (?:the )?others?|abst\\p{L}+',
    'enthalt\\p{L}+',
  ],
  not: ["not|\\p{L}+n['’]t|no", 'nicht', 'pas|non', 'no'],
  hardly: [
    'not yet|never|nor|nearly|almost',
    'noch nicht|nie|kein\\p{L}*|fast',
    'jamais|aucune|pas encore',
    'nunca|ninguna|(?:aún|todavía) no',
  ],
  /** A condition, a wish, the future or another meeting. */
  unreal: [
    'if|unless|once|whether|be|[wc]ould|might|hope[sd]?|last|previous|similar|until(?= (?:the|it) .*(?:is|has))',
    'wenn|^falls|sofern|ob|^wird de[rm]|wäre',
    'si|ser(?:a|ait)|être|soit',
    'ser(?:á|ía)?|sea',
  ],
  was: [
    'was|were|is|are|has|have|been|did|does',
    'wurden?|wird|werden|ist',
    "(?:n['’])?(?:est|a(?= été| pas| jamais))|sont|été",
    'fue|es|queda|ha|sido',
  ],
  article: ['the|this|it|both|all', 'der|die|dem', "la|le|l['’]", 'el'],
  /** May stand beside an outcome without changing it. */
  aside: [
    'duly|formally|narrowly|easily|overwhelmingly|then|therefore|as amended|as presented|at this time|nem con|(?:council|board|committee)|(?<=the )\\p{L}+(?= council| board| committee)',
    'mehrheitlich|knapp|somit|damit',
    'formellement',
    'formalmente',
  ],
  /** Begins what a motion is about. */
  about: ['(?:not )?to|that|of|from', 'zu[mr]?|von|über', 'de|du', 'del?|sobre'],
  /** Begins how it was carried. */
  manner: ['on (?:a|the(?= (?:\\S+ )?casting))|without', 'ohne', 'à|sans', 'sin'],
  /** Begins when or why it was not. */
  reason: ['on|until|after|following|due|because|as|at|in|when', 'bis|auf|weil|wegen', 'car', 'hasta|porque'],
  shelving: ['(?:motion|moved?) to (?:table|postpone|defer|refer|withdraw)'],
  /** A count of opinions, which decides nothing. */
  poll: [
    'straw ?(?:poll|vote)|(?:informal|indicative|non-binding) (?:poll|vote)|temperature check',
    '(?:stimmungs|meinungs)bild|probeabstimmung',
    'vote indicatif',
    'votaci[oó]n (?:informal|indicativa)',
  ],
  voteOn: ['vot(?:e|ing) on', 'abstimmung (?:über|zu[mr]?)', 'vote sur', 'votaci[oó]n sobre'],
  /** Before "motion", these words point away from the latest one. */
  another: [
    'first|earlier|following|(?:an)?other',
    'erste|andere|weiterer',
    'première|autre',
    'primera|otra',
  ],
  /** Titles that name a step in dealing with a motion, and no new subject. */
  debate: ['discussion|debate|roll call', 'diskussion|aussprache', 'débat', 'discusi[oó]n'],
  majorityFor: ['^majority (?:in )?favou?rs?$'],
  castingVote: ['casting vote'],
  supermajority: ['two.thirds|2/3|supermajority', 'zweidrittel\\p{L}*', 'deux tiers', 'dos tercios'],

  for: ['for|in favou?r|ayes?|yeas?|yes', 'ja|daf[uü]r', 'pour', 'a favor'],
  against: ['against|opposed|nays?|noes|no', 'nein|dagegen|gegenstimmen?', 'contre', 'en contra'],
  abstaining: [
    'abstentions?|abstain(?:ed|ing|s)?',
    'enthaltung(?:en)?|enthielt',
    'abstentions?|abstenue?s?',
    'abstenci[oó]n(?:es)?|abstuvo',
  ],
  votes: ['votes?|voted', 'stimmen?', 'voix', 'votos?'],
  /** Between two figures. */
  versus: ['(?:votes? )?to', 'zu', '(?:voix )?contre'],
  with: ['by|with', 'mit|bei', 'par|avec', 'por|con'],
  zero: ['no|none|nil|zero|without', 'keine|ohne', 'sans', 'sin'],
  beforeDate: ['on|at|by|of|from|until', 'am|um|bis|ab|vom|zum', 'le|du|au', 'el|del|al'],
  beforeName: [
    'an?|the|to|plays?|formation|part|number|model|version',
    'ein(?:e[mnr]?)?|das|Teil|Nummer|Modell|Version',
    'une?|pièce|numéro|modèle',
    'una?|pieza|número|modelo|versión',
  ],
  onlyIf: ['when|only', 'nur'],

  /** States a motion. */
  moving: [
    '^motion (?:to|that|(?:proposed )?by)|motion (?:was |is )?(?:duly )?(?:made|moved)|(?:made|makes|offered|introduced) (?:a|the) motion(?! above)|on (?:a )?motion (?:by|of|from|duly)|(?<!(?:is|are|be|otherwise|unless) )motioned|^(?:it was )?moved(?: by|(?=:)| that)|^that .{3,200} be \\w+ed',
    'stellt den antrag',
  ],
  /** These words state a motion beyond doubt. "Ravi moved to support" may be a change of jobs. */
  surelyMoving: [
    '(?:motion(?:ed|s)? (?!to the |at |toward)\\p{L}+)|it was moved|^moved(?=:)|move[ds] that (?:the|we|it|an?|all)|move[ds] to (?:approve|adopt|accept|adjourn|allocate|appoint|authori[sz]e|buy|donate|elect|nominate|postpone|ratify|reimburse|reject|renew|rescind|spend)',
    'stellt den antrag(?=[,:])',
  ],
  /** Places a sentence before this meeting. */
  earlier: [
    '(?:last|previous) (?:week|month|year|time|meeting|spring|summer|autumn|fall|winter)|ago|yesterday|recently',
    'letzte[mnrs]?|gestern',
    'derni(?:er|ère)',
    'pasad[oa]|ayer',
  ],
  noMotion: [
    '(?:no|(?:nobody|no one) \\p{L}+ a) motion|^motion (?:to be|.{0,200} will be) (?:sent|made|put|brought|drafted|circulated)|^motion .{0,200} was (?:not|never) made(?=\\.?$)|^motion to \\S+ (?:can ?not|could not) be',
    'kein(?:en)? antrag',
  ],
  moves: ['move[ds]|mover|motions?|propose[dsr]|nominated', '', 'proposée?', 'propuest[oa]'],
  /** Before the mover's name, and behind it. */
  movedBy: [
    '(?:moved|made|proposed|motion(?:ed)?(?: to [^,.;]{1,60}?)?) by:?|(?:mover|moved|motioned|proposer|proposed):|on motion of',
    'gestellt von',
    'proposée? par',
    'propuest[oa] por|a propuesta de',
  ],
  moved: [
    'move[ds]|propose[ds]|motion(?:ed|s)|(?:made|makes|introduced) (?:a|the) motion',
    'stellt den antrag',
  ],
  secondedBy: [
    '(?:second(?:ed|er)?|2nd|supported)(?: by:?|:)',
    'unterstützt(?: von|:)',
    'appuyée?(?: par|:)',
    'secundad[oa](?: por|:)',
  ],
  /** All that a sentence has besides names, where it only tells who moved and seconded. */
  formula: [
    'a|the|it|this|that|was|and|by|on|duly|made|motion\\w*|move[drs]|propose[dsr]|second\\w*|2nd|supported|carried|passed|accepted|approved|status|unanimously|upon|without dissent|all (?:were )?in favou?r',
    'gestellt|unterstützt|von',
    'proposée|appuyée|par',
    'propuesta(?: de)?|secundada|por',
  ],
  /** What may be put to a vote without being a motion, or leave an office to another candidate. */
  rival: [
    '(?:propose[sd]|suggest(?:s|ed)) (?:by|that|to)|nominated|declined|withdrew|not accept',
    'schl[aä]gt .{0,80} vor',
    'propose (?:de|que)',
    'propone (?:de|que)',
  ],
  /** Introduces what has yet to be voted on. */
  draft: [
    'moved?|moves|seconded|propose[ds]|draft|suggested|recommended|to be voted',
    'entwurf',
    'projet',
    'propuesta',
  ],
  nextMotion: ['move[ds]|^(?:a |second |another )?motion(?: to| by|(?=:))', '^antrag'],
} as const;
