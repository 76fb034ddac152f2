import { expect, test } from 'vitest';
import {
  attachAgain,
  keepFiles,
  keepPictures,
} from '../../../../renderer/session/meeting/files/attach-files.ts';
import { addAttachment } from '../../../../shared/doc/commands/attachments.ts';
import { computerZone } from '../../../../shared/domain/calendar/zones.ts';
import { refuseWrites } from '../../storage/test-db.ts';
import { ME, newId, startTestSession, testPage } from '../test-session.ts';

async function start() {
  testPage();
  const { library, id, now, open } = await startTestSession();
  const services = { library, newId, now, ownZone: computerZone(), me: ME };
  return { shelf: library.shelf(id), services, meeting: await open() };
}

/** A file that says it has this many bytes. None of them is read when it is refused in time. */
function large(name: string, size: number): File {
  const file = new File([], name);
  Object.defineProperty(file, 'size', { value: size });
  return file;
}

test('a file is listed with who attached it and when, once its bytes are on the disk', async () => {
  const { shelf, services, meeting } = await start();
  const { files, problems } = await keepFiles(meeting, services, [new File(['abc'], 'notes.txt')], null);
  expect([files.length, problems]).toEqual([1, []]);
  const [listed] = meeting.meeting.getState().attachments;
  expect(listed).toMatchObject({
    name: 'notes.txt',
    type: 'text/plain',
    size: 3,
    author: ME.name,
    date: '2026-03-10',
    item: null,
  });
  expect(await (await shelf.get(listed?.sha256 ?? ''))?.text()).toBe('abc');
});

test('a file over the limits is refused unread, and the others are attached', async () => {
  const { services, meeting } = await start();
  const megabytes = 1024 * 1024;
  addAttachment(meeting.doc, newId, { name: 'film', sha256: 'f'.repeat(64), size: 460 * megabytes });
  const given = [
    large('huge.mov', 51 * megabytes),
    large('fits not.mov', 45 * megabytes),
    new File(['abc'], 'notes.txt'),
  ];
  const { files, problems } = await keepFiles(meeting, services, given, null);
  expect(files.length).toBe(1);
  expect(problems).toEqual([
    expect.stringContaining('huge.mov is 53.5 MB, over the 50 MB limit'),
    expect.stringContaining('fits not.mov was not attached: a meeting can hold up to 500 MB'),
  ]);
});

test('what the disk has no room for is not listed, and it is said what to do', async () => {
  const { services, meeting } = await start();
  const free = refuseWrites('QuotaExceededError');
  const { files, problems } = await keepFiles(meeting, services, [new File(['abc'], 'notes.txt')], null);
  free();
  expect(files).toEqual([]);
  expect(problems).toEqual([
    'notes.txt could not be saved: the disk is full. Free some space, then try again.',
  ]);
  expect(meeting.meeting.getState().attachments).toEqual([]);
});

const PIXELS = [0xff, 0xda, 0, 2, ...Array(40).fill(7), 0xff, 0xd9];
const PHOTO = Uint8Array.of(0xff, 0xd8, 0xff, 0xe1, 0, 9, ...Buffer.from('ZZplace'), ...PIXELS);

test.each([keepFiles, keepPictures])(
  '$name stores a photo without camera data, whatever it is called',
  async (keep) => {
    const { shelf, services, meeting } = await start();
    expect((await keep(meeting, services, [new File([PHOTO], 'IMG_1')], null)).problems).toEqual([]);
    const [listed] = meeting.meeting.getState().attachments;
    const stored = await (await shelf.get(listed?.sha256 ?? ''))?.arrayBuffer();
    expect([...new Uint8Array(stored ?? new ArrayBuffer())]).toEqual([0xff, 0xd8, ...PIXELS]);
    expect((await attachAgain(meeting, services, [new File([PHOTO], 'IMG_1')])).files).toHaveLength(1);
  },
);

test.each([
  [true, ['roof.dng', 'site.MOV', 'notes.txt']],
  [false, ['notes.txt']],
])(
  'a photo or film that cannot be cleaned is stored only after a yes (answer: %s)',
  async (isAgreed, names) => {
    const { services, meeting } = await start();
    const listed = () => meeting.meeting.getState().attachments.map(({ name }) => name);
    const asked: unknown[] = [];
    const askAboutCameraData = async (about: readonly string[]) =>
      asked.push([about, listed()]) > 0 && isAgreed;
    const given = ['roof.dng', 'site.MOV', 'notes.txt'].map((name) => new File([name], name));
    const { problems } = await keepFiles(meeting, { ...services, askAboutCameraData }, given, null);
    expect([asked, listed(), problems]).toEqual([[[['roof.dng', 'site.MOV'], []]], names, []]);
  },
);
