// @vitest-environment happy-dom
// What can and cannot be done to approved minutes, and by whom to a comment, over a real library.

import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import type * as Y from 'yjs';
import { createStore } from 'zustand/vanilla';
import { useFileActs } from '../../../../renderer/features/attachments/use-file-acts.ts';
import { CommentsDialog } from '../../../../renderer/features/comments/comments-dialog.tsx';
import { useTimersAnswered } from '../../../../renderer/features/timer/use-timers-answered.ts';
import { editOpen, editStored } from '../../../../renderer/session/library/edit-stored.ts';
import type { Act } from '../../../../renderer/session/library/lock.ts';
import { MeetingProvider, useLocked } from '../../../../renderer/session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import type { Room } from '../../../../renderer/session/sync-types.ts';
import { ToastProvider } from '../../../../renderer/ui/overlays/toast.tsx';
import { editAction, noteProgress } from '../../../../shared/doc/commands/actions.ts';
import { commentOnPassage } from '../../../../shared/doc/commands/comments.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { approveMinutes, publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { rewordAction } from '../../../../shared/doc/commands/rewrite-action.ts';
import { selectWords } from '../../../../shared/doc/comments/anchors.ts';
import { writeUpdates } from '../../../../shared/doc/follow-up/updates.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../../shared/publish/published.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { present } from '../../../shared/doc/peers.ts';
import { action } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, startDesk, weekly } from '../../session/series/desk.ts';

const FIRST = 'first' as MeetingId;
const PAY = action('pay', 'Pay the rent');
const SOON = { interval: 10 };
const LOCKED = /approved and locked/;

const isAmended = (doc: Y.Doc) => latestPublished(readRecord(doc))?.approved?.isAmended;
const button = (name: RegExp) =>
  [...document.querySelectorAll('button')].find((each) =>
    name.test(each.getAttribute('aria-label') ?? each.textContent),
  );
const press = async (name: RegExp) => (await vi.waitUntil(() => button(name), SOON)).click();
const says = (words: RegExp) => expect.poll(() => document.body.textContent, SOON).toMatch(words);

/** The last step before the approval renamed an item. Bea has suggested a change. */
async function approved(more: readonly RichBlock[] = []) {
  const desk = await startDesk('2026-10-27');
  const { services } = desk;
  await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27', {}, [PAY, ...more])), {
    id: FIRST,
  });
  const open = await desk.open(FIRST);
  const { doc } = open;
  const [at, newId] = [services.now(), services.newId];
  const words = present(selectWords(present(itemText(doc, NEWS, 'minutes')), [[0, 0, 3]]));
  commentOnPassage(doc, newId, words, { by: 'Bea', at, text: '', replacement: 'Halve' });
  editItem(doc, NEWS, { title: 'Tidings' });
  doc.transact(() => {
    const version = freezeVersion(readRecord(doc), { by: '', options: defaultPublishOptions('minutes', at) });
    approveMinutes(doc, publishMinutes(doc, newId, version), {
      at,
      by: '',
      date: date('2026-10-27'),
      meeting: null,
    });
  }, 'a peer');
  const show = (view: ReactNode): void => {
    const root = createRoot(document.body.appendChild(document.createElement('div')));
    onTestFinished(() => root.unmount());
    root.render(
      <ServicesProvider
        services={{
          ...services,
          suggests: false,
          zoneChoice: 'own',
          chooseZone: () => {},
          chooseName: () => {},
        }}
      >
        <ToastProvider>
          <MeetingProvider open={open}>{view}</MeetingProvider>
        </ToastProvider>
      </ServicesProvider>,
    );
  };
  return { services, open, doc, show };
}

function Answers(): null {
  useTimersAnswered();
  return null;
}

const State = () => (useLocked() ? 'It is locked' : 'It takes words');

test('a closed session is locked and amended with the approved meeting around it', async () => {
  const { open, show } = await approved();
  const meeting = createStore(() => ({ ...open.meeting.getState(), publications: [] }));
  show(
    <MeetingProvider open={{ ...open, meeting, around: open } as OpenMeeting}>
      <State />
    </MeetingProvider>,
  );
  await says(/It is locked/);
  open.amending.setState(true, true);
  await says(/It takes words/);
});

const CHART = { id: 'chart', name: 'chart.png' } as Attachment;

function RemoveChart(): ReactNode {
  const { remove } = useFileActs();
  return (
    <button type="button" onClick={() => remove(CHART)}>
      Remove
    </button>
  );
}

const amend = (open: OpenMeeting, isOn = true): void => open.amending.setState(isOn, true);
const reword = (doc: Y.Doc): boolean => rewordAction(doc, NEWS, PAY.attrs.id, 'Pay nothing') !== null;

test.each(['open', 'stored'])(
  'from a list, approved minutes that are %s take only updates of action items',
  async (how) => {
    const { services, open } = await approved();
    if (how === 'stored') await open.dispose();
    const edit = how === 'open' ? editOpen(open.doc) : editStored(services);
    const { id } = PAY.attrs;
    const inLine: readonly Act[] = [
      reword,
      (doc) => editAction(doc, NEWS, id, { status: 'done' }),
      (doc) => editAction(doc, NEWS, id, { due: date('2026-11-01') }),
      (doc) => editAction(doc, NEWS, id, { assignees: ['dana' as PersonId] }),
      (doc) => noteProgress(doc, NEWS, id, { date: date('2026-10-28'), by: null, text: 'Sent' }),
    ];
    for (const act of inLine)
      expect(await edit(FIRST, act, 'correction')).toEqual({
        ok: false,
        error: expect.stringMatching(LOCKED),
      });
    const made = {
      id: 'tick',
      task: id,
      meeting: FIRST,
      by: '',
      date: date('2026-10-28'),
      at: services.now(),
      replaces: [],
    };
    const worked = await edit(FIRST, (doc) =>
      writeUpdates(doc, { add: [{ ...made, field: 'status', to: 'done' }] }),
    );
    expect(worked.ok).toBe(true);
    const record = how === 'open' ? readRecord(open.doc) : await services.library.read(FIRST);
    expect(record.updates).toMatchObject([{ id: 'tick' }]);
    expect(latestPublished(record)?.approved?.isAmended).toBe(false);
  },
);

test('Undo stops at the approval, and takes an amendment back only while amending', async () => {
  const { open, doc } = await approved();
  editAction(doc, NEWS, PAY.attrs.id, { status: 'done' });
  expect([open.undo.undo(), open.undo.redo(), open.undo.undo()]).toEqual([true, true, true]);
  expect([open.undo.undo(), isAmended(doc)]).toEqual([false, false]);
  amend(open);
  editMeta(doc, { title: 'Amended' });
  amend(open, false);
  expect([open.undo.undo(), isAmended(doc)]).toEqual([false, true]);
  amend(open);
  expect([open.undo.undo(), isAmended(doc)]).toEqual([true, false]);
  amend(open, false);
  expect([open.undo.redo(), isAmended(doc)]).toEqual([false, false]);
});

test('a suggestion is accepted into approved minutes only while amending', async () => {
  const { open, doc, show } = await approved();
  show(<CommentsDialog onClose={() => {}} />);
  await press(/^Accept/);
  await says(LOCKED);
  expect(isAmended(doc)).toBe(false);
  amend(open);
  await press(/^Accept/);
  expect(isAmended(doc)).toBe(true);
});

test('Next in a timer window does not run an approved meeting', async () => {
  const { doc, show } = await approved();
  const timer = new BroadcastChannel(`quorum:timer:${FIRST}`);
  onTestFinished(() => timer.close());
  timer.onmessage = () => timer.postMessage({ wish: 'next', from: null });
  show(<Answers />);
  await says(LOCKED);
  expect(isAmended(doc)).toBe(false);
});

test('a picture is not taken out of approved minutes by removing its file', async () => {
  const { show } = await approved([{ type: 'image', attrs: { file: CHART.id, alt: '', width: null } }]);
  show(<RemoveChart />);
  await press(/^Remove/);
  await says(LOCKED);
});

test('somebody else’s comment can be deleted only by the owner', async () => {
  const { open, show } = await approved();
  const join = (self: string): void =>
    open.sync.room.setState({ room: { invite: { owner: Uint8Array.of(1) }, self } as Room });
  join('02');
  show(<CommentsDialog onClose={() => {}} />);
  await vi.waitUntil(() => button(/^Reject/), SOON);
  expect(button(/^Delete/)).toBeUndefined();
  join('01');
  await press(/^Delete/);
  expect(readRecord(open.doc).comments).toEqual([]);
});
