// Screens show times and a meeting's dates through shared/domain/calendar/time-format.ts, which names a foreign zone.

import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../../renderer', import.meta.url));

/** The ways around the formatter. An import under another name still has the first. */
const WAYS = {
  clock: /\bformat(?:Clock|ClockAs|ClockRange|Slot)\b/,
  date: /\bformat(?:Date|DateAs|DateRange|NearDate|DayOfMonth)\b/,
  platform:
    /\bDateTimeFormat\b|\.toLocale(?:Date|Time)?String\(|\.to(?:Date|Time|UTC)String\(|\.get(?:UTC)?(?:Hours|Minutes)\(/,
} as const;

type Way = keyof typeof WAYS;

/** By reason, the files that may take a way. */
const EXCEPTIONS: Readonly<Record<string, Partial<Record<Way, readonly string[]>>>> = {
  'dates without a zone: due, approved, attached, fetched, announced, or the reader’s today': {
    date: [
      'app/notices/approved-strip.tsx',
      'editor/copy/labels.ts',
      'editor/nodes/action-words.ts',
      'editor/suggest/chip.ts',
      'editor/typed/line-choices.ts',
      'features/actions/details/due-cell.tsx',
      'features/actions/follow-up/history.tsx',
      'features/actions/details/tickets.tsx',
      'features/actions/model/arrange-actions.ts',
      'features/attachments/file-words.ts',
      'features/library/library-view.tsx',
      'features/plan/facts/next-panel-form.tsx',
      'features/publish/approval/approval-state.tsx',
      'features/search/search-words.ts',
      'session/series/neighbours.ts',
      'ui/controls/next-meeting-button.tsx',
      'ui/text/rich-text-view.tsx',
      'ui/text/tickets.tsx',
    ],
  },
  'text that is stored, exported or parsed': {
    platform: ['storage/search/cited.ts'],
    date: [
      'features/actions/decisions/decisions-pane.tsx',
      'features/library/create-sample.ts',
      'features/library/use-library-acts.ts',
      'features/plan/logic/away.ts',
      'session/series/plan-next.ts',
    ],
  },
  'what a file says, while it is imported': {
    clock: [
      'features/import/archive/series-card.tsx',
      'features/import/correction-words.ts',
      'features/import/findings-list.tsx',
      'features/import/record-outline.tsx',
    ],
    date: [
      'features/import/archive/archive-row.tsx',
      'features/import/archive/series-card.tsx',
      'features/import/finding-text.ts',
      'features/import/record-outline.tsx',
    ],
  },
  'the message or the panel names the zone': {
    clock: [
      'features/plan/logic/clock-notes.ts',
      'features/plan/logic/warning-words.ts',
      'session/meeting/wording.ts',
    ],
    date: ['features/series/series-outline.ts', 'session/meeting/wording.ts'],
  },
  'spells the dates that the formatter passes to it': { date: ['features/plan/facts/dates-fact.tsx'] },
  'the reader’s own time, to the second': { platform: ['session/library/backups.ts'] },
  'no time of day: a duration, the computer’s zone, and a key': {
    platform: ['app/errors/damage-advice.ts', 'storage/log/compaction.ts'],
  },
};

function waysIn(source: string): readonly string[] {
  return Object.entries(WAYS).flatMap(([way, pattern]) => (pattern.test(source) ? way : []));
}

test('only the listed files format a time or a date without the formatter', () => {
  const found = globSync('**/*.{ts,tsx}', { cwd: ROOT }).flatMap((file) =>
    waysIn(readFileSync(join(ROOT, file), 'utf8')).map((way) => `${file.replaceAll(sep, '/')}: ${way}`),
  );
  const allowed = Object.values(EXCEPTIONS).flatMap((ways) =>
    Object.entries(ways).flatMap(([way, files]) => files.map((file) => `${file}: ${way}`)),
  );
  expect(found.toSorted()).toEqual(allowed.toSorted());
});

test.each([
  ["import { formatClock as clock } from './display.ts';", ['clock']],
  ["formatDate(day.date, 'short')", ['date']],
  ['new Date(at).toLocaleTimeString()', ['platform']],
  ['new Intl.DateTimeFormat().format(at)', ['platform']],
  ['new Date(at).getHours()', ['platform']],
  ["times.time(at) + plannedDay(times, day).date('short')", []],
])('in the code %s, the scan finds the formatting %j', (source, ways) => {
  expect(waysIn(source)).toEqual(ways);
});
