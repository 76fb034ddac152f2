// @vitest-environment happy-dom
// Nobody reads a mixture, or one version without being told.
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { renderOutput } from '../../../../electron/cli/render-output.ts';
import { derive } from '../../../../renderer/storage/lists/derived.ts';
import { changesBetween } from '../../../../shared/doc/changes-between.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { checkRichDoc } from '../../../../shared/text/rich-text-check.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';

function disputed(line: string, isCode = false) {
  const first = new Peer(startWith([line]), 3);
  if (isCode) first.editor.commands.setCodeBlock();
  const [a, b] = [new Peer(first.saved, 1), new Peer(first.saved, 2)];
  sync(a.select('40000').type('25000'), b.select('40000').type('30000'));
  return a;
}

async function convert(peer: Peer, format: string, what = 'minutes') {
  const warnings: string[] = [];
  const command = { format, what, paper: 'A4', status: null, days: null } as never;
  const meeting = { record: readRecord(peer.doc), attachments: new Map() };
  const result = await renderOutput(meeting, command, 0 as never, (warning) => warnings.push(warning));
  if (!result.ok) throw new Error(result.error);
  const bytes =
    format === 'docx' ? (unzipSync(result.value)['word/document.xml'] as Uint8Array) : result.value;
  return { warnings, text: strFromU8(bytes).replace(/<[^>]*>|\\/g, '') };
}

test.each([
  ['md', 'minutes'],
  ['html', 'minutes'],
  ['docx', 'minutes'],
  ['csv', 'actions'],
  ['md', 'actions'],
])('%s of the %s has one version, marked, and the command line warns', async (format, what) => {
  const { text, warnings } = await convert(disputed('@ pay 40000 euros'), format, what);
  expect(text).toMatch(/pay (?:25000|30000) \[disputed\] euros/);
  expect(warnings).toEqual([expect.stringMatching(/^Conflicting edits are unresolved in '/)]);
});

test('the task report shows one side of a conflict, labelled as disputed', () => {
  const { register } = derive('m' as never, disputed('@ pay 40000 euros').doc, 0 as never);
  expect(register.actions[0]?.text).toMatch(/^pay (?:25000|30000) \[disputed\] euros$/);
});

test('History labels a conflict as disputed, comparing in either direction', () => {
  const stateOf = ({ doc }: Peer) => ({ doc, record: readRecord(doc) });
  const [before, after] = [
    stateOf(new Peer(startWith(['pay 40000 euros']), 3)),
    stateOf(disputed('pay 40000 euros')),
  ];
  for (const [from, to] of [
    [before, after],
    [after, before],
  ] as const)
    expect(JSON.stringify(changesBetween(from, to, new Map()))).toMatch(
      /pay (?:25000|30000) \[disputed\] euros/,
    );
});

test('History still says who wrote a line that is labelled', () => {
  const stateOf = ({ doc }: Peer) => ({ doc, record: readRecord(doc) });
  const before = stateOf(new Peer(startWith(['pay 40000 euros']), 3));
  const writers = new Map([1, 2].map((client) => [client, { user: `u${client}`, name: 'Ana' }]));
  const parts = changesBetween(before, stateOf(disputed('pay 40000 euros')), writers);
  expect(parts.flatMap(({ texts }) => texts.flatMap(({ lines }) => lines.flatMap(({ by }) => by)))).toEqual([
    'Ana',
  ]);
});

test('an exported code block has one side of a conflict, labelled as disputed', async () => {
  const peer = disputed('pay 40000 euros', true);
  expect(checkRichDoc(peer.content).ok).toBe(true);
  expect((await convert(peer, 'md')).text).toMatch(/```\npay (?:25000|30000) \[disputed\] euros/);
});

test('a JSON export keeps the disputed mark, and the command line warns', async () => {
  const { text, warnings } = await convert(disputed('pay 40000 euros'), 'json');
  expect(text).toContain('"disputed"');
  expect(warnings).toHaveLength(1);
});
