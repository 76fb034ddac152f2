// The words of tasks and decisions in running text. See words.ts.

export const TASK_WORDS = {
  /** Between who does it and what is done. Where it is firm, even a name on no list is that of an assignee. */
  firmDuty: ['(?:has |have )?(?:agree|offer|volunteer|undert)\\w* to|will|shall'],
  duty: ['(?:is|are) (?:going )?to|needs? to|ha(?:s|ve) to|to|should'],
  /** The same, in a report of what was said. */
  toldDuty: [
    '(?:is|are|was|were) (?:tasked with|(?:tasked|asked) to)|(?:said|told|noted|stated)[^.]{0,40} s?he (?:will|would)',
  ],
  ordered: ['asked|directed|instructed|advised|requested'],
  /** Without one of these, "to" may be a preposition: "Letter to members". */
  taskVerb: [
    'add|arrange|ask|book|bring|buy|call|check|circulate|confirm|contact|create|do|draft|e-?mail|find|finish|fix|follow|get|investigate|invite|look|make|order|organi[sz]e|pay|prepare|provide|put|reach|report|review|schedule|send|set|share|speak|submit|take|talk|update|write',
  ],
  /** Further verbs that begin a task behind a check box. */
  choreVerb: [
    'announce|apply|cancel|clarify|clean|collect|decide|define|delete|determine|distribute|ensure|examine|explore|figure|give|implement|improve|inform|install|notify|ping|print|publish|read|remind|remove|renew|repair|replace|reply|sell|sign|tell|try|upload|verify',
  ],
  /** Any other verb is known by the article behind it: "varnish the doors". */
  command: [
    '(?!(?:about|after|also|and|as|at|before|by|for|from|how|if|in|not|of|on|re|to|what|when|why|with) )[a-z-]+(?<!ed|ing|ly|[^s]s) (?:the|an?|our|all|it|them|up)(?= |$)',
    '',
    "\\p{L}+(?:er|ir|re) (?:l['’]|(?:les?|la|une?|des|à|aux?) )",
    '\\p{L}+[aei]r (?:el|l[ao]s?|una?|al?) ',
  ],
  /** Behind a name that is the object, as in "Petra anrufen" and "Petra eine Mail schicken". */
  afterObject: [
    '',
    '(?:eine?[mnr]?|d(?:ie|e[mnr]|as)|um|wegen|nach|über|zu[mr]?|für|bis|noch|nochmals?) |\\p{Ll}+e[lr]?n(?=$|[.,]| bis | wegen | \\()',
  ],
  /** A name behind one of these words is the object of the task, not its assignee: "ask Mia", "send it to Mia". */
  beforeObject: [
    '(?<!assign(?:ed)? )to|with|from|for|of|about|cc|ask|tell|remind|thank|invite|ping|~|^(?:call|contact|e-?mail|help)',
    'mit|von|für|bei|frage',
    'à|avec|pour|de|appeler|relancer|contacter',
    '(?<=r )a|con|para',
  ],
  /** The date, which begins at the line break, is what the task is about, or it is denied, or it may be a name. */
  noDeadline: [
    '\\bnot\\n|\\b(?:if|unless) (?:we|they|s?he|nobody|no one|nothing) [^,;.]*\\b(?:back|hear[ds]?|repl\\w+|objects?|answers?)\\n|\\bw(?:as|ere)(?: not|n.t) \\w+\\n|(?:ed|en|de|nt)\\nby (?:April|May|June|August)\\W*$|\\b(?:invoices?|bills?|payments?|fees?|subscriptions?|renewals?|rents?|amounts?|instal+ments?|falling|(?:that|which) (?:is|are|falls?))\\ndue (?!date)|\\b(?:check|count|list|review|read|pay) (?:the |all |any )*\\w+ (?:sent|submitted|paid|made|filed|issued)\\n',
    '\\bnicht\\n|(?:verlänger|verschieb|vertr[ei]t|gültig).*\\nbis|\\nbis.*(?:verlänger|verschieb)',
    '\\bpas\\n|(?:réserv|\\blou[eé]|ach[eè]t|prolong).*\\n(?:pour|jusqu)',
    '\\bno\\n|(?:reserv|\\bcompr[aeó]|alquil|prorrog).*\\n(?:para|hasta)',
  ],
  /** The date, which begins at the line break, is the earliest day: "do not pay before Friday". */
  notBefore: [
    '(?:(?:^|\\b(?:do|must|should|will|to) )(?:not|never)|\\bnot to|\\b(?:do|must|should|wo)n.t|\\bwait)\\b(?! forget)[^,;]*(?:\\n(?:before|until)|before\\n)',
    '\\b(?:nichts?|keine?n?)\\b(?! vergessen)[^,;]*(?:\\nvor|vor dem\\n)',
    '\\b(?:pas|rien|jamais|aucune?)\\b(?! oublier)[^,;]*\\n(?:avant|jusqu)',
    '\\b(?:no|nunca)\\b(?! olvid)[^,;]*\\n(?:antes|hasta)',
  ],
  /** Around the first date of a period. */
  since: ['from', 'vo[mn]|ab', 'd[eu]', 'desde|del?'],
  until: ['until', 'bis', "jusqu['’](?:à|au)", 'hasta'],
  /** What somebody will do without it being a task. */
  noDuty: [
    'be|me|us|him|her|them|everybody|have|not|never|join|attend|present|arrive|leave|miss|chair|speak|probably|maybe|also be|need|want|like|know|see|hopefully',
  ],
  /** In "Ann asks that …" somebody else is to act. */
  told: ['(?:also |then )?(?:\\w+(?:[^s]s|ed)|found|gave|said|told|made|sent|got|spoke|brought|met)'],
  /** In lower case, these are nobody's initials. */
  shortWord: ['we|he|she|it|me|us|go|do|all|ask|try|how|who|re|eg|ie|ps|nb|pr', 'er|es|wir', 'il|on', 'yo'],
  everybody: ['All|Every(?:one|body)|Members', 'Alle', 'Tous', 'Todos'],
  office: ['(?:Vice[- ])?(?:Chair\\w*|President)|Clerk|Secretary|Treasurer'],
  /** After a deadline, the sentence goes on. */
  goesOn: ['and|&|so|for|to|if|at the latest', 'und|damit', 'et|pour', 'y|para'],
  /** Begins a decision that has no label. */
  decided: [
    "(?:(?:it (?:was|is)|we(?:'ve| have)?|the (?:group|meeting|team|board|committee)(?: has)?|all) )?(?:agreed|decided|resolved),? (?:that|to|on|against|not?(?= \\S)|we|it|this|if)|agreed(?= (?!with |by |last |at |in )\\S+ \\S+ \\S)|consensus(?= (?:is|was|in) (?!not |needed|required|reached\\W*$))|consensus(?= (?:this|it|we) (?:is|will|should) | (?:of|among) [^:.]{3,40}: )|we agree (?:to(?! disagree|.*: *$)|that(?= we (?:will|should) ))|agree(?:ment:|d [–—-])|(?:consensus|agreement|decision)(?: is| was)?(?: made| reached| taken)? (?:that|to|not to)|consensus(?: reached)? (?:on|for|[–—-])|we will(?! see\\b| discuss\\b| come back\\b| return\\b| be\\b| have\\b| need\\b| probably\\b| maybe\\b)",
  ],
  noAgreement: [
    "(?:no|(?:not|\\p{L}+n['’]t) (?:have|reach)(?: an?)?) (?:consensus|agreement|decision)",
    'keine? (?:einigung|konsens|entscheidung)',
    "pas d(?:e consensus|e décision|['’]accord)",
    '(?:sin|no h(?:ay|ubo)) (?:acuerdo|consenso)',
  ],
  /** These begin like a decision, and only tell. */
  undecided: ['(?:agreed|decided) that .* would be|(?:not|yet to be) (?:agreed|decided)|^decision to be'],
} as const;
