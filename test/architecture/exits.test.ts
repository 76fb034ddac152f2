// Words leave the app only through the gate in shared/publish/gate, through Publish, or because the user asked for just them.

import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** The ways out. An import under another name still has the first. */
const WAYS = {
  file: /\b(?:saveFile|showFile|openMail|showSaveFilePicker)\b|\.download\s*=|\sdownload=/,
  clipboard: /copy-text\.ts'|\bclipboard\.write|\.setData\(|\bnavigator\.share\b/,
  paper: /data-printed|dataset\.printed|\bbeforeprint\b|\.print\(\)/,
  notification: /\bnew Notification\b|\.showNotification\(/,
  title: /\bdocument\.title\s*=[^=]|\busePageTitle\b/,
  outside: /\bopenExternal\b|\bwindow\.open\(|\bmailto(?:Link|Of)\b/,
  timer: /\bFollowedMeeting\b/,
  forged: /\basPublic\b|\bas Public\b/,
  name: /\bpublicName\b/,
  worded: /\bmapPublic\b/,
} as const;

type Way = keyof typeof WAYS;

/** By reason, the files of the page that may take a way. */
const EXITS: Readonly<Record<string, Partial<Record<Way, readonly string[]>>>> = {
  'the mechanisms themselves': {
    file: ['platform/browser-files.ts', 'platform/browser.ts', 'platform/desktop.ts', 'platform/host.ts'],
    clipboard: ['platform/copy-text.ts', 'ui/hold-typing.ts'],
    paper: ['stores/printing.ts', 'ui/print.css'],
    title: ['app/routes/use-page-title.ts'],
    outside: ['platform/browser.ts', 'platform/desktop.ts', 'platform/host.ts'],
    timer: ['features/timer/use-followed.ts', 'session/meeting/run/follow-meeting.ts'],
  },
  'takes its words from the gate': {
    file: [
      'features/actions/lists/my-tasks.tsx',
      'features/actions/lists/remind-dialog.tsx',
      'features/attachments/use-save-all.ts',
      'session/library/exports/use-table-export.tsx',
    ],
    clipboard: ['features/actions/lists/remind-dialog.tsx', 'session/library/exports/use-table-export.tsx'],
    outside: ['features/actions/lists/remind-dialog.tsx'],
    paper: [
      'features/actions/lists/task-list.tsx',
      'features/actions/printed-heading.tsx',
      'features/publish/print-sheet.ts',
      'features/series/series-head.tsx',
    ],
    notification: ['platform/system-notice.ts'],
    title: ['features/timer/timer-view.tsx'],
    timer: [
      'features/timer/followed-run.tsx',
      'features/timer/mini-timer.tsx',
      'features/timer/timer-view.tsx',
    ],
  },
  'words or lays out a public value, and takes no other words of the meeting': {
    worded: [
      'app/meeting/use-follow-up.ts',
      'features/actions/table/export-menu.tsx',
      'features/run/times/times-rows.ts',
      'features/timer/use-notices.ts',
      'session/desktop/report-page.ts',
    ],
  },
  'Publish, whose writers take a redacted copy': {
    file: ['features/publish/save-as.ts', 'features/publish/send-dialog.tsx', 'features/publish/use-save.ts'],
    clipboard: ['features/publish/copy-button.tsx', 'features/publish/send-dialog.tsx'],
    outside: ['features/publish/send-dialog.tsx'],
  },
  'the user asks for the whole meeting, or for one file, line or link': {
    file: ['app/saving/export-copy.ts', 'features/attachments/use-file-acts.ts'],
    clipboard: [
      'editor/links/link-card.tsx',
      'editor/table/across-cells.ts',
      'features/history/changes-view.tsx',
      'features/plan/days/moving/use-drag-items.ts',
      'features/plan/facts/join-panel.tsx',
      'features/plan/proposals/use-card-drag.ts',
      'features/run/rail/use-rail-moves.ts',
      'session/meeting/use-copy-link.ts',
    ],
    outside: [
      'features/plan/facts/facts.tsx',
      'features/plan/facts/join-panel.tsx',
      'features/plan/use-ticket-entries.tsx',
      'session/meeting/text/use-text-services.ts',
    ],
  },
  'the user asks for a backup of everything': { file: ['session/library/backups.ts'] },
  'no text of a meeting: invites, codes, a schema and diagnostics': {
    file: ['features/devices/recovery-dialog.tsx', 'features/publish/complete-file-options.tsx'],
    clipboard: [
      'app/errors/failure.tsx',
      'features/devices/code-field.tsx',
      'features/share/invite/invite-part.tsx',
      'features/share/invite/link-gaps.tsx',
      'features/share/status/connection-details.tsx',
    ],
  },
  'the name of a meeting or series, or a heading of the interface': {
    title: ['app/meeting/meeting-frame.tsx', 'app/routes/places.tsx'],
    name: [
      'features/actions/lists/task-list.tsx',
      'features/actions/printed-heading.tsx',
      'features/series/meeting-notes.tsx',
      'features/series/section.tsx',
      'features/series/series-head.tsx',
      'features/timer/followed-run.tsx',
    ],
  },
};

function waysIn(source: string): readonly string[] {
  return Object.entries(WAYS).flatMap(([way, pattern]) => (pattern.test(source) ? way : []));
}

function filesOf(pattern: string): readonly (readonly [file: string, source: string])[] {
  return globSync(pattern, { cwd: ROOT }).map((file) => [
    file.replaceAll(sep, '/'),
    readFileSync(join(ROOT, file), 'utf8'),
  ]);
}

test('only the listed files use an API that sends content out of the page', () => {
  const found = filesOf('renderer/**/*.{ts,tsx,css}').flatMap(([file, source]) =>
    waysIn(source).map((way) => `${file.replace('renderer/', '')}: ${way}`),
  );
  const allowed = Object.values(EXITS).flatMap((ways) =>
    Object.entries(ways).flatMap(([way, files]) => files.map((file) => `${file}: ${way}`)),
  );
  expect(found.toSorted()).toEqual(allowed.toSorted());
});

test('only shared/publish/gate declares a value public', () => {
  const forging = filesOf('{shared,electron}/**/*.ts').filter(
    ([, source]) => WAYS.forged.test(source) || WAYS.worded.test(source),
  );
  expect(forging.map(([file]) => file.replace(/[^/]+$/, ''))).toEqual(
    forging.map(() => 'shared/publish/gate/'),
  );
  expect(forging).not.toEqual([]);
});

test('the page assembles no redaction of its own', () => {
  const steps = /\b(?:without(?:Confidential|Access|Codes|Invites|Quotes)|recordWithoutQuotes)\b(?!')/;
  expect(
    filesOf('renderer/**/*.{ts,tsx}').flatMap(([file, source]) => (steps.test(source) ? file : [])),
  ).toEqual([]);
});

test('the timer’s windows read their meeting in one place', () => {
  const readers = filesOf('renderer/features/timer/*.tsx').filter(([, source]) =>
    /\bfollowed\.meeting\b|\bmeeting\b[^\n]*\} = (?:props\.)?followed|\{[^\n]*\bmeeting\b[^\n]*\}: FollowedMeeting/.test(
      source,
    ),
  );
  expect(readers.map(([file]) => file)).toEqual(['renderer/features/timer/followed-run.tsx']);
});

test.each([
  ["await host.saveFile({ name, type: 'text/csv', bytes })", ['file']],
  ["import { copyText as copy } from '../platform/copy-text.ts';", ['clipboard']],
  ['<main data-printed>', ['paper']],
  ['new Notification(item.title)', ['notification']],
  ['document.title = item.title', ['title']],
  ['showNotice(notice as Public<SystemNotice>)', ['forged']],
  ['mapPublic(count, () => item.title)', ['worded']],
  ['const [rows, printed] = usePrinted(all, redactLines)', []],
])('in the code %s, the scan finds the exits %j', (source, ways) => {
  expect(waysIn(source)).toEqual(ways);
});
