// @vitest-environment happy-dom

import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as Y from 'yjs';
import { createStore } from 'zustand/vanilla';
import {
  type ShownStrip,
  useSyncStrip,
} from '../../../../../renderer/features/share/merges/use-sync-strip.ts';
import { MeetingProvider } from '../../../../../renderer/session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../../../../renderer/session/meeting/open-meeting.ts';
import type { Merge } from '../../../../../renderer/session/sync-types.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import type { MeetingId } from '../../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../../shared/domain/time.ts';
import { fakeSync } from '../page/fake-sync.ts';

function Probe({ seen, isReader }: { readonly seen: ShownStrip[]; readonly isReader: boolean }): null {
  seen.push(useSyncStrip(isReader));
  return null;
}

/** Opens a meeting in which a value of this user lost in background sync. */
function openMeeting(isReader: boolean) {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  const [doc, at] = [new Y.Doc(), 0 as Instant];
  const sync = fakeSync('m' as MeetingId, () => at);
  const merge = (id: string, replaced: Merge['replaced'] = []): void =>
    sync.merges.setState({
      merges: [{ id, at, authors: [], returned: [], changes: [], replaced, worthAStrip: true }],
    });
  sync.reportLostValues = () => {
    merge('lost', [{ was: 'Finances', now: 'Costs' }]);
    return () => {};
  };
  const seen: ShownStrip[] = [];
  const open = { doc, sync, meeting: createStore(() => readMeeting(doc)) } as unknown as OpenMeeting;
  const root = createRoot(document.createElement('div'));
  onTestFinished(() => act(() => root.unmount()));
  act(() =>
    root.render(
      <MeetingProvider open={open}>
        <Probe {...{ seen, isReader }} />
      </MeetingProvider>,
    ),
  );
  return { seen, merge, sync };
}

test('the notice of a value that lost in background sync is shown on opening, and outlasts the next merge', () => {
  const { seen, merge } = openMeeting(false);
  act(() => merge('next'));
  expect(seen.at(-1)?.strip).toMatchObject({ merge: { id: 'lost' } });
  act(() => seen.at(-1)?.close());
  expect(seen.at(-1)?.strip).toMatchObject({ merge: { id: 'next' } });
});

test.each([
  ['a writer', false, ['offline', 'merged']],
  ['a reader', true, []],
])('whether %s is told of a dropped connection and of the merge after it', async (_, isReader, told) => {
  const { seen, merge, sync } = openMeeting(isReader);
  expect(seen.at(-1)?.strip).toMatchObject({ merge: { id: 'lost' } });
  await act(() => sync.share(['wss://relay.example.org/signal']));
  act(() => seen.at(-1)?.close());
  seen.length = 0;
  act(() => sync.status.setState({ state: 'offline' }));
  act(() => sync.status.setState({ state: 'live' }));
  act(() => merge('next'));
  expect([...new Set(seen.flatMap(({ strip }) => strip?.kind ?? []))]).toEqual(told);
});
