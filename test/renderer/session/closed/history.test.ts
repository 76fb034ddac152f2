import { beforeEach, expect, test } from 'vitest';
import { moveMinutes } from '../../../../shared/doc/commands/move-minutes.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { present } from '../../../shared/doc/peers.ts';
import { action, para } from '../../../shared/publish/sample-record.ts';
import { startDevice } from '../access/team.ts';
import { date, NEWS } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { boardRecord, closeFor, PAY } from './board.ts';

beforeEach(() => void testPage());

test('an action item that moved into a closed session is in no earlier version, whether read, copied or restored', async () => {
  const ana = await startDevice('Ana');
  const open = await ana.open(await ana.library.create((doc) => writeRecord(doc, boardRecord())));
  const news = present(itemText(open.doc, NEWS, 'minutes'));
  const content = [para('Rota agreed.'), action('raise', 'Raise', { due: date('2030-02-05') })];
  writeRichText(news, { type: 'doc', content });
  await open.versions.keep('named', 'Before');
  const { id } = present(open.versions.list.getState().versions?.find(({ name }) => name === 'Before'));
  const segment = present(layoutOf(news).lines[1]?.segments[0]).id;
  moveMinutes(open.doc, { item: NEWS, segment }, PAY, 'below');
  await closeFor(open, []);

  const read = readRecord(await open.versions.read(id));
  const copied = await ana.library.readWith(await ana.library.copyOfVersion(id), readRecord);
  await open.versions.restore(id, NEWS);
  for (const record of [read, copied, readRecord(open.doc)]) {
    expect(JSON.stringify(record)).toContain('Rota agreed.');
    expect(JSON.stringify(record)).not.toMatch(/Raise|2030-02-05/);
  }
});
