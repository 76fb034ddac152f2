// @vitest-environment happy-dom
// The screens that approve minutes, over a real library.

import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import type * as Y from 'yjs';
import { createStore, type StoreApi, useStore } from 'zustand';
import { ApprovedStrip } from '../../../../renderer/app/notices/approved-strip.tsx';
import { ApprovalPanel } from '../../../../renderer/features/publish/approval/approval-panel.tsx';
import { CopyWarnings } from '../../../../renderer/features/publish/copy-warnings.tsx';
import { MinutesState } from '../../../../renderer/features/publish/minutes-state.tsx';
import { type Outgoing, outgoingOf } from '../../../../renderer/features/publish/outgoing.ts';
import { storeVersion } from '../../../../renderer/features/publish/store-version.ts';
import { type Picked, useShownVersion } from '../../../../renderer/features/publish/use-shown-version.ts';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import { MeetingProvider } from '../../../../renderer/session/meeting/meeting-context.tsx';
import { defaultChoices } from '../../../../renderer/session/series/next-defaults.ts';
import { planNext } from '../../../../renderer/session/series/plan-next.ts';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import { NoticeArea } from '../../../../renderer/ui/notices/notice.tsx';
import { ToastProvider } from '../../../../renderer/ui/overlays/toast.tsx';
import { commentOnPassage } from '../../../../shared/doc/commands/comments.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { approveMinutes } from '../../../../shared/doc/commands/publish.ts';
import { selectWords } from '../../../../shared/doc/comments/anchors.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { seriesIdFrom } from '../../../../shared/domain/series/next-id.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { parseCount } from '../../../../shared/domain/voting/record-vote.ts';
import { NO_RESULT } from '../../../../shared/domain/voting/result.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../../shared/publish/published.ts';
import { fork, meet, present } from '../../../shared/doc/peers.ts';
import { action, motion, para } from '../../../shared/publish/sample-record.ts';
import { renderWebPage } from '../../../shared/publish/whole-meeting.ts';
import { date, NEWS, rewrite, startDesk, weekly } from '../../session/series/desk.ts';

const SOON = { interval: 10 };
const TODAY = date('2026-10-28');
const button = (name: RegExp) =>
  [...document.querySelectorAll('button')].find((each) => name.test(each.textContent));
const press = async (name: RegExp) => (await vi.waitUntil(() => button(name), SOON)).click();
const says = (words: RegExp) => expect.poll(() => document.body.textContent, SOON).toMatch(words);

/** The minutes of 27 October are published. The next meeting, planned for a week later, is open. */
async function nextMeeting() {
  const { services, library, ...desk } = await startDesk(TODAY);
  const record = weekly('2026-10-27', {}, [para('The lamp is new.'), para('Tea was served.')]);
  const first = await desk.open(await library.create((doc) => writeRecord(doc, record)));
  desk.start(first);
  desk.end(first);
  const id = await planNext(services, first, defaultChoices(readRecord(first.doc), null, [], TODAY));
  const options = defaultPublishOptions('minutes', services.now());
  const outgoing = async (open: typeof first) =>
    outgoingOf(open, readRecord(open.doc), await desk.series(seriesIdFrom(first.id)), TODAY);
  const publish = async (open: typeof first) =>
    storeVersion(open.doc, services, await outgoing(open), options);
  await publish(first);
  await first.dispose();
  const open = await desk.open(id);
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
  const today = async () => (await outgoing(open)).record;
  return {
    ...{ desk, services, open, options, show, today },
    outgoing: () => outgoing(open),
    publish: () => publish(open),
    showPanel: () => show(<ApprovalPanel minutesHref={() => '#'} />),
    showState: async () =>
      show(
        <MinutesState
          series={null}
          record={await today()}
          options={options}
          changesHref={() => '#'}
          itemPath={() => '#'}
        />,
      ),
    editEarlier: (act: (doc: Y.Doc) => unknown) =>
      editStored(services)(first.id, (doc) => Boolean(act(doc)), 'correction'),
    suggest: (doc: Y.Doc, range: readonly [number, number, number], replacement: string) => {
      const words = present(selectWords(present(itemText(doc, NEWS, 'minutes')), [range]));
      return commentOnPassage(doc, services.newId, words, {
        by: 'Bea',
        at: services.now(),
        text: '',
        replacement,
      });
    },
  };
}

test('the panel follows the earlier minutes while it is open', async () => {
  const { showPanel, editEarlier, suggest } = await nextMeeting();
  showPanel();
  await says(/Mark version 1/);
  await editEarlier((doc) => suggest(doc, [0, 12, 15], 'broken'));
  await says(/broken/);
  await editEarlier((doc) => rewrite(doc, NEWS, (blocks) => [...blocks, para('A late line.')]));
  await says(/Changed since version 1/);
});

/** Two people correct one word differently. */
function disputeLamp(doc: Y.Doc): true {
  const [one, other] = [fork(doc), fork(doc)];
  rewrite(one, NEWS, () => [para('The lamp is blue.')]);
  rewrite(other, NEWS, () => [para('The lamp is green.')]);
  meet(doc, one, other);
  return true;
}

test('the panel warns of an open conflict in the minutes to approve', async () => {
  const { showPanel, editEarlier } = await nextMeeting();
  await editEarlier(disputeLamp);
  showPanel();
  await says(/Resolve conflicting edits.*news/i);
});

test('the dialog that records an approval warns of an open conflict', async () => {
  const { open, publish, showState } = await nextMeeting();
  rewrite(open.doc, NEWS, () => [para('The lamp is new.')]);
  disputeLamp(open.doc);
  await publish();
  await showState();
  await press(/^Record approval/);
  await says(/Resolve conflicting edits/);
});

test('the dialog that publishes a version has the open questions', async () => {
  const { open, showState } = await nextMeeting();
  const result = { ...NO_RESULT, count: parseCount('5-2-1'), present: 3 };
  rewrite(open.doc, NEWS, () => [motion('m', 'Buy a van', { result }), action('a', 'Find a dealer')]);
  await showState();
  await press(/^Publish version 1/);
  await says(/More votes \(8\) than.*Find a dealer/i);
});

test('the panel that publishes and approves has the open questions', async () => {
  const { showPanel, editEarlier } = await nextMeeting();
  const result = { ...NO_RESULT, count: parseCount('5-2-1'), present: 3 };
  await editEarlier((doc) =>
    rewrite(doc, NEWS, () => [motion('m', 'Buy a van', { result }), action('a', 'Find a dealer')]),
  );
  showPanel();
  await says(/More votes \(8\) than.*Find a dealer.*Publish and approve version 2/i);
});

test('a suggestion stands in its sentence, and cannot be accepted once its words are gone', async () => {
  const { showPanel, editEarlier, suggest } = await nextMeeting();
  await editEarlier((doc) => suggest(doc, [0, 4, 8], 'lantern'));
  await editEarlier((doc) => suggest(doc, [1, 0, 3], 'Coffee'));
  await editEarlier((doc) => rewrite(doc, NEWS, (blocks) => blocks.slice(0, 1)));
  showPanel();
  await says(/Coffee/);
  expect([...document.querySelectorAll('li')].map((row) => row.textContent)).toEqual([
    expect.stringMatching(/The lamp lantern is new\.AcceptReject$/),
    expect.stringMatching(/Tea CoffeeThis text was deleted\.Reject$/),
  ]);
});

test('published minutes have changed when an approval that they state is given or taken back', async () => {
  const { showPanel, showState, publish, today } = await nextMeeting();
  const isChanged = async () => latestPublished(await today())?.isAmended;
  await publish();
  showPanel();
  await press(/^Mark version 1/);
  await says(/Take back/);
  expect(await isChanged()).toBe(true);
  await publish();
  expect(await isChanged()).toBe(false);
  await press(/^Take back/);
  await says(/Mark version 1/);
  await showState();
  await says(/Changed since version 2.*approval of earlier minutes/);
});

test('two approvals that were made apart are both named, and the button says that it takes back both', async () => {
  const { open, services, show, showState, publish } = await nextMeeting();
  for (const by of ['Ana', 'Ben'])
    approveMinutes(open.doc, await publish(), { at: services.now(), by, date: TODAY, meeting: null });
  show(
    <>
      <NoticeArea placement="top" />
      <ApprovedStrip />
    </>,
  );
  await says(/Version 2 was approved.*Version 1 is also marked as approved/);
  await showState();
  await press(/^Take back 2 approvals$/);
  expect(readRecord(open.doc).publications.filter(({ approval }) => approval)).toEqual([]);
});

test('an approval is not dated ahead, and its item counts as reached', async () => {
  const { desk, open, options, showPanel, today } = await nextMeeting();
  const items = agendaItems(readRecord(open.doc).days);
  editItem(open.doc, present(items.at(-1)).id, { title: 'Approve the minutes' });
  showPanel();
  await press(/^Mark version 1/);
  await says(/was approved on .*(28 October|October 28)/);
  desk.start(open, present(items[0]).id);
  desk.end(open);
  const page = renderWebPage(await today(), options);
  const item = /<h3.*Approve the minutes.*\n.*were approved/.exec(page)?.[0];
  expect(present(item)).not.toContain('Not reached');
});

test('Record approval refuses a date in the future', async () => {
  const { publish, showState } = await nextMeeting();
  await publish();
  await showState();
  await press(/^Record approval/);
  const field = await vi.waitUntil(() => document.querySelector('input[type=date]'), SOON);
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(field, '2026-10-29');
  field.dispatchEvent(new Event('input', { bubbles: true }));
  await says(/can’t be in the future/);
  expect(button(/^Mark version 1/)?.disabled).toBe(true);
});

function Copy(props: { today: Outgoing; version: Picked; options: PublishOptions }): ReactNode {
  const versions = useShownVersion(props.today);
  return (
    <>
      <button type="button" onClick={() => versions.pick(props.version)}>
        Pick
      </button>
      <CopyWarnings {...versions.show(props.options)} format="pdf" />
    </>
  );
}

test('an older version of a meeting with a confidential item shows the lines that the minutes have lost', async () => {
  const { open, options, publish, show, outgoing } = await nextMeeting();
  const [secret, news] = agendaItems(readRecord(open.doc).days).slice(-2);
  rewrite(open.doc, present(news).id, () => [para('The keeper is leaving.'), para('Tea was served.')]);
  const version = await publish();
  rewrite(open.doc, present(news).id, (blocks) => blocks.slice(1));
  editItem(open.doc, present(secret).id, { confidential: true });
  show(<Copy today={await outgoing()} version={version} options={options} />);
  await press(/^Pick/);
  await says(/no longer have/);
  expect([...document.querySelectorAll('li')].map((row) => row.textContent)).toEqual([
    'The keeper is leaving.',
  ]);
});

function Choice({ today }: { readonly today: StoreApi<Outgoing> }): ReactNode {
  const outgoing = useStore(today);
  const { options } = useShownVersion(outgoing).show(defaultPublishOptions('minutes', 0 as Instant));
  return <output>{options.version ?? 'draft'}</output>;
}

test('the version on the screen stays chosen while a colleague edits and publishes, until the user publishes', async () => {
  const { open, services, options, publish, show, outgoing } = await nextMeeting();
  const today = createStore<Outgoing>()(() => outgoingOf(open, readRecord(open.doc), null, TODAY));
  const shown = async () => {
    const next = await outgoing();
    flushSync(() => today.setState(next));
    return document.querySelector('output')?.textContent;
  };
  const edit = (words: string) =>
    rewrite(open.doc, present(agendaItems(readRecord(open.doc).days).at(-1)).id, () => [para(words)]);
  flushSync(() => show(<Choice today={today} />));
  expect(await shown()).toBe('draft');
  const first = await publish();
  expect(await shown()).toBe(first);
  edit('The lamp is old.');
  expect(await shown()).toBe(first);
  storeVersion(open.doc, { ...services, me: { ...services.me, name: 'Kate' } }, await outgoing(), options);
  expect(await shown()).toBe(first);
  edit('The lamp is gone.');
  const third = await publish();
  expect(await shown()).toBe(third);
});
