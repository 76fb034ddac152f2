import { hash } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import type * as Y from 'yjs';
import { type SaveFile, saveFile } from '../../../../electron/services/save-file.ts';
import { prepareOccurrence } from '../../../../renderer/session/series/occurrences.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { fail } from '../../../../shared/base/result.ts';
import { addAttachment } from '../../../../shared/doc/commands/attachments.ts';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { setLayout } from '../../../../shared/doc/series/layout.ts';
import type { DayId } from '../../../../shared/domain/ids.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { weeklyOn } from '../../../../shared/domain/series/recurrence.ts';
import type { ErrorCode } from '../../../../shared/ipc/errors.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { present } from '../../../shared/doc/peers.ts';
import { importDocument, summaryOf } from '../../../shared/import/documents.ts';
import { action, ids, para } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, retype, rewrite, weekly } from '../series/desk.ts';
import { newId, testPage } from '../test-session.ts';
import { ACTIONS, startFolder } from './test-folder.ts';

const FILE = '2026-10-27-weekly.md';
const RENAMED = '2026-10-27-board.md';
const PNG = readFileSync(join(import.meta.dirname, '../../../../docs/pictures/share.png'));
const held = (title = 'Weekly') =>
  weekly('2026-10-27', { title }, [
    para('The merger is on.'),
    action('pay', 'Pay the lawyer', { assignees: ids('marco') }),
  ]);
const mark = (doc: Y.Doc) => editItem(doc, NEWS, { confidential: true });
const append = (block: RichBlock) => (doc: Y.Doc) => rewrite(doc, NEWS, (blocks) => [...blocks, block]);
const retitle = (title: string) => (doc: Y.Doc) => {
  editMeta(doc, { title });
  return true;
};

beforeEach(() => void testPage());

async function start(root?: string) {
  const folder = await startFolder(root);
  const id = await folder.add('first', held());
  await folder.update();
  const change = async (act: (doc: Y.Doc) => boolean) => {
    await folder.edit(id, act);
    return folder.update();
  };
  const showPicture = (doc: Y.Doc) => {
    const file = present(addAttachment(doc, newId, { name: 'a.png', sha256: hash('sha256', PNG) }));
    return append({ type: 'image', attrs: { file, alt: 'Chart', width: null } })(doc);
  };
  return {
    ...folder,
    id,
    change,
    showPicture,
    fetchPicture: () => folder.library.shelf(id).put(new Uint8Array(PNG), 'image/png'),
  };
}

test('an unchanged meeting is not rendered again, keeps its bytes on any day, and is not changed by writing', async () => {
  const f = await start();
  expect(f.names()).toEqual([FILE, ACTIONS]);
  expect(f.read(FILE)).toMatch(
    /^---\ntitle: "Weekly"\ndate: 2026-10-27\nlanguage: en\n---\n\n# Weekly\n.*The merger is on/s,
  );
  expect(f.read(ACTIONS)).toBe(
    '# Open action items\n\n## 2026-10-27 Weekly\n\n- [ ] **Marco:** Pay the lawyer\n',
  );
  const end = await f.library.logEnd(f.id);
  expect(await f.update()).toEqual({ rendered: [], saved: [] });
  f.world.today = '2031-01-01';
  expect(await f.update()).toEqual({ rendered: [ACTIONS], saved: [] });
  expect(await f.update(true)).toEqual({ rendered: [FILE, ACTIONS], saved: [] });
  expect(await f.library.logEnd(f.id)).toBe(end);
});

test('a file is imported alike with `language` and with the `lang` that 0.5.0 wrote', async () => {
  const text = (await start()).read(FILE);
  const now = await importDocument(FILE, text);
  const old = await importDocument(FILE, text.replace('language:', 'lang:'));
  expect(summaryOf(now)).toEqual(summaryOf(old));
  expect(JSON.stringify(old.record.days)).toContain('The merger is on');
});

test('a picture is added when it arrives, and goes with its confidential item', async () => {
  const f = await start();
  await f.change(f.showPicture);
  await f.fetchPicture();
  await f.update();
  expect(f.read(FILE)).toContain(`![Chart](${f.names()[1]})`);
  await f.change(mark);
  expect(f.names()).toEqual([FILE, ACTIONS]);
  expect(f.everything()).not.toMatch(/merger|lawyer|Chart/);
});

test('the secret of a join link stays out of names and action items, also on later passes', async () => {
  const f = await start();
  const value = 'https://call.example/a?k=hunter2';
  await f.add('second', {
    ...weekly('2026-10-28', { title: value }, [action('b', `Send ${value}`)]),
    logistics: [{ id: 'l' as never, kind: 'link', label: '', value, details: '' }],
  });
  for (const words of ['One', 'Two']) {
    await f.change(append(para(words)));
    expect(f.read(ACTIONS)).toContain('call.example');
    expect(f.everything()).not.toContain('hunter2');
  }
});

test('a meeting gets its file when it ends, and keeps it current when it is resumed', async () => {
  const f = await startFolder();
  f.world.today = '2026-10-27';
  const id = await f.add('first', held());
  const press = async (minute: number, event: object) => {
    await f.edit(id, (doc) => {
      appendRunEvent(doc, { id: newId(), at: f.services.now() + minute * 60_000, by: '', ...event } as never);
      return true;
    });
    await f.update();
  };
  await press(0, { type: 'start', item: NEWS });
  expect(f.everything()).not.toMatch(/merger|lawyer/);
  await press(5, { type: 'end' });
  await press(6, { type: 'start', item: 'budget' });
  expect((await f.db.summaries.get(id))?.summary.isOver).toBe(false);
  expect(f.read(FILE)).toContain('merger');
  await f.edit(id, mark);
  await f.update();
  expect(f.read(FILE)).not.toContain('merger');
});

test('files follow a rename, the trash and a purge, but outlive a lost library', async () => {
  const f = await start();
  for (const [act, names] of [
    [() => f.edit(f.id, retitle('Board')), [RENAMED]],
    [() => f.library.remove(f.id), []],
    [() => f.library.restore(f.id), [RENAMED]],
    [() => f.library.purge(f.id), []],
    [() => f.add('first', held()), [FILE]],
    [
      () =>
        f.library.purge(f.id).then(() => f.library.settings.put('identity', { user: 'new', device: 'new' })),
      [FILE],
    ],
  ] as const) {
    await act();
    await f.update();
    expect(f.names()).toEqual([...names, ACTIONS]);
  }
});

test('no title leaves the folder, collides or breaks the front matter', async () => {
  const f = await startFolder();
  const titles = [
    '../../up',
    'C:\\a|b?*. ',
    'CON',
    '',
    '🎉',
    'Straße',
    'STRASSE',
    'é',
    'e\u0301',
    '𠮷'.repeat(300),
    'a"\n---\nb: \u2028\u0085#',
    'Open action items',
  ];
  for (const title of titles) await f.add(newId(), held(title));
  await f.update();
  const names = f.names().filter((name) => name !== ACTIONS);
  expect(new Set(names.map((name) => name.toUpperCase().normalize())).size).toBe(titles.length);
  for (const name of names) {
    expect(name).toMatch(/^2026-10-27-[^<>:"/\\|?*. ]+\.md$/);
    expect(f.read(name)).toMatch(
      /^---\ntitle: "(?:[^"\\\p{Cc}\u2028]|\\["\\])+"\ndate: 2026-10-27\nlanguage: en\n---\n/u,
    );
  }
  expect((await f.update(true)).saved).toEqual([]);
});

test('an edited file is never replaced, deleted or given a twin, and is reported until it is gone', async () => {
  const f = await start();
  appendFileSync(f.path(FILE), 'Mine');
  await f.update();
  expect(await f.held()).toEqual([]);
  await f.change(append(para('More')));
  expect(await f.held()).toEqual([{ path: FILE, mayExpose: false }]);
  for (const act of [
    () => f.edit(f.id, mark),
    () => f.edit(f.id, retitle('Board')),
    () => f.library.remove(f.id),
    () => f.library.restore(f.id),
  ]) {
    await act();
    await f.update();
    expect([f.names(), await f.held(), f.read(FILE).slice(-4)]).toEqual([
      [FILE, ACTIONS],
      [{ path: FILE, mayExpose: true }],
      'Mine',
    ]);
  }
  rmSync(f.path(FILE));
  await f.update();
  expect([f.names(), await f.held()]).toEqual([[RENAMED, ACTIONS], []]);
});

test('files stay its own after git has changed line ends, and after stopping and choosing again', async () => {
  const f = await start();
  writeFileSync(f.path(FILE), f.read(FILE).replaceAll('\n', '\r\n'));
  expect((await f.update()).saved).toEqual([]);
  await expect(f.choose('a-series')).rejects.toThrow('refused');
  await f.stop();
  await f.choose(null);
  expect((await f.change(append(para('More')))).saved).toEqual([FILE]);
});

test('files stay its own when the folder is moved and chosen again, there and back', async () => {
  const f = await start();
  for (const [to, act] of [
    [`${f.root} moved`, append(para('More'))],
    [f.root, mark],
  ] as const) {
    renameSync(f.world.picked, to);
    f.world.picked = to;
    await f.choose(null);
    expect((await f.change(act)).saved).toContain(FILE);
  }
  expect(f.everything()).not.toMatch(/merger|lawyer/);
  f.world.picked = dirname(f.root);
  await f.choose(null);
  expect((await f.update()).saved).toEqual([FILE, ACTIONS]);
  expect(f.names()).toEqual([FILE, ACTIONS]);
});

test('a folder that was stopped, moved and chosen again loses what became confidential meanwhile', async () => {
  const f = await start();
  await f.stop();
  f.world.picked = `${f.root} moved`;
  renameSync(f.root, f.world.picked);
  await f.choose(null);
  expect([(await f.change(mark)).saved, await f.held()]).toEqual([[FILE, ACTIONS], []]);
  renameSync(f.world.picked, f.root);
  expect(f.everything()).not.toMatch(/merger|lawyer/);
});

test('published minutes are not called a draft', async () => {
  const f = await start();
  const options = defaultPublishOptions('minutes', held().meta.createdAt);
  await f.change((doc) => {
    publishMinutes(doc, newId, freezeVersion(readRecord(doc), { by: '', options }));
    return true;
  });
  expect(f.read(FILE)).toContain('\nMinutes, based on version 1\n');
});

test.skipIf(process.platform === 'win32')('symbolic links are not followed', async () => {
  const f = await start();
  mkdirSync(f.path('../outside'));
  symlinkSync(f.path('../outside'), f.path('images'));
  await f.fetchPicture();
  expect((await f.change(f.showPicture)).saved).toEqual([FILE]);
  expect(await f.held()).toHaveLength(1);
  renameSync(f.path(FILE), f.path('../outside/a.md'));
  symlinkSync(f.path('../outside/a.md'), f.path(FILE));
  expect((await f.change(append(para('More')))).saved).toEqual([]);
  expect(readdirSync(f.path('../outside'))).toEqual(['a.md']);
});

test('in a shared folder, a colleague who is behind does not bring back what is confidential', async () => {
  const ana = await start();
  const ben = await start(ana.root);
  await ana.change(mark);
  await ben.fetchPicture();
  await ben.change(ben.showPicture);
  expect(ana.everything()).not.toMatch(/images|merger|lawyer/);
  await ben.change(mark);
  expect([ben.names(), await ben.held()]).toEqual([[FILE, ACTIONS], []]);
});

test('a missing drive is not recreated, and it catches up after that, a full disk and a lock', async () => {
  const f = await start();
  const drive = dirname(f.root);
  renameSync(drive, `${drive}-away`);
  await expect(f.change(mark)).rejects.toThrow('folder-missing');
  expect(existsSync(drive)).toBe(false);
  renameSync(`${drive}-away`, drive);
  const refuse =
    (code: ErrorCode): SaveFile =>
    async (path, bytes) =>
      path.endsWith(FILE) ? fail({ code, message: '' }) : saveFile(path, bytes);
  f.world.save = refuse('disk-full');
  await expect(f.update()).rejects.toThrow('disk-full');
  f.world.save = refuse('file-in-use');
  await f.update();
  expect(await f.held()).toEqual([{ path: FILE, mayExpose: true }]);
  f.world.save = saveFile;
  await f.update();
  expect(f.everything()).not.toMatch(/merger|lawyer/);
});

test.each([0, 1, 2, 3])('a crash at write %i leaves files that it still knows as its own', async (writes) => {
  const f = await start();
  let left = writes;
  f.world.save = (path, bytes) => {
    if (left-- > 0) return saveFile(path, bytes);
    writeFileSync(join(dirname(path), '.quorum-0123456789ab.tmp'), 'merger');
    throw new Error('Killed');
  };
  await expect(f.change(retitle('Between'))).rejects.toThrow('Killed');
  f.world.save = saveFile;
  await f.change(retitle('Board'));
  expect([readdirSync(f.root), await f.held()]).toEqual([[RENAMED, ACTIONS], []]);
});

test('a change elsewhere in the series rewrites exactly the files that a fresh start would', async () => {
  const f = await startFolder();
  f.world.today = '2026-10-27';
  const first = await f.open(await f.add('first', held()));
  const series = await setRepeat(f.services, first, weeklyOn(date('2026-10-27'), [1]), new Set([NEWS]));
  await first.dispose();
  const [second, SECOND] = [occurrenceId(series, date('2026-11-03')), '2026-11-03-weekly.md'];
  await prepareOccurrence(f.services, second);
  await f.edit(second, append(para('Week two')));
  for (const id of [first.id, second])
    await f.edit(id, (doc) => Boolean(addAttachment(doc, newId, { name: 'plan.pdf' })));
  await f.add('other', held('Other'));
  await f.stop();
  await f.choose(series);
  f.world.today = '2026-11-04';
  await f.update();
  expect(f.names()).toEqual([FILE, SECOND, ACTIONS]);
  const pay = (words: string, status: string) => (doc: Y.Doc) =>
    retype(doc, { item: NEWS, id: 'pay' }, words, { status });
  for (const [id, act, saved] of [
    [first.id, append(para('More')), [FILE]],
    [first.id, pay('Pay the lawyer', 'done'), [SECOND, FILE, ACTIONS]],
    [first.id, pay('Pay the notary', 'open'), [SECOND, FILE, ACTIONS]],
    [series, (doc: Y.Doc) => setLayout(doc, { 'minutes.attachments': false }), [SECOND, FILE]],
    [
      second,
      (doc: Y.Doc) => editDay(doc, 'd' as DayId, { date: date('2026-11-02') }),
      ['2026-11-02-weekly.md', FILE],
    ],
    [first.id, mark, ['2026-11-02-weekly.md', FILE, ACTIONS]],
  ] as const) {
    await f.edit(id, act);
    expect(await f.update(), String(act)).toEqual({ saved, rendered: [...new Set([...saved, ACTIONS])] });
    expect((await f.update(true)).saved).toEqual([]);
  }
  expect(f.everything()).not.toContain('notary');
});
