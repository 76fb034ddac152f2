// Every phrase that an export adds to what people typed, under the entry or measurement that it needs.

const list = (names: string): readonly string[] => names.split(/\s+/).map((name) => name.replace('_', ' '));
const votes = (names: string): readonly string[] => list(names).map((name) => `vote.${name}`);

export const SOURCES = {
  /** Headings, column heads and connecting words state nothing about the meeting. */
  nothing:
    list(`minutes agenda pack attendance page pageOf contents logo and day time number item presenter length
    title topic reason by date kind outcome action actions actionsOf assignees dueDate status decision decisions question
    approval approvedOn signature listedAfter listAfter onPage vote.labelled`),
  /** These describe the export, or say that something was not entered. */
  copy: list(`draft fileDraft untitledMeeting untitledItem untitledProposal somebody noZone openEnd none leftOut someDays
    omitPreparation omitPassage omitPassages omitAttachments omitProposals omitComments
    omitReviewed deletedTask unlistedTasks rewordedOn disputedDetails`),
  version:
    list(`version amended workingCopy uncheckedVersion fileUnchecked fileWorkingCopy fileAmended versionMarked
    versionWithheld versionErased basedOn fileBasedOn`),
  approval:
    list(`approvedVersion approvedWorkingCopy amendedSinceApproval fileApproved approvedInMeeting approvedOnDate
    recordedBy hasAmendments minutesApproved amendments asApproved asAmended otherAmendments basedOnApproved`),
  zone: list('timesIn inCity dayAfter dayBefore'),
  logistics: list('online toJoin details slides'),
  nextMeetingOrRule: list('next virtual in_person hybrid'),
  confidentialMark: list('confidential confidentialItem'),
  peopleList: list('attendees invited guests forItem'),
  apology: list('apologies'),
  /** Somebody who was not absent was given the role. Run shows the only moderator as the chair. */
  chair: list('chair'),
  moderator: list('moderator moderators'),
  noteTaker: list('noteTaker'),
  rollCall: list('noRollCall notRecorded'),
  tick: list('present'),
  rollCallOrListedAbsent: list('absent'),
  arrivalOrDeparture: list('offAndOn partly from until only not'),
  unselectedReader: list('leftRoom'),
  headcountSwitch: list('inRoom without others'),
  startTime: list('planned'),
  timer: list(
    'closed closed12 times started plannedMin actualMin over notRun notOver underOne otherTime total',
  ),
  timerEndedBeforeItem: list('notReached'),
  skip: list('notDiscussed'),
  itemKind: list('break close'),
  cancellation: list('cancelled cancelledItems cancelledEvent'),
  preparation: list('preparation'),
  file: list('file files image attachments'),
  replacedDecision: list('replaces earlierDecision'),
  sharing: list('openInQuorum'),
  overdueActionItem: list('reminder reminderSubject'),
  actionItem: list('open earlierActions'),
  actionDetails: list(
    'due overdue with carriedFrom doneSince cancelledSince doneOn cancelledOn stillOpen finishedSince in-progress done deferred deferredTo',
  ),
  remark: list('questions topics'),
  proposal: list('proposals requestedBy presentedBy partOf scheduled merged mergedInto declined comments'),
  motion: votes('motion'),
  amendment: votes('amendment toRead noMotion asAmended'),
  movers: votes('movedBy secondedBy'),
  outcome: votes('carried lost withdrawn postponed votedOn reason'),
  count:
    votes(`unanimously unanimous for oneFor against oneAgainst abstentions oneAbstention tie tied castingFor
    castingAgainst castingOpen noneRecorded ruling excess`),
  ballots: votes('yes no abstain recused twice'),
  votingRules: votes(
    'needed needs majority two-thirds three-quarters all cast present members notKnown unchecked notChecked',
  ),
  quorumRuleAndNumberPresent: [
    'quorum',
    ...votes(`no-quorum quorumNeeded withoutRecused otherAttendance quorumMet met notMet
    quorumCount presentCount atLeast byProxy`),
  ],
} as const;

export type Source = keyof typeof SOURCES;

/** CSV and the data Markdown have English words of their own. These are derived; the others name a stored field. */
export const KEYWORDS: readonly (readonly [RegExp, Source])[] = [
  [/^- Planned:/m, 'startTime'],
  [/^- (?:Actual|Held|Day \d+ held):|^## Planned against actual/m, 'timer'],
  [/^- Chair:/m, 'chair'],
  [/^- Minutes by:/m, 'noteTaker'],
  [/^- Quorum:/m, 'quorumRuleAndNumberPresent'],
  [/,present,/, 'rollCall'],
  [/,partly present,/, 'arrivalOrDeparture'],
  [/present: no|,absent,/, 'rollCallOrListedAbsent'],
  [/,apologies,/, 'apology'],
];
