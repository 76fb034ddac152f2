import { expect, test } from 'vitest';
import { reportPage } from '../../../../renderer/session/desktop/report-page.ts';
import { buildFacts } from '../../../../renderer/storage/lists/meeting-summary.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import type { PageState } from '../../../../shared/ipc/shell.ts';
import { planted, plantedIn } from '../../../shared/publish/planted.ts';
import { NOW } from '../../../shared/publish/sample-record.ts';

test.each([
  ['o1', 'Opening'],
  ['sec', 'Confidential item'],
  ['i40', 'Sales'],
  ['i41', 'Confidential item'],
])('while item %s runs, the tray and the menu are told “%s”', (item, title) => {
  const run = [{ id: 'e1', type: 'start', item, at: NOW, by: 'Mara' }] as never;
  const meeting = { ...buildFacts('m' as MeetingId, { ...planted(), run }, NOW), deletedAt: null };
  const told: PageState[] = [];
  const shell = { report: async (state: PageState) => told.push(state) };
  const library = {
    settings: { watchAll: () => () => {} },
    watch: (tell: (all: unknown) => void) => {
      tell([meeting]);
      return () => {};
    },
  };
  reportPage(shell as never, library as never, () => NOW, {
    ownZone: 'UTC' as TimeZone,
    zoneChoice: 'own',
  })();
  expect(told).toMatchObject([
    { running: { title }, recent: [{ title: expect.stringMatching(/^Board meeting/) }] },
  ]);
  expect(plantedIn(JSON.stringify(told))).toEqual([]);
});
