// @vitest-environment happy-dom
// A line means the same when it is typed, pasted or imported.
// QUORUM_LINES sets the number of random lines.

import { describe, expect, test } from 'vitest';
import { motionsIn, plainText } from '../../../../shared/domain/registers/registers.ts';
import { readActionText } from '../../../../shared/grammar/action-text.ts';
import { writingOn } from '../../../../shared/grammar/writing.ts';
import type { RichDoc } from '../../../../shared/text/rich-text.ts';
import { picker } from '../at-random/hands.ts';
import { Peer, sync } from '../merge/peer.ts';
import { fieldsIn, importLines, pasteLines, threeWays, typeLines, writer } from './three-ways.ts';

/** On a Wednesday. */
const SCENE = { names: ['Ann Lee', 'Bo Ek', 'Will Dunn', 'June Park', 'Zoé Marchal'], date: '2026-05-06' };

async function expectAll(text: string, fields: string, keeps: string): Promise<void> {
  const expected = { fields, words: expect.stringContaining(keeps) };
  expect(await threeWays(SCENE, text), text).toEqual([expected, expected, expected]);
}

test.each([
  ['[] Ann Lee — lodge the form. 08 Jun 2026', 'action Ann Lee 2026-06-08', 'lodge the form.'],
  ['TODO(bo): oil the gate', 'action Bo Ek', 'oil the gate'],
  ['Action: [Ann] oil the gate', 'action Ann Lee', 'oil the gate'],
  ['Action: AL to oil the gate', 'action Ann Lee', 'oil the gate'],
  ['Action: ann to call the bank', 'action Ann Lee', 'call the bank'],
  ['Action: oil the gate – Bo', 'action Bo Ek', 'oil the gate'],
  ['Action: oil the gate by Friday (Bo)', 'action Bo Ek 2026-05-08', 'oil the gate'],
  ['Aufgabe: Tor ölen (verantwortlich: Bo)', 'action Bo Ek', 'Tor ölen'],
  ['Tâche : Zoé graisse le portail', 'action Zoé Marchal', 'Zoé graisse le portail'],
  ['[x] Bo to oil the gate', 'action Bo Ek done', 'oil the gate'],
  ['It squeaks. Action: Bo to oil the gate', 'action Bo Ek', 'It squeaks.'],
  ['AI: Bo will oil the gate', 'action Bo Ek', 'oil the gate'],
  ['AI Bo: oil the gate', 'action Bo Ek', 'oil the gate'],
  ['AI [bo] to oil the gate', 'action Bo Ek', 'oil the gate'],
  ['[AI: Bo] oil the gate', 'action Bo Ek', 'oil the gate'],
  ['[Action - Bo] oil the gate', 'action Bo Ek', 'oil the gate'],
  ['[ACTION: Ann and Bo] - Oil the gate', 'action Ann Lee+Bo Ek', 'Oil the gate'],
  ['Action item: [name=Bo] oil the gate', 'action Bo Ek', 'oil the gate'],
  ['AI(ann, bo) - oil the gate', 'action Ann Lee+Bo Ek', 'oil the gate'],
  ['ACTION: AnnL to fix the gate', 'action Ann Lee', 'fix the gate'],
  ['TODO: oil the gate (bo)', 'action Bo Ek', 'oil the gate'],
  ['Action: Bo to oil the gate by Friday so that it shuts', 'action Bo Ek 2026-05-08', 'by Friday so'],
  ['Action: oil the gate by October', 'action 2026-10-01', 'oil the gate'],
  ['Ann moved to buy a gate, seconded by Bo. Carried.', 'motion carried by Ann Lee Bo Ek', 'buy a gate'],
  ['Motion to buy a gate passes.', 'motion carried', 'buy a gate'],
  ['Motion: buy a gate\nThe motion failed for want of a majority.', 'motion lost', 'for want of'],
  ['Action item*: Bo to oil the gate', 'action Bo Ek', 'oil the gate'],
  ['TODO for Bo and the wardens: oil the gate', 'action Bo Ek', 'and the wardens'],
  ['[Decision: the gate stays]', 'decision', 'the gate stays'],
  ['Motion: buy a gate\nVote passes for the red one with 8/9 voting yes.', 'motion carried', '8/9'],
  ['Actions: Ann and Bo to oil the gate', 'action Ann Lee+Bo Ek', 'oil the gate'],
  ['Action items: buy some oil', 'action', 'buy some oil'],
  ['Action: AL, buy some oil', 'action Ann Lee', 'buy some oil'],
  ['Motion proposed by Ann: buy a gate', 'motion by Ann Lee', 'buy a gate'],
  ['Consensus 2: the gate stays', 'decision', 'the gate stays'],
  ['#todo al: oil the gate', 'action Ann Lee', 'oil the gate'],
  ['[ACTION: Bo to oil the gate]', 'action Bo Ek', 'oil the gate'],
  ['Motion: buy a gate\nMotion: PASSES', 'motion carried', 'buy a gate'],
  ['Consensus: the gate stays', 'decision', 'the gate stays'],
  ['Motion: buy a gate\nMotion passed.', 'motion carried', 'buy a gate'],
  ['Motion: buy a gate\ncarried 5 to 2', 'motion carried 5-2-0', 'buy a gate'],
  ['Motion: buy a gate\nThe motion on the gate was defeated.', 'motion lost', 'buy a gate'],
  ['Aufgabe: Ann anrufen (Bo)', 'action Bo Ek', 'Ann anrufen'],
  ['Action: Ann portrait for the hall to be framed (Bo)', 'action Bo Ek', 'Ann portrait'],
  ['Aufgabe: Ann ölt das Tor', 'action Ann Lee', 'ölt das Tor'],
  ['Aufgabe: Angebot von Müller bis Freitag', 'action 2026-05-08', 'Angebot von Müller'],
  ['Action: Ann to sweep up. Bo to lock up by Monday.', 'action Ann Lee', 'Bo to lock up by Monday.'],
  ['Motion: buy a gate 5-2-1', 'motion carried 5-2-1', 'buy a gate'],
  ['Motion: buy a gate. All in favour?', 'motion', 'All in favour?'],
  ['Antrag: Tor kaufen\nJa: 5, Nein: 2, Enthaltungen: 1', 'motion carried 5-2-1', 'Tor kaufen'],
  ['Motion : acheter un portail\n5 voix pour, 2 voix contre', 'motion carried 5-2-0', 'un portail'],
  ['Motion: buy a gate\nSeconded by Bo.\nDefeated.', 'motion lost Bo Ek', 'buy a gate'],
  ['Motion: buy a gate\nAll in favour. Motion carried.', 'motion carried unanimous', 'buy a gate'],
])('%j is %s', expectAll);

test.each([
  ['Action: n/a', ''],
  ['Beschluss: keiner', ''],
  ['AI: friend or foe?', ''],
  ['AI Act: what changes for us', ''],
  ['Action plans are overrated', ''],
  ['Action: June accounts need checking', 'action'],
  ['Action: Will have to wait for the part', 'action'],
  ['Action: Ann to be invited', 'action'],
  ['Action: thank Bo for the cake', 'action'],
  ['Action: keep the gate shut until Friday', 'action'],
  ['Aufgabe: Ann anrufen', 'action'],
  ['Aufgabe: Ann Lee eine Mail schicken', 'action'],
  ['Aufgabe: Halle reservieren von Montag bis Freitag', 'action'],
  ['Aufgabe: Halle reservieren vom 3. bis 5. Juni', 'action'],
  ['Tarea: reservar la sala desde el lunes hasta el viernes', 'action'],
  ['Action: book the hall from Monday until Friday', 'action'],
  ['Aufgabe: Mietvertrag verlängern bis 31.12.2028', 'action'],
  ['Action: réserver la salle pour le 14 juin', 'action'],
  ['Tarea: comprar las entradas para el 14 de junio', 'action'],
  ['Action: send the letter, not by Friday', 'action'],
  ['Action: replace the report written by August', 'action'],
  ['Action: cut the fee by 1/2', 'action'],
  ['Action: ring two weeks before 31 Oct', 'action'],
  ['Action: get it signed by June', 'action'],
  ['[Action: everyone] oil the gate', 'action'],
  ['Motion: open the gate 8-6', 'motion'],
  ['Motion: that the report be read and approved', 'motion'],
  ['Motion: lost and found goes to the shed', 'motion'],
  ['Motion: buy the gate, approved by the insurer', 'motion'],

  ['Motion: none', ''],
  ['Motion to buy a gate will be put next week.', ''],
  ['Action: none. It can wait.', ''],
  ['Actions: review of last month', ''],
  ['Motion: None made.', ''],
  ['Antrag: keiner', ''],
  ['No motion was made.', ''],
])('%j gains nothing and loses no word', (text, fields) =>
  expectAll(text, fields, fields ? text.replace(/^\w+: /, '') : text),
);

test.each([
  'The motion failed to address costs.',
  'The motion lost its sponsor.',
  'The motion deferred payment.',
  'The motion referred to costs.',
  'The motion approved 5 members.',
  'The motion sensor failed.',
  'The motion at the county AGM was defeated.',
  'Der Antrag bei der Stadt wurde abgelehnt.',
  'Antrag auf Fördermittel wurde von der Stadt abgelehnt.',
  'The motion was not withdrawn.',
  'Lost and found is in the shed.',
  'Agreed with Bo.',
  'Vote on the hours 9-5 is next.',
  'Gate no 5 opens 9-5.',
])('%j is no result', async (line) => {
  await expectAll(`Motion: buy a gate\n${line}`, 'motion', line);
  expect(fieldsIn(await importLines(SCENE, `Motion: buy a gate\n${line}\nMotion carried.`))).toEqual([
    'motion carried',
  ]);
});

test.each(['Mr Lee to oil the gate', 'Herr Lee ölt das Tor', 'oil the gate (Mr Lee)'])(
  'in %j, Ann Lee is only offered',
  (words) => {
    for (const way of [typeLines, pasteLines]) {
      const { content } = way(writer(SCENE), `Action: ${words}`);
      expect([fieldsIn(content), plainText(content)]).toEqual([['action'], expect.stringContaining(words)]);
    }
    expect(
      readActionText(words, writingOn(null, [{ id: 'a' as never, name: 'Ann Lee' }])).guessed,
    ).toHaveLength(1);
  },
);

test('an amendment is the same typed and pasted', () => {
  const text = 'Motion: buy ten gates\nAmendment: buy five gates 4-2-0\nMotion carried 5-1-0';
  for (const way of [typeLines, pasteLines]) {
    const doc = way(writer(SCENE), text).editor.getJSON() as RichDoc;
    expect(fieldsIn(doc)).toEqual(['motion carried 5-1-0', 'motion carried 4-2-0']);
    expect(plainText(motionsIn(doc)[0]?.worded ?? [])).toBe('buy five gates');
  }
});

describe('the three ways agree on lines put together at random', () => {
  const pick = picker(Number(process.env.QUORUM_SEED ?? 1));
  const one = <T>(...list: T[]): T => list[pick(list.length)] as T;
  /** The text, its fields, and words that stay. */
  type Case = readonly [string, readonly string[], string];

  function action(): Case {
    const label = one(
      'Action: ',
      'TODO: ',
      'AI: ',
      '[ ] ',
      '- [ ] ',
      'Action - ',
      'Tarea: ',
      'It is old. ACTION: ',
    );
    const [name, who] = one(['Ann', 'Ann Lee'], ['Will', 'Will Dunn'], ['Bo Ek and June', 'Bo Ek+June Park']);
    const task = one('paint the hall', 'ask Zoé about the keys', 'sort the May post');
    const [words, owner] = one(
      [`${label}${name}${one(' to ', ' will ', ': ', ' — ', ' - ')}${task}`, who],
      [`${label}${task} (${name})`, who],
      [`[${one('AI: ', 'Action - ')}${name}] ${task}`, who],
      // Without an owner, "AI:" may be only an offer.
      [label.replace('AI', 'Task') + task, ''],
    );
    const [when, due] = one(
      ['', ''],
      [' by Monday', '2026-05-11'],
      [' by August', '2026-08-01'],
      [' bis 3.6.', '2026-06-03'],
      ['. 9 Jun 2026', '2026-06-09'],
    );
    return [words + when, ['action', owner, due], task];
  }

  function decision(): Case {
    const label = one(
      'Decision: ',
      'Agreed: ',
      'RESOLVED, ',
      'Beschluss: ',
      'Décision : ',
      'It is old. Decision: ',
    );
    const words = one('the hall stays shut', 'Ann will paint the hall', 'retry failed payments by Monday');
    const [below = ''] = one([], ['\nThe motion failed to address costs.'], ['\nBo likes red.']);
    return [label + words + below, ['decision'], words];
  }

  function motion(): Case {
    const wording = one('buy a gate', 'replace the lost keys', 'open the hall 9-5 in May');
    const [moved, people] = one(
      [one('Motion: ', 'Antrag: ', 'Moción: ', 'Motion to ') + wording, ''],
      [`Ann moved to ${wording}, seconded by Bo`, 'by Ann Lee Bo Ek'],
    );
    const [said, result] = one(
      [one('Carried', 'Motion passed', 'The motion was adopted', 'Angenommen'), 'carried'],
      [one('Carried unanimously', 'All in favour', 'Adoptée à l’unanimité'), 'carried unanimous'],
      [
        one('5-2-1', 'Vote: 5 for, 2 against, 1 abstention', 'Ja: 5, Nein: 2, Enthaltungen: 1'),
        'carried 5-2-1',
      ],
      [one('Carried 5 to 2', '5 voix pour, 2 voix contre'), 'carried 5-2-0'],
      [one('Defeated', 'Not carried', 'The motion did not pass', 'Rechazada'), 'lost'],
      [one('Lost 2-5', 'The motion failed, 2-5'), 'lost 2-5-0'],
      [one('Withdrawn', 'Ann withdrew the motion'), 'withdrawn'],
      [one('Postponed', 'Tabled until May'), 'postponed'],
      [one('The motion failed to address costs', 'The motion was tabled', 'All in favour?'), ''],
    );
    const isNamed = /motion|carried|\d/i.test(said);
    const glue = one('. ', '\n', ...(isNamed ? ['\nBo likes red.\n'] : []));
    return [moved + glue + said, ['motion', result, people], wording];
  }

  test.each([action, decision, motion].map((make) => [make.name, make] as const))('%s', async (_, make) => {
    for (let run = 0; run < Number(process.env.QUORUM_LINES ?? 10); run += 1) {
      const [text, fields, keeps] = make();
      await expectAll(text, fields.filter(Boolean).join(' '), keeps);
    }
  });
});

describe('a reading', () => {
  const LINE = 'Action: Ann to oil the gate';

  test.each(['Backspace', 'Ctrl-z'])('is taken back by %s, and Enter then leaves the words', (key) => {
    const peer = typeLines(writer(SCENE), LINE).press(key).press('Enter');
    expect([fieldsIn(peer.content), peer.outline[1]]).toEqual([
      ['action'],
      expect.stringContaining('Ann to oil'),
    ]);
  });

  test.each(['Backspace', 'Ctrl-z'])('of pasted lines is taken back by %s', (key) => {
    const peer = pasteLines(writer(SCENE), `${LINE}\nDecision: wait`);
    expect(fieldsIn(peer.content)).toEqual(['action Ann Lee', 'decision']);
    expect(peer.press(key).outline.slice(1)).toEqual([LINE, 'Decision: wait']);
  });

  test('leaves a line whose label was taken back', () => {
    const peer = typeLines(writer(SCENE).type('Action: ').press('Backspace'), 'Ann to oil the gate');
    expect(peer.outline[1]).toBe(LINE);
  });

  test('leaves what somebody else wrote', () => {
    const author = writer(SCENE).type('AI: Ann to oil the gate');
    const reader = new Peer(author.saved, 2);
    reader.host = author.host;
    sync(author, reader.after('gate').press('Enter'));
    expect(fieldsIn(author.content)).toEqual([]);
  });

  test('leaves words that are pasted into a line', () => {
    expect(fieldsIn(pasteLines(writer(SCENE).type('He wrote '), LINE).content)).toEqual([]);
  });

  test('takes pasted lines out of their list, and leaves the caret at the end', () => {
    const peer = pasteLines(writer(SCENE), `- first\n- ${LINE}\n- Decision: wait\n- last`).type('!');
    expect([fieldsIn(peer.content), peer.outline.at(-1)]).toEqual([
      ['action Ann Lee', 'decision'],
      '- last!',
    ]);
  });

  test.each([
    ['Action: Wanda will oil the gate', 'action', 'action Wanda'],
    ['Action: Will oil the gate', 'action', 'action Will Dunn'],
    ['Ann to oil the gate by Friday', undefined, 'action Ann Lee 2026-05-08'],
  ])('that is not sure is offered: %s', (line, before, after) => {
    const peer = writer(SCENE, true);
    typeLines(peer, line);
    expect(fieldsIn(peer.content)[0]).toBe(before);
    expect(fieldsIn(peer.press('Alt-Enter').content)).toEqual([after]);
  });
});
