// @vitest-environment happy-dom
// A conversion never changes what a sentence means. In doubt the words stay, with an offer.

import { describe, expect, test } from 'vitest';
import { typeText } from '../../../../renderer/editor/input/type-text.ts';
import { date } from '../../../shared/doc/peers.ts';
import type { Peer } from '../merge/peer.ts';
import { fieldsIn, pasteLines, threeWays, typeLines, writer } from './three-ways.ts';

/** The date is a Tuesday. */
const SCENE = { names: ['Mia Holt (MHO)', 'Mark Ode', 'Ravi Shah', 'Quinn Bell'], date: '2027-01-05' };
const MOVED = 'motion carried by Ravi Shah Mia Holt';

/** The fields and the words of what was written. */
function written({ content, editor }: Peer): [string, string] {
  const lines = editor.state.doc.children.slice(1).map(({ textContent }) => textContent);
  return [fieldsIn(content).join('; '), lines.join('\n').trim()];
}

describe.each([
  ['key by key', /./gs, (peer: Peer, key: string) => (key === '\n' ? peer.press('Enter') : peer.type(key))],
  ['in composed words', /\S+|\s/g, (peer: Peer, word: string) => typeText(peer.editor.view, word)],
])('%s', (_, unit, enter) => {
  async function write(text: string, peer = writer(SCENE, true)): Promise<Peer> {
    peer.editor.view.focus();
    // Each input event is a task of its own.
    for (const [piece] of `${text}\n`.matchAll(unit)) await enter(peer, piece);
    return peer;
  }

  test.each([
    'M: yeah, agreed',
    'Q: fine by me',
    'F: 9\nN: 1\nA: 0',
    'n: 1\na: 0',
    'A: red\nD: blue\nT: or green\nI: no',
    'Decision: do we wait?',
    'Decision: we have no consensus on this',
    'AI: the models are getting better',
    'DECISION (for now):',
    'Resolution: Vote failed',
    'Beschluss: Antrag abgelehnt',
    'Agreed: nothing yet',
    'Motion to adjourn was not made',
    'That could be used later.',
    'Ravi moved that call to Monday',
    'Last year Ravi made a motion to sell',
    'Ravi stellt den Antrag bei der Stadt',
    '[x] Mia Holt\n[ ] Noor Aziz (Acme)',
    '[x] Mia Holt - Wētā Limited\n[ ] Ravi Shah - Academy of Arts and Sciences\n[x] Mark Ode - rawfile Representative',
    '[ ] Noor Aziz -Acme\n[ ] ~Quinn Bell~\n[ ] Noor Aziz for Mia Holt, Acme\n[ ] TBD, Acme Inc.',
    '[ ] TODO',
    'TODO items:',
    'Dinner is 40 /head\nHire is 15 /table\nSee /info\nIt costs 5 /h',
    'Kitchen\n/\nThe key is back',
    'd: shall we ask?\nd: maybe we wait. It is late.',
    'Motion to accept cannot be put, as too few are here.',
    '[x] (MHO) Summer fair\n[ ] Ravi: Roof status?\n[x] Mark: The new van has arrived',
    '[ ] https://example.org/plan\n[ ] Tried the key, but it sticks\n[ ] Sell the van?',
    '[x] Update on the roof\n[x] (MHO) Fair announced: August 4, 2027\n[ ] About the shed',
    'ACTION Items Arising\nACTION points',
    'Action: (Who?)',
    'Resolution: Not applicable.',
    'Resolution: Passed.',
    'Members keep their keys unless otherwise motioned by the board.',
    'Proposed: Ravi, Second: Mia, Approved',
    'Upon motion duly made and seconded all were in favor.',
    'Ravi made a motion to sell. Motion carried. Motion by Ravi, second by Mia to paint the hall.',
    'The hall /\nthe shed',
    'Motioned: Ravi\nSeconded: Mia',
    'Motion: Ravi; Second: Mia; Vote: unanimous',
    'These small changes are motioned for a vote without discussion.',
    'We should close that meeting, for which I have made a motion above.',
    '[x] @naziz\n[ ] @oli-b2',
    'a: keep it as it is\nb: move it\nc: close it\nd: sell it',
    '[x] Das Protokoll wird angenommen.',
    'Action: Mia.',
    '[x] Talks will be an hour long',
    'Motion: Mia\nSecond: Ravi\nApproved',
    'Motion: no motion needed, it was only a question',
    'Action: Left for the next meeting, for lack of time.',
    'Consensus: see the list below',
    'Ravi Shah, proposed by Mia Holt, seconded by Mark Ode.',
    'Noor Aziz stands (proposed: Mia, seconded: Mark)',
    'There was one nomination, Noor (proposed: Mia, seconded: Mark)',
    'Accepted - Mia moves, Ravi seconds',
    'Moved by | Seconded by | Status\nMia | Ravi | Accepted',
  ])('%j stays text', async (text) => {
    expect(written(await write(text))).toEqual(['', text]);
  });

  test.each([
    ['@mia has sent us tests', '', 'Mia Holt has sent us tests'],
    ['@mho: yes', '', 'Mia Holt: yes'],
    ['@mi\n: yes', '', 'Mia Holt: yes'],
    ['a: @mho ask @ravi for keys', 'action Mia Holt', 'ask Ravi Shah for keys'],
    ['m: Buy a van', 'motion', 'Buy a van'],
    ['m: Buy a van /', 'motion', 'Buy a van /'],
    ['a: call /', 'action', 'call /'],
    ['[ ] Mia Holt - call Noor', 'action Mia Holt', 'call Noor'],
    ['[] Mia Holt - new keys', 'action Mia Holt', 'new keys'],
    ['[ ] @mia new keys', 'action Mia Holt', 'new keys'],
    ['[ ] new keys by Friday', 'action 2027-01-08', 'new keys'],
    ['[x] Mia will varnish doors', 'action Mia Holt done', 'varnish doors'],
    ['[ ] Noor: bring keys', 'action', 'Noor: bring keys'],
    ['ACTION POINT Mia to call', 'action Mia Holt', 'call'],
    ['ACTION POINT, Mia to call', 'action Mia Holt', 'call'],
    ['m: Sell\nAll in favour?\n3-1', 'motion carried 3-1-0', 'Sell\nAll in favour?'],
    ['m: Sell\nThe chair called the vote:\n3-1', 'motion carried 3-1-0', 'Sell\nThe chair called the vote:'],
    ['m: Sell\nThen we voted on it.\n3-1', 'motion carried 3-1-0', 'Sell\nThen we voted on it.'],
    [
      'm: Sell the boat\nm: Sell the shed\nOn the boat:\n5-2\nOn the shed:\n1-6',
      'motion; motion lost 1-6-0',
      'Sell the boat\nSell the shed\nOn the boat:\n5-2\nOn the shed:',
    ],
    ['a: pay 5 /d', 'action', 'pay 5 /d'],
    ['We wait /decision\n', 'decision', 'We wait'],
    ['[x] @mia joined late', '', '[x] Mia Holt joined late'],
    ['[ ] @ravi (apologies)', '', '[ ] Ravi Shah (apologies)'],
    ['[x] @Mia \n[ ] @Ravi \n', '', '[x] Mia Holt\n[ ] Ravi Shah'],
    ['[] @mia late fees', 'action Mia Holt', 'late fees'],
    ['[ ] varnish the doors', 'action', 'varnish the doors'],
    ['[ ] Türen streichen', 'action', 'Türen streichen'],
    ['[ ] repeindre les portes', 'action', 'repeindre les portes'],
    ['[ ] pintar las puertas', 'action', 'pintar las puertas'],
    ['a: the form is due in 9 days', 'action 2027-01-14', 'the form is due in 9 days'],
    ['a: Mia to call. Done', 'action Mia Holt done', 'call.'],
    ['TODO for a later meeting: pick a host', 'action', 'for a later meeting: pick a host'],
    ['m: Sell Status: Approved', 'motion carried', 'Sell Status: Approved'],
    [
      'm: Sell. Motion carried. Motion by Ravi, second by Mia to paint the hall.',
      'motion',
      'Sell. Motion carried. Motion by Ravi, second by Mia to paint the hall.',
    ],
    ['Motion: "Resolved, that we buy a van."', 'motion', '"Resolved, that we buy a van."'],
    [
      'm: Resolved, the board buys a van\nPassed: 3-1',
      'motion carried 3-1-0',
      'Resolved, the board buys a van',
    ],
    ['m: Sell\nMotion: Ravi; Second: Mia; Carried', 'motion', 'Sell\nMotion: Ravi; Second: Mia; Carried'],
    ['m: Sell\nResolved, unanimously', 'motion carried unanimous', 'Sell'],
    [
      'm: Add this rule\nThe board may, by resolution adopted by a majority, form a committee.',
      'motion',
      'Add this rule\nThe board may, by resolution adopted by a majority, form a committee.',
    ],
    ['Decision: open at nine', 'decision', 'open at nine'],
    ['Motion: Buy a van. Moved by Ravi, seconded by Mia. Carried', MOVED, 'Buy a van.'],
    ['m: Buy a van (moved by Ravi, seconded by Mia), carried', MOVED, 'Buy a van'],
    ['m: Buy a van\nMoved by Ravi. Seconded by Mia. Carried', MOVED, 'Buy a van'],
    ['Antrag: Bus kaufen. Gestellt von Ravi, unterstützt von Mia. Angenommen', MOVED, 'Bus kaufen.'],
    ['Motion : Un bus. Proposée par Ravi, appuyée par Mia. Adoptée', MOVED, 'Un bus.'],
    ['Moción: Un bus. Propuesta por Ravi y secundada por Mia. Aprobada', MOVED, 'Un bus.'],
    ['Ravi moved to paint it\nMia seconded.\nCarried', MOVED, 'to paint it'],
    [
      'm: Sell. Moved by Ravi, seconded by Noor',
      'motion by Ravi Shah',
      'Sell. Moved by Ravi, seconded by Noor',
    ],
    ['m: Sell\nSeconded by Mia, with regret', 'motion', 'Sell\nSeconded by Mia, with regret'],
    [
      'm: Sell\nRavi moved to paint it\nWhy?\nCarried',
      'motion',
      'Sell\nRavi moved to paint it\nWhy?\nCarried',
    ],
    ['m: Sell\nNoor moves to wait. Carried', 'motion', 'Sell\nNoor moves to wait. Carried'],
    ['m: Sell\n3-1\nResolution: Vote passed', 'motion carried 3-1-0', 'Sell\nResolution: Vote passed'],
    ['m: Sell\nResolution: Vote failed', 'motion lost', 'Sell'],
    [
      'm: Sell\n3-1\nResolution: Vote passed to sell',
      'motion carried 3-1-0',
      'Sell\nResolution: Vote passed to sell',
    ],
    ['Resolved: the printer bug', '', 'Resolved: the printer bug'],
    ['Resolved: fix the printer bug', 'decision', 'fix the printer bug'],
    ['Decision: approved', 'decision', 'approved'],
    ['m: Sell\n## Accounts\nApproved unanimously', 'motion', 'Sell\nAccounts\nApproved unanimously'],
    ['m: Sell\n## Discussion\n## Vote\n3-1', 'motion carried 3-1-0', 'Sell\nDiscussion\nVote'],
    ['a: @Mia’s laptop needs repair', 'action', '@Mia’s laptop needs repair'],
    ['a: Ravi will not do it, find somebody', 'action', 'Ravi will not do it, find somebody'],
    ['a: Mia to ask why it was not paid by Friday', 'action Mia Holt', 'ask why it was not paid by Friday'],
    ['a: call by Friday by 15 February', 'action 2027-02-15', 'call'],
    ['[ ] get the budget approved', 'action', 'get the budget approved'],
    ['a: Mia to call\nb: then write', 'action Mia Holt', 'call\nb: then write'],
    ['TODO for next meeting: pick a host', 'action', 'for next meeting: pick a host'],
    ['a: call by Friday afternoon', 'action 2027-01-08', 'call by Friday afternoon'],
    ['a: call by Friday 5pm by 15 February', 'action 2027-02-15', 'call'],
    ['a: call by August', 'action 2027-08-01', 'call by August'],
    ['a: act as chair until end of April', 'action 2027-04-30', 'act as chair until end of April'],
    ['a: post it by next week (January 15th)', 'action 2027-01-15', 'post it by next week (January 15th)'],
    [
      'Motion to not fix it at this time was approved.\nThe other bug\nMotion not approved.',
      'motion',
      'Motion to not fix it at this time was approved.\nThe other bug\nMotion not approved.',
    ],
    [
      'm: Sell. Upon voice vote, the motion carried unanimously.',
      'motion carried unanimous',
      'Sell. Upon voice vote, the motion carried unanimously.',
    ],
    ['m: Sell. Ask for cash, carried', 'motion carried', 'Sell. Ask for cash'],
    ['a: report by December 2027', 'action 2027-12-01', 'report by December 2027'],
    ['m: Sell, all agreed.', 'motion carried', 'Sell, all agreed.'],
    [
      'm: Sell\nMia suggested that we wait.\n3-1',
      'motion carried 3-1-0',
      'Sell\nMia suggested that we wait.',
    ],
    [
      'm: Ravi proposed a loan. Then a motion was made by Mark, seconded by Mia, to give it.',
      'motion Mia Holt',
      'Ravi proposed a loan. Then a motion was made by Mark, seconded by Mia, to give it.',
    ],
    ['[x] @mia\n', '', '[x] Mia Holt'],
    ['Action: @mia\n', '', 'Action: Mia Holt'],
    ['a: @mia\n', '', 'a: Mia Holt'],
    ['Action: @noor - fix it', 'action Noor', 'fix it'],
    ['Action: @mia - fix it', 'action Mia Holt', 'fix it'],
    ['a: check the sum (not sure ~ @mia)', 'action', 'check the sum (not sure ~ Mia Holt)'],
    ['[ACTION - Noor] - write it up', 'action', '[ACTION - Noor] - write it up'],
    ['[ACTION - Mia] - write it up', 'action Mia Holt', 'write it up'],
    ['a: get both forms (5 and 2) done and signed', 'action', 'get both forms (5 and 2) done and signed'],
    ['m: Sell\nAccepted - Ravi moves, Mia seconds', MOVED, 'Sell'],
    ['m: Sell\nThe roof\nMotion: Mia\nCarried', 'motion', 'Sell\nThe roof\nMotion: Mia\nCarried'],
    [
      'm: Sell. Moved by Ravi\nThe roof\nMoved by Mia. Carried',
      'motion by Ravi Shah',
      'Sell.\nThe roof\nMoved by Mia. Carried',
    ],
    [
      'm: Sell\nThe following motion was put:\nPaint it\nThe motion was carried.',
      'motion',
      'Sell\nThe following motion was put:\nPaint it\nThe motion was carried.',
    ],
    ['Be it resolved that we sell\nVote: 1 in favor, 4 opposed', 'motion lost 1-4-0', 'that we sell'],
    ['Be it resolved that we sell\nCarried', 'decision', 'that we sell\nCarried'],
    ['d: No van\nVote: 1 in favor, 4 opposed', 'decision', 'No van\nVote: 1 in favor, 4 opposed'],
  ])('%j is %j', async (text, fields, words) => {
    expect(written(await write(text))).toEqual([fields, words]);
  });

  test.each([
    'Cllr Aziz proposed that we write to the police. Carried',
    'Cllr Aziz proposed that we write to the police.\nCarried',
    'Why?\nA request for a bench by the pond - unanimously approved.',
    'a: red\nb: green\n3-2',
    'Ravi asked for a vote on postponing it to March.\n5-2',
    'So we voted on the roof.\nCarried 5-2',
    'How many weeks will it take to sell?\n3-4',
    'On the boat:\n5-2',
    'The hours would be\n2-5',
    'Mia asked for a break.\nAgreed unanimously',
    'Why?\nWe talked of a newsletter. Unanimously agreed',
    'Noor offered an amendment to rent it out instead.\nMotion carried.',
  ])('%j gives the motion above no result', async (below) => {
    expect(written(await write(`m: Sell\n${below}`))).toEqual(['motion', `Sell\n${below}`]);
  });

  test.each(['Vote on the main motion:', 'The amendment was not seconded.', 'Back to the original motion.'])(
    'a count below %j is not the amendment’s',
    async (line) => {
      const text = `${line}\n2-1`;
      expect(written(await write(`m: Sell\nAmendment: Let\n${text}`))).toEqual([
        'motion; motion',
        `Sell\nLet\n${text}`,
      ]);
    },
  );

  test.each(['Carried unanimously', 'After that, the motion was carried.', 'We voted: 3 for, 1 against'])(
    '%j gives it one after a discussion',
    async (below) => expect(written(await write(`m: Sell\nWhy?\n${below}`))[0]).toMatch(/^motion carried/),
  );

  test.each([
    ['[ ] Mia Holt - new keys for the shed', 'action Mia Holt', 'new keys for the shed'],
    ['M: Buy a van, carried', 'motion carried', 'Buy a van'],
    ['A: Mia to call by Friday', 'action Mia Holt 2027-01-08', 'call'],
    ['Ravi moved to paint it', 'motion by Ravi Shah', 'to paint it'],
  ])('%j is offered', async (text, fields, words) => {
    const peer = await write(text);
    expect(written(peer)).toEqual(['', text]);
    expect(written(peer.press('Alt-Enter'))).toEqual([fields, words]);
  });

  test.each([' by 15 February', ' bis 15. Februar', ' pour le 15 février', ' para el 15 de febrero'])(
    '%j replaces a due date, and Backspace brings the old one back',
    async (words) => {
      const peer = await write(words, (await write('a: call by Friday')).after('call'));
      expect(written(peer)).toEqual(['action 2027-02-15', 'call']);
      expect(written(peer.press('Backspace'))).toEqual(['action 2027-01-08', `call${words}`]);
    },
  );
});

test('a deadline that was in the words already does not replace a picked date', () => {
  const peer = writer(SCENE).type('a: call by Friday so that');
  peer.editor.commands.updateAttributes('actionItem', { due: '2027-03-01' });
  expect(written(typeLines(peer, ' we know'))[0]).toBe('action 2027-03-01');
});

test.each([
  'Ravi moved to support last month',
  'Decision: TBD',
  'Decision: deferred to the next meeting',
  'Consensus: not reached',
  'Action: TBC',
  'Beschluss: noch offen',
  'Décision : à définir',
  'Acuerdo: pendiente',
])('%j is text when typed, pasted or imported', async (words) => {
  expect(await threeWays(SCENE, words)).toEqual(Array(3).fill({ fields: '', words }));
});

test.each([
  'Straw poll: 3 for, 1 against',
  'How many weeks?\n3-4',
  'Ravi asked for a vote on postponing it.\n5-2',
  'We took a straw poll.\n3 for, 1 against',
  'Stimmungsbild: 3 dafür, 1 dagegen',
  'Vote on the shed:\nVote: 1 in favor, 3 opposed',
  'Vote on the shed: 3 for, 1 against',
  'Ravi moved to table the motion\nCarried',
  'Ravi moved to amend the motion\nCarried',
  'Another motion was raised about the shed.\nVote: 3 for, 1 against',
  'The first motion carried 3-1',
  'Last year the vote was 4-1',
  'In 2019 the vote was 4-1',
  'Letztes Jahr war die Abstimmung 4-1',
  'Ravi wanted to refer it to the committee.\nCarried 4-1',
  'Candidates: Mia, Ravi\n2-3',
  'No (unanimous)',
  'Vote: no, unanimous',
  'Vote: no. Unanimous.',
  'The board voted no, unanimously',
  '5 against (unanimous)',
  '5 votes no (unanimous)',
  'All opposed (unanimous)',
  'Nein, einstimmig',
  'Ravi thanked the caterers (unanimous)',
  'Vote on closing the debate:\n5 in favour, 0 opposed',
  'Ravi asked for a secret ballot, and we voted on that first.\nCarried 3-2',
  'The sister club voted on this last year.\nTheir result:\n4-1',
])('%j gives the motion above no result when typed, pasted or imported', async (below) => {
  for (const { fields, words } of await threeWays(SCENE, `Motion: Paint it\nMotion: Buy a van\n${below}`)) {
    expect(fields.split('; ')[1]).toMatch(/^motion(?: by Ravi Shah)?$/);
    expect(words).toContain(below.split('\n').at(-1));
  }
});

test.each([
  'Straw poll: 1 for, 3 against',
  'Vote on the van:',
  'Vote on the motion B_12:',
  'Vote on the main motion:',
  'We may vote on the shed in May.',
])('a motion still gets its result below %j', async (line) => {
  const ways = await threeWays(SCENE, `Motion: Buy a van\n${line}\nMotion carried 3-1`);
  expect(ways.map(({ fields }) => fields)).toEqual(Array(3).fill('motion carried 3-1-0'));
});

test.each([
  'Unanimous',
  '5 votes yes (unanimous)',
  'All in favour, none opposed',
  'All in favour, no one against',
  'All in favour, nobody opposed',
  'No objections, unanimous',
  'No discussion, unanimous',
  'We discussed it at length, all in favour',
  'Carried. Ravi voted no.',
  'The motion carried, as it did last year',
])('%j carries the motion above', async (line) => {
  for (const { fields } of await threeWays(SCENE, `Motion: Buy a van\n${line}`))
    expect(fields).toMatch(/^motion carried/);
});

test.each(['Ravi to be told of it', 'Mia to be paid', 'Mia to be kept informed'])(
  'the action item %j has no assignee',
  async (words) =>
    expect(await threeWays(SCENE, `Action: ${words}`)).toEqual(Array(3).fill({ fields: 'action', words })),
);

test('in minutes that are written up later, a deadline counts from the meeting', () => {
  const peer = writer(SCENE);
  peer.host = {
    ...peer.host,
    now: () => ({ date: date('2027-03-10'), time: '10:00', heldOn: date(SCENE.date) }),
  };
  typeLines(peer, 'a: call by Friday\na: pay by 15 January');
  pasteLines(peer, 'Action: write by tomorrow\n');
  expect(written(peer)[0]).toBe('action 2027-01-08; action 2027-01-15; action 2027-01-06');
});

test.each([
  'do not pay before Friday',
  'don’t announce it until 15 February',
  'never order before 15 February 2027',
  'wait until Friday',
  'ring them if we do not hear back by Monday',
  'check the invoice sent by Friday',
  'count all forms submitted before 15 February',
  'arrange a lecture by SUN',
  'list invoices due 15 December',
  'list the grants that are due by Friday',
  'announce the new fee. It kicks in 1 July 2027',
  'write up the talks conducted on the 2027-01-05',
  'roll it over to meeting 2027-APR-20',
  'make posters - 1-3pm - 12 March 2027',
  'nudge Pete (2027-01-05)',
  'look into it (Slack, Jan. 12, 2027).',
  'book the hall for 5 March 2027',
  'announce that the course starts 5 March 2027',
  'keine Zahlung vor dem 15. Februar',
  'ne pas payer avant vendredi',
  'no pagar antes del viernes',
  'no pagar hasta el viernes',
])('the date in %j is no deadline', async (words) => {
  expect(await threeWays(SCENE, `Action: ${words}`)).toEqual(Array(3).fill({ fields: 'action', words }));
});

test.each([
  'pay before Friday',
  'get the invoice sent by Friday',
  'make sure the invoice is sent by Friday',
  'do not forget to pay before Friday',
  'if it is not paid, call before Friday',
  'ring those who have not paid before Friday',
  'ne pas oublier de payer avant vendredi',
  'no olvidar pagar antes del viernes',
])('%j has a deadline', async (words) => {
  expect((await threeWays(SCENE, `Action: ${words}`))[0]?.fields).toMatch(/^action \d{4}-/);
});

test.each([
  ['- [x] Mia Holt\n- [ ] Noor Aziz (Acme)', '', '☑ Mia Holt\n☐ Noor Aziz (Acme)'],
  ['[x] (MHO) Summer fair\n[ ] The roof', '', '☑ (MHO) Summer fair\n☐ The roof'],
  ['[ ] Mia: new keys\n[x] Ravi to call', 'action Mia Holt; action Ravi Shah done', 'new keys\ncall'],
  ['[x] @Mia\n[x] @Ravi joined late', '', '☑ @Mia\n☑ @Ravi joined late'],
  ['Agenda\n- [x] Budget\n- [x] Approve the minutes', '', 'Agenda\n☑ Budget\n☑ Approve the minutes'],
  ['Present:\n- [x] @Mia\n- [ ] @Ravi (apologies)', '', 'Present:\n☑ @Mia\n☐ @Ravi (apologies)'],
  ['[ ] milk\n[x] eggs', 'action; action done', 'milk\neggs'],
])('the pasted checklist %j is %j', (text, fields, words) => {
  expect(written(pasteLines(writer(SCENE), text))).toEqual([fields, words]);
});

test('Backspace makes action items of a pasted checklist that stayed text', () => {
  const peer = pasteLines(writer(SCENE), '[x] Mia: keys\n[ ] Ravi: roof').press('Backspace');
  expect(written(peer)).toEqual(['action done; action', 'Mia: keys\nRavi: roof']);
});

test('a letter that is somebody’s short name names the speaker', () => {
  const peer = typeLines(writer({ ...SCENE, names: ['Dawn Roe @d'] }), 'd: fine by me\nDecision: wait');
  expect(written(peer)).toEqual(['decision', 'd: fine by me\nwait']);
});
