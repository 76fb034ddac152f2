import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { isImportSource } from '../../shared/domain/files/import-source.ts';
import { readBundle } from '../../shared/import/bundle.ts';
import { writeBundle } from '../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import { pdfFile } from '../shared/import/office-files.ts';
import { sampleRecord } from '../shared/publish/sample-record.ts';
import { pagesOf } from './pdf-reading.ts';
import { type Ran, runQuorum } from './run-quorum.ts';

let folder: string;
let input: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-cli-'));
  input = file('meeting.json', writeMeetingJson(sampleRecord()));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

function file(name: string, content: string | Uint8Array): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

const out = (name: string): string => join(folder, name);
const listed = (): readonly string[] => readdirSync(folder).sort();

/** Refused with one line that says why, and nothing written. */
function expectRefused(run: Ran, reason: RegExp, files: readonly string[]): void {
  expect(run.stderr).toMatch(reason);
  expect(run.stderr.match(/\n/gu)).toHaveLength(1);
  expect(run.stderr).toMatch(/^quorum: /u);
  expect(run.stderr).not.toMatch(/\bat .*:\d+:\d+|Error:/u);
  expect(run.stdout).toBe('');
  expect(run.code).toBe(2);
  expect(listed()).toEqual(files);
}

describe('convert', () => {
  test('json to json is the same meeting, byte for byte, on standard output and in a file', () => {
    const toOutput = runQuorum(['convert', input, '-', '--to', 'json']);
    expect(toOutput).toMatchObject({ code: 0, stdout: readFileSync(input, 'utf8') });
    expect(toOutput.stderr).toMatch(
      /^Platform leads, spring review: 2 days, 8 items, 6 action items, 3 decisions, /u,
    );
    const toFile = runQuorum(['convert', input, out('copy.json')]);
    expect(toFile).toMatchObject({ code: 0, stdout: '' });
    expect(readFileSync(out('copy.json'), 'utf8')).toBe(readFileSync(input, 'utf8'));
  });

  test('a scan converts only to a .quorum file, which keeps it attached', () => {
    const scan = pdfFile(['0 0 612 792 re f']);
    const path = file('scan.pdf', scan);
    expectRefused(runQuorum(['convert', path, out('a.md')]), /is a scan/u, ['meeting.json', 'scan.pdf']);
    expect(runQuorum(['convert', path, out('a.quorum')]).code).toBe(0);
    const bundle = readBundle(readFileSync(out('a.quorum')));
    expect(bundle.ok && bundle.value.record.attachments.map(isImportSource)).toEqual([true]);
    const [kept = new Uint8Array()] = bundle.ok ? bundle.value.attachments.values() : [];
    expect(Buffer.from(kept).toString('latin1')).toContain('0 0 612 792 re f');
  });

  test('writes each format, and leaves nothing beside it', () => {
    for (const name of ['a.md', 'a.html', 'a.quorum', 'a.markdown']) {
      expect(runQuorum(['convert', input, out(name)])).toMatchObject({ code: 0, stdout: '' });
    }
    expect(readFileSync(out('a.md'), 'utf8')).toMatch(/^<!-- quorum\.meeting 5 -->/u);
    expect(readFileSync(out('a.html'), 'utf8')).toMatch(/^<!doctype html>[\s\S]*Search index trial/u);
    expect(listed()).toEqual(['a.html', 'a.markdown', 'a.md', 'a.quorum', 'meeting.json']);
  });

  test('a .quorum bundle converts to the JSON of its meeting', () => {
    const bundle = file('a.quorum', writeBundle(sampleRecord(), new Map()));
    expect(runQuorum(['convert', bundle, '-', '--to', 'json'])).toMatchObject({
      code: 0,
      stdout: readFileSync(input, 'utf8'),
    });
  });

  test('writes a PDF without a browser', () => {
    expect(runQuorum(['convert', input, out('a.pdf'), '--paper', 'letter'], { PATH: '' })).toMatchObject({
      code: 0,
      stdout: '',
    });
    expect(pagesOf(out('a.pdf'))[0]).toContain('Platform leads, spring review');
  });

  test('flags choose agenda, days, zone, status and what is left out', () => {
    const html = runQuorum([
      'convert',
      input,
      '-',
      '--to',
      'html',
      '--days',
      '2',
      '--status',
      'Minutes v2',
      '--zone',
      'Asia/Tokyo',
      '--no-preparation',
    ]).stdout;
    expect(html).toContain('Minutes v2');
    expect(html).toContain('Tokyo');
    expect(html).not.toContain('Slides are attached');
    expect(html).not.toContain('Welcome');
    const agenda = runQuorum(['convert', input, '-', '--to', 'md', '--agenda', '--no-dial-in']).stdout;
    expect(agenda).toContain('*Agenda, ');
    expect(agenda).not.toContain('##### Minutes');
    expect(agenda).not.toContain('PIN 815');
  });

  test('the same page gives the same file', () => {
    const page = file(
      'page.md',
      '# Leads\n\n## Agenda\n\n### Day 1: 2026-03-10\n\nTime\tTopic\tCoordinator\tNotes\n09:00\tWelcome\tAda Ames\t<p>Hello</p>\n09:30\tBudget\tBo Berg\t<p>Costs</p>\n10:00\tClose\t\t\n',
    );
    const environment = { SOURCE_DATE_EPOCH: '1773100000' };
    const [one, two] = [1, 2].map(() =>
      runQuorum(['convert', page, '-', '--to', 'json', '--zone', 'Europe/Oslo'], environment),
    );
    expect(one).toMatchObject({ code: 0 });
    expect(one?.stdout).toContain('"Budget"');
    expect(one?.stdout).toBe(two?.stdout);
  });

  test.skipIf(process.platform === 'win32')(
    'an existing output is replaced whole, through a link too',
    () => {
      const real = file('real.json', 'old');
      symlinkSync(real, out('link.json'));
      expect(runQuorum(['convert', input, out('link.json')]).code).toBe(0);
      expect(readFileSync(real, 'utf8')).toBe(readFileSync(input, 'utf8'));
    },
  );

  test.skipIf(process.platform === 'win32')('a replaced file keeps its permissions', () => {
    const secret = file('secret.json', 'old');
    chmodSync(secret, 0o600);
    expect(runQuorum(['convert', input, secret]).code).toBe(0);
    expect(statSync(secret).mode & 0o777).toBe(0o600);
  });

  test('an out-of-range SOURCE_DATE_EPOCH is ignored', () => {
    const environment = { SOURCE_DATE_EPOCH: '1e20' };
    expect(runQuorum(['convert', input, out('x.html')], environment).code).toBe(0);
  });

  test('control characters in a title do not reach the terminal', () => {
    const record = sampleRecord();
    const title = `\u001b[31mred\u202e ${'long '.repeat(100)}`;
    const hostile = file('h.json', writeMeetingJson({ ...record, meta: { ...record.meta, title } }));
    const { stderr, code } = runQuorum(['convert', hostile, out('h.md')]);
    expect(code).toBe(0);
    expect(stderr).toMatch(/^\[31mred long long (?:(?!\p{Cc}|\u202e).){0,80}…: 2 days/u);
  });

  test('--help prints the usage, and --version the version', () => {
    expect(runQuorum(['--help']).stdout).toContain('convert IN OUT');
    expect(runQuorum(['--version']).stdout).toMatch(/^\d+\.\d+\.\d+\n$/u);
  });
});

describe('bad input', () => {
  const cases: readonly (readonly [string, () => readonly string[], RegExp])[] = [
    ['a missing file', () => ['convert', out('none.md'), out('x.json')], /none\.md: there is no such file/u],
    ['an empty file', () => ['convert', file('e.md', ''), out('x.json')], /e\.md: .*empty/iu],
    [
      'a binary file',
      () => ['convert', file('b.md', new Uint8Array([0, 1, 2, 255, 254, 0, 7])), out('x.json')],
      /b\.md: /u,
    ],
    [
      'a page without a meeting',
      () => ['convert', file('n.html', '<p></p>'), out('x.json')],
      /n\.html: .*no text/u,
    ],
    ['broken json', () => ['convert', file('j.json', '{"format": '), out('x.md')], /j\.json: /u],
    ['json of something else', () => ['convert', file('o.json', '{"a": 1}'), out('x.md')], /o\.json: /u],
    [
      'json of a newer version',
      () => ['convert', file('v.json', '{"format":"quorum.meeting","version":99}'), out('x.md')],
      /v\.json: .*newer/u,
    ],
    ['a bundle that is no zip', () => ['convert', file('z.quorum', 'no zip'), out('x.md')], /z\.quorum: /u],
    [
      'an unknown ending',
      () => ['convert', file('d.xyz', 'x'), out('x.json')],
      /d\.xyz: cannot read this kind/u,
    ],
    ['a missing file without an ending', () => ['convert', out('notes'), out('x.json')], /notes: /u],
    ['a damaged PDF', () => ['convert', file('d.pdf', 'x'), out('x.json')], /This PDF is damaged/u],
    ['an unknown output', () => ['convert', input, out('x.odt')], /x\.odt: cannot write this kind/u],
    ['a pack as Word', () => ['convert', input, out('x.docx'), '--pack'], /cannot be written as docx/u],
    ['an unknown person', () => ['convert', input, out('x.md'), '--person', 'Zed'], /nobody in the meeting/u],
    [
      'a directory',
      () => ['convert', folder.concat('/dir.md'), out('x.json')],
      /dir\.md: this is a directory/u,
    ],
    [
      'an output directory',
      () => ['convert', input, folder.concat('/dir.md')],
      /dir\.md: this is a directory/u,
    ],
    ['a missing output folder', () => ['convert', input, out('no/x.json')], /folder .* does not exist/u],
    ['the input as output', () => ['convert', input, input], /same file/u],
    [
      'the input as output by another name',
      () => ['convert', input, `${folder}/./meeting.json`],
      /same file/u,
    ],
    ['no format for standard output', () => ['convert', input, '-'], /--to/u],
    ['an unknown format', () => ['convert', input, '-', '--to', 'odt'], /'odt' is not known/u],
    [
      'an unknown zone',
      () => ['convert', input, '-', '--to', 'json', '--zone', 'Mars/Olympus'],
      /no time zone/u,
    ],
    ['an unknown paper', () => ['convert', input, out('x.html'), '--paper', 'A0'], /A4 or Letter/u],
    ['a day that is not there', () => ['convert', input, out('x.html'), '--days', '7'], /no day 7/u],
    ['an unknown flag', () => ['convert', input, out('x.html'), '--colour'], /--colour/u],
    ['an unknown command', () => ['print', input], /no command 'print'/u],
    ['no command', () => [], /Nothing to do/u],
    ['one file only', () => ['convert', input], /two files/u],
  ];

  test.each(cases)('%s is one clear line and exit code 2', (_name, args, reason) => {
    mkdirSync(out('dir.md'));
    const given = args();
    const files = listed();
    expectRefused(runQuorum(given), reason, files);
  });

  test.runIf(existsSync('/dev/full'))(
    'a failed write to standard output is reported, with exit code 2',
    () => {
      const full = openSync('/dev/full', 'w');
      const run = runQuorum(['convert', input, '-', '--to', 'json'], {}, full);
      closeSync(full);
      expect(run.stderr).toMatch(/^quorum: standard output could not be written: .*ENOSPC.*\n$/u);
      expect(run.code).toBe(2);
    },
  );

  test.skipIf(process.platform === 'win32')('a pipe is neither waited for nor replaced', () => {
    const pipe = out('pipe.json');
    execFileSync('mkfifo', [pipe]);
    expectRefused(runQuorum(['convert', pipe, out('x.json')]), /a pipe or a device/u, listed());
    expectRefused(runQuorum(['convert', input, pipe]), /a pipe or a device/u, listed());
    expect(statSync(pipe).isFIFO()).toBe(true);
  });

  test.skipIf(process.platform === 'win32')(
    'an unreadable input and an unwritable folder are refused',
    () => {
      // Root may read and write anything; a path through a file is refused to everybody.
      expectRefused(runQuorum(['convert', join(input, 'x.md'), out('x.json')]), /not a folder/u, [
        'meeting.json',
      ]);
      if (process.getuid?.() === 0) return;
      const secret = file('secret.md', 'x');
      chmodSync(secret, 0o000);
      expectRefused(runQuorum(['convert', secret, out('x.json')]), /no permission to read/u, [
        'meeting.json',
        'secret.md',
      ]);
    },
  );

  test('a failed export is one line too, and keeps the file that was there', () => {
    file('x.pdf', 'old');
    const run = runQuorum(['convert', input, out('x.pdf'), '--logo', input]);
    expectRefused(run, /must be a PNG/u, ['meeting.json', 'x.pdf']);
    expect(readFileSync(out('x.pdf'), 'utf8')).toBe('old');
    expect(existsSync(input)).toBe(true);
  });
});
