// Ana's library: a weekly meeting that she imported from Word and has held, with a word in every place of words.ts.

import { createCanvas } from '@napi-rs/canvas';
import * as Word from 'docx';
import type * as Y from 'yjs';
import { makeMeeting } from '../../../renderer/features/import/make-meeting.ts';
import { keepFiles, keepPictures } from '../../../renderer/session/meeting/files/attach-files.ts';
import type { OpenMeeting } from '../../../renderer/session/meeting/open-meeting.ts';
import { addTopic } from '../../../renderer/session/series/edit-series.ts';
import { nameSeries, setRepeat } from '../../../renderer/session/series/repeat.ts';
import { addTask } from '../../../renderer/session/series/task-list.ts';
import type { Services } from '../../../renderer/session/services.tsx';
import { removeAttachment } from '../../../shared/doc/commands/attachments.ts';
import { addComment, commentOnPassage, removeComment } from '../../../shared/doc/commands/comments.ts';
import { addItem, editItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { addJoinWay } from '../../../shared/doc/commands/join-ways.ts';
import { addPerson, removePerson } from '../../../shared/doc/commands/people.ts';
import { addProposal, removeProposal } from '../../../shared/doc/commands/proposals.ts';
import { selectWords } from '../../../shared/doc/comments/anchors.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import type { BlockId, ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { parseRecurrence } from '../../../shared/domain/series/recurrence.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { present } from '../../shared/doc/peers.ts';
import { action, para } from '../../shared/publish/sample-record.ts';
import type { Device } from '../session/access/team.ts';
import { addWeek, plan } from '../session/access/weekly-team.ts';
import { deskOf, NEWS, rewrite } from '../session/series/desk.ts';
import { newId } from '../session/test-session.ts';
import { WORDS as W } from './words.ts';

export interface Planted {
  readonly open: OpenMeeting;
  readonly series: MeetingId;
  readonly nextWeek: MeetingId;
  /** The public item. */
  readonly item: ItemId;
}

const BUDGET = 'budget' as ItemId;

export function append(doc: Y.Doc, item: ItemId, ...blocks: RichBlock[]): boolean {
  return rewrite(doc, item, (before) => [...before, ...blocks]);
}

export function deleteLast(doc: Y.Doc, item: ItemId, count: number): void {
  rewrite(doc, item, (blocks) => blocks.slice(0, -count));
}

/** Keeps a pasted picture that shows `words`, and returns its block. It is an SVG, so that a search can read it. */
export async function picture(
  { services }: Device,
  open: OpenMeeting,
  item: ItemId,
  words: string,
): Promise<RichBlock> {
  const svg = new File([`<svg xmlns="http://www.w3.org/2000/svg"><text>${words}</text></svg>`], 'wrong.svg');
  const [file] = (await keepPictures(open, services, [svg], item)).files;
  return { type: 'image', attrs: { file: present(file).id, alt: '', width: null } };
}

/** A JPEG whose EXIF has `words` as the camera's make. */
function photo(words: string, width: number): Uint8Array<ArrayBuffer> {
  const jpeg = createCanvas(width, 20).encodeSync('jpeg', 90);
  const size = (length: number): string => String.fromCharCode(0, length);
  const entry = `\x01\x0f\0\x02\0\0${size(words.length + 1)}\0\0\0\x1a`;
  const exif = `Exif\0\0MM\0*\0\0\0\x08\0\x01${entry}\0\0\0\0${words}\0`;
  const segment = Buffer.from(`\xff\xe1${size(exif.length + 2)}${exif}`, 'latin1');
  return new Uint8Array(Buffer.concat([jpeg.subarray(0, 2), segment, jpeg.subarray(2)]));
}

async function importAgenda({ services }: Device): Promise<MeetingId> {
  const date = new Date(0);
  const line = (...children: Word.ParagraphChild[]): Word.Paragraph => new Word.Paragraph({ children });
  const children = [
    new Word.Paragraph({ text: 'Weekly', heading: 'Title' }),
    new Word.Paragraph('Date: 1 January 2030'),
    new Word.Paragraph({ text: `Roof ${W.agendaTitle}`, heading: 'Heading1' }),
    line(
      new Word.CommentRangeStart(0),
      new Word.TextRun('Two offers have come in.'),
      new Word.CommentRangeEnd(0),
      new Word.TextRun({ children: [new Word.CommentReference(0)] }),
      new Word.TextRun({ text: ` ${W.wordHidden}`, vanish: true }),
      new Word.DeletedTextRun({ text: ` ${W.wordDeletion}`, id: 1, author: 'Ana', date: date.toISOString() }),
    ),
    line(
      new Word.ImageRun({
        type: 'jpg',
        data: photo(W.cameraDataInWord, 30),
        transformation: { width: 30, height: 20 },
      }),
    ),
  ];
  const comments = {
    children: [{ id: 0, author: 'Ana', date, children: [new Word.Paragraph(W.wordComment)] }],
  };
  const bytes = new Uint8Array(
    await Word.Packer.toBuffer(new Word.Document({ comments, sections: [{ children }] })),
  );
  const opened = await importFile('agenda.docx', bytes, {
    newId,
    now: services.now(),
    timeZone: 'UTC' as never,
  });
  if (!opened.ok) throw new Error(opened.error.message);
  return makeMeeting(services as unknown as Services, opened.value, { name: 'agenda.docx', bytes });
}

/** What stays in the meeting, for its members. */
async function plantKept(
  { services }: Device,
  open: OpenMeeting,
  item: ItemId,
  secret: ItemId,
): Promise<void> {
  const { doc } = open;
  const by = { by: 'Ana', at: services.now() };
  addJoinWay(doc, newId, { kind: 'link', value: `https://meet.google.com/${W.meetCode}` });
  addJoinWay(doc, newId, { kind: 'link', value: `https://meet.jit.si/${W.jitsiRoom}` });
  addJoinWay(doc, newId, { kind: 'phone', value: `+44 20 7946 0000, code ${W.phoneCode}` });
  addPerson(doc, newId, { name: 'Dana Lee', kind: 'attendee', email: 'dana@example.org' });
  addPerson(doc, newId, { name: 'Ravi Nair', kind: 'absent', apology: W.absenceReason });
  addComment(doc, newId, addProposal(doc, newId, { title: 'Bikes' }), { ...by, text: W.proposalComment });
  const [file] = (await keepPictures(open, services, [new File([photo(W.cameraData, 40)], 'roof.jpg')], item))
    .files;
  rewrite(doc, item, () => [
    para(`We take the second offer ${W.minutesLine}.`),
    para(`Dial-in: +44 20 7946 0000, code ${W.phoneCode}`),
    para(`Passcode: ${W.passcodeInNotes}7`),
    { type: 'image', attrs: { file: present(file).id, alt: '', width: null } },
  ]);
  const passage = present(selectWords(present(itemText(doc, item, 'minutes')), [[0, 0, 7]]));
  commentOnPassage(doc, newId, passage, { ...by, text: W.comment });
  append(doc, secret, para(W.confidentialLine));
  await keepFiles(open, services, [new File([W.confidentialFile], 'pay.txt')], secret);
}

/** What Ana adds by mistake, saves in a version of History, and takes out again. */
async function plantDeleted(ana: Device, open: OpenMeeting, item: ItemId, block: BlockId): Promise<void> {
  const { services } = ana;
  const { doc } = open;
  const by = { by: 'Ana', at: services.now() };
  const { title } = present(agendaItems(readMeeting(doc).days).find(({ id }) => id === item));
  editItem(doc, item, { title: W.formerTitle });
  const removed = present(addItem(doc, newId, block, { title: W.removedTitle }));
  append(doc, removed, para(W.removedLine));
  const proposal = addProposal(doc, newId, { title: W.removedProposal });
  const person = addPerson(doc, newId, { name: W.removedPerson });
  const attached = await keepFiles(
    open,
    services,
    [new File([W.removedFile], `${W.removedFileName}.txt`)],
    null,
  );
  append(
    doc,
    item,
    para(W.quotedDeletedLine),
    para(W.deletedLine),
    await picture(ana, open, item, W.deletedPicture),
  );
  const quoted = present(
    selectWords(present(itemText(doc, item, 'minutes')), [[4, 0, W.quotedDeletedLine.length]]),
  );
  commentOnPassage(doc, newId, quoted, { ...by, text: 'Does this belong here?' });
  const comment = commentOnPassage(doc, newId, quoted, { ...by, text: W.deletedComment });
  await open.versions.keep('named', W.versionName);

  editItem(doc, item, { title });
  removeItem(doc, removed);
  removeProposal(doc, proposal);
  removePerson(doc, person);
  removeAttachment(doc, present(attached.files[0]).id);
  removeComment(doc, comment);
  deleteLast(doc, item, 3);
}

export async function plant(ana: Device): Promise<Planted> {
  const { services } = ana;
  const open = await ana.open(await importAgenda(ana));
  const { doc } = open;
  const { days } = readMeeting(doc);
  const [item, block] = [present(agendaItems(days)[0]).id, present(days[0]?.blocks[0]).id];
  const series = await setRepeat(services, open, parseRecurrence('2030-01-01/weekly/1'), new Set([item]));

  const earlier = await ana.open(
    await addWeek(ana, '2029-12-25', {}, [para(W.earlierMeeting), action('task', W.reviewedTask)]),
  );
  editItem(earlier.doc, BUDGET, { confidential: true });
  append(earlier.doc, BUDGET, action('secret', W.earlierSecretTask));
  await nameSeries(services, earlier, readMeeting(doc).meta.series);
  await earlier.dispose();
  const nextWeek = await plan(ana, series, '2030-01-08');
  await ana.write(nextWeek, W.nextMeeting);
  await addTopic(services, series, { title: W.inboxTopic });
  await addTask(services, null, { text: W.privateTask, assignees: [], due: null });
  await ana.edit(await addWeek(ana, '2030-01-01', { title: 'Other' }), (to) =>
    append(to, NEWS, para(W.unrelatedMeeting)),
  );

  const desk = deskOf(services);
  desk.start(open, item);
  addItem(doc, newId, block, { title: 'Review of action items' });
  const secret = present(addItem(doc, newId, block, { title: W.confidentialTitle, confidential: true }));
  await plantKept(ana, open, item, secret);
  await plantDeleted(ana, open, item, block);
  desk.end(open);
  return { open, series, nextWeek, item };
}
