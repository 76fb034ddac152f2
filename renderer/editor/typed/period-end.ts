// Deadlines at the end of a period: "EOW", "end of next month", "Ende März", "fin de mes".

import { Temporal } from 'temporal-polyfill';
import type { CalendarDate } from '../../../shared/domain/time.ts';

type PlainDate = Temporal.PlainDate;

const END_OF: readonly (readonly [language: string, pattern: RegExp])[] = [
  ['en', /^eo([dwmqy])$/],
  ['en', /^end of (?:the |this )?(.+)$/],
  ['de', /^ende (?:der |des |diese[rs] )?(.+)$/],
  ['de', /^(monat|quartal|jahr)e?sende$/],
  ['fr', /^fin (?:de la |de l['’]|de |du |d['’])?(.+)$/],
  ['es', /^(?:fin|(?:a )?finales) del? (?:la )?(.+)$/],
];

/** The working week ends on Friday; on a weekend that is the coming one. */
const friday = (date: PlainDate): PlainDate => date.add({ days: (12 - date.dayOfWeek) % 7 });
const monthEnd = (date: PlainDate): PlainDate => date.with({ day: date.daysInMonth });

const PERIODS: readonly (readonly [RegExp, (today: PlainDate) => PlainDate])[] = [
  [/^(?:d|day|tages|journée|día)$/, (today) => today],
  [/^(?:w|week|woche|semaine|semana)$/, friday],
  [
    /^(?:next week|nächste[rn]? woche|semaine prochaine|próxima semana|semana que viene)$/,
    (today) => today.add({ days: 12 - today.dayOfWeek }),
  ],
  [/^(?:m|month|monats?|mois|mes)$/, monthEnd],
  [
    /^(?:next month|nächsten monats?|mois prochain|próximo mes|mes que viene)$/,
    (today) => monthEnd(today.add({ months: 1 })),
  ],
  [
    /^(?:q|quarter|quartals?|trimestre)$/,
    (today) => monthEnd(today.with({ month: Math.ceil(today.month / 3) * 3 })),
  ],
  [/^(?:y|year|jahr(?:es)?|année|año)$/, (today) => today.with({ month: 12, day: 31 })],
];

/** `readMonth` gives a date in the month of that name. */
export function readPeriodEnd(
  text: string,
  today: CalendarDate,
  readMonth: (name: string, language: string) => CalendarDate | null,
): CalendarDate | null {
  for (const [language, pattern] of END_OF) {
    const period = pattern.exec(text.toLowerCase())?.[1];
    if (period === undefined) continue;
    const known = PERIODS.find(([name]) => name.test(period));
    if (known) return known[1](Temporal.PlainDate.from(today)).toString() as CalendarDate;
    const month = readMonth(period, language);
    if (month) return monthEnd(Temporal.PlainDate.from(month)).toString() as CalendarDate;
  }
  return null;
}
