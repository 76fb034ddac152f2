// The CSV headings of the first release. Scripts read them, so they never change and are never translated.

export const FIRST_HEADINGS = {
  actions: 'No.,Action,Assigned to,With,Due,State,Deferred to,Item,Day,Meeting,Series,Progress',
  decisions: 'No.,Decision,Date,Item,Meeting,In the room,Replaces,Replaced by',
  times: 'Date,Block,Item,Planned start,Started,Planned min,Actual min,Over min',
} as const;
