import { beforeEach, expect, test, vi } from 'vitest';
import { canExtendSeries } from '../../../../renderer/session/access/series-link.ts';
import { hasUndelivered } from '../../../../renderer/session/access/undelivered.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { NO_ROOM } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { readMemories } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { addTask } from '../../../../renderer/session/series/task-list.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { date } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { type Device, eventually } from './team.ts';
import { memberOf, plan, startSharedWeekly } from './weekly-team.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

const ACTS = {
  'writes in the next meeting': (device, series) => plan(device, series, '2030-01-08'),
  'starts the series’ task list': ({ services }, series) =>
    addTask(services, series, { text: 'Call', assignees: [], due: null }),
  'only opens the next meeting': async (device, series) =>
    (await device.open(occurrenceId(series, date('2030-01-08')))).dispose(),
} satisfies Record<string, (device: Device, series: MeetingId) => Promise<unknown>>;

test.each([
  ['writes in the next meeting', null, true],
  ['writes in the next meeting', 'view', true],
  ['starts the series’ task list', null, true],
  ['only opens the next meeting', null, false],
] as const)('an editor who %s offline and gets the role %s is warned: %s', async (act, role, isWarned) => {
  const { ana, ben, id, open, seriesId } = await startSharedWeekly();
  const { key } = await memberOf(ana, seriesId, 'Ben');
  for (const device of [ana, ben]) await memberOf(device, id, 'Ben');
  const warns = async (): Promise<boolean> => {
    const memories = await readMemories(ben.library);
    return hasUndelivered(await listMeetings(ben.library), [id], (each) => memories.get(each) ?? NO_ROOM);
  };
  ben.setNetwork(false);
  await ACTS[act](ben, seriesId);
  expect(await warns()).toBe(false);
  await open.sync.changeAccess({ roles: { [key]: role } });
  ben.setNetwork(true);
  await eventually(async () => (await ben.room(id))?.newRole).toBe(role ?? 'none');
  await eventually(async () => canExtendSeries(await ben.room(seriesId))).toBe(false);
  expect(await warns()).toBe(isWarned);
});
