import { expect, test } from 'vitest';
import { actionCells } from '../../../../renderer/features/actions/model/action-cells.ts';
import { timesRows } from '../../../../renderer/features/run/times/times-rows.ts';
import { forScripts } from '../../../../renderer/session/library/exports/script-headings.ts';
import { ENGLISH } from '../../../../shared/i18n/message.ts';
import { setTranslator, t } from '../../../../shared/i18n/translate.ts';

const actions = () => actionCells([]);
const times = () => timesRows([], 'UTC' as never);

test('tables have the headings of the screen by default', () => {
  expect([actions().join(), times().join()]).toMatchInlineSnapshot(`
    [
      "No.,Action,Assigned to,With,Due,Status,Deferred to,Item,Date,Meeting,Series,Progress",
      "Date,Section,Item,Planned start,Started,Planned min,Actual min,Over min",
    ]
  `);
});

test('for scripts they have those of the first release, in any language', ({ onTestFinished }) => {
  setTranslator({ ...ENGLISH, format: () => 'translated' });
  onTestFinished(() => setTranslator(ENGLISH));
  expect(forScripts('actions', () => [...actions(), [t('common.status.done')]]).join('\n')).toBe(
    'No.,Action,Assigned to,With,Due,State,Deferred to,Item,Day,Meeting,Series,Progress\nDone',
  );
  expect(forScripts('times', times).join()).toBe(
    'Date,Block,Item,Planned start,Started,Planned min,Actual min,Over min',
  );
  expect(forScripts('decisions', () => []).join()).toBe(
    'No.,Decision,Date,Item,Meeting,In the room,Replaces,Replaced by',
  );
  expect(t('common.status.done')).toBe('translated');
});
