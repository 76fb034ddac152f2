import { beforeEach, describe, expect, test, vi } from 'vitest';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import type { EventId, ItemId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { refuseWrites } from '../../storage/test-db.ts';
import { newId, startTestSession, testPage } from '../test-session.ts';

beforeEach(() => {
  testPage();
});

const listed = ({ versions }: OpenMeeting) =>
  (versions.list.getState().versions ?? []).map(({ why, name, by }) => `${name || why} by ${by}`);
const title = ({ meeting }: OpenMeeting) => meeting.getState().meta.title;

describe('the history of an open meeting', () => {
  test('has a version of its start and of its end, and none of a press that was taken back', async () => {
    const { open: openIt, now } = await startTestSession();
    const open = await openIt();
    const press = (event: object): EventId => {
      const id = newId() as EventId;
      appendRunEvent(open.doc, { id, at: now(), by: 'Tomo', ...event } as never);
      return id;
    };
    press({ type: 'start', item: 'a' as ItemId });
    await vi.waitUntil(() => listed(open).length === 1);
    const end = press({ type: 'end' });
    await vi.waitUntil(() => listed(open).length === 2);
    press({ type: 'undo', event: end });
    await open.versions.refresh();
    expect(listed(open).toSorted()).toEqual(['end by Tomo', 'start by Tomo']);
  });

  test('has no version of a start that was long ago when this computer heard of it', async () => {
    const { open: openIt, now } = await startTestSession();
    const open = await openIt();
    const press = { id: 'start' as EventId, at: (now() - 600_000) as Instant, by: 'Tomo' };
    appendRunEvent(open.doc, { ...press, type: 'start', item: 'a' as ItemId });
    appendRunEvent(open.doc, { ...press, id: 'end' as EventId, at: now(), type: 'end' });
    await vi.waitUntil(() => listed(open).length > 0);
    await open.versions.refresh();
    expect(listed(open)).toEqual(['end by Tomo']);
  });

  test('has a version of what long work apart came to, and none of a short cut', async () => {
    const open = await (await startTestSession()).open();
    const merge = (worthAStrip: boolean) => {
      const one = {
        id: newId(),
        at: 0 as Instant,
        authors: ['Tomo'],
        returned: [],
        changes: [],
        worthAStrip,
      };
      open.sync.merges.setState(({ merges }) => ({ merges: [...merges, one] }));
    };
    merge(true);
    await vi.waitUntil(() => listed(open).length === 1);
    editMeta(open.doc, { title: 'Later' });
    merge(false);
    await open.versions.keep('named', 'Agreed');
    expect(listed(open).toSorted()).toEqual(['Agreed by Mara Okafor', 'merged by ']);
  });

  test('keeps what is there before it restores, and undo takes the restore back', async () => {
    const open = await (await startTestSession()).open();
    await open.versions.keep('named', 'Agreed');
    editMeta(open.doc, { title: 'Later' });
    const [agreed] = open.versions.list.getState().versions ?? [];
    const step = await open.versions.restore(agreed?.id ?? '');
    expect(title(open)).toBe('Planning');
    expect(listed(open).toSorted()).toEqual(['Agreed by Mara Okafor', 'restore by Mara Okafor']);
    expect(open.undo.undo(step ?? undefined)).toBe(true);
    expect(title(open)).toBe('Later');
    await open.versions.restore(agreed?.id ?? '');
    expect(await open.versions.restore(agreed?.id ?? '')).toBeNull();
  });

  test('changes nothing when what is there cannot be kept', async () => {
    const open = await (await startTestSession()).open();
    await open.versions.keep('named', 'Agreed');
    const [agreed] = open.versions.list.getState().versions ?? [];
    const allow = refuseWrites('QuotaExceededError');
    editMeta(open.doc, { title: 'Later' });
    await expect(open.versions.restore(agreed?.id ?? '')).rejects.toThrow(/disk is full/);
    expect(title(open)).toBe('Later');
    allow();
    open.saving.getState().retry();
  });
});
