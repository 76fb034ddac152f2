import { DEFAULT_LOCALE } from '../calendar/zones.ts';

/** The phrases that attendance is described with. Exports pass their own, in the meeting's language. */
export interface AttendancePhrases {
  readonly locale: string;
  readonly offAndOn: string;
  readonly partly: string;
  readonly and: string;
  from(time: string): string;
  until(time: string): string;
  only(days: string): string;
  not(day: string): string;
  without(names: string): string;
  inRoom(count: number): string;
  others(count: number): string;
}

/** For lists of people, which also say who was there throughout or not at all. */
export interface SummaryPhrases extends AttendancePhrases {
  readonly present: string;
  readonly absent: string;
}

/** An attendance note that is stored in English and translated when shown. */
export const OFF_AND_ON = 'off and on';

export const ENGLISH_PHRASES: SummaryPhrases = {
  present: 'present',
  absent: 'not present',
  locale: DEFAULT_LOCALE,
  offAndOn: OFF_AND_ON,
  partly: 'for a part',
  and: 'and',
  from: (time) => `from ${time}`,
  until: (time) => `until ${time}`,
  only: (days) => `only ${days}`,
  not: (day) => `not ${day}`,
  without: (names) => `without ${names}`,
  inRoom: (count) => `${count} in the room`,
  others: (count) => `${count} others`,
};
