// @vitest-environment happy-dom
// Two people type new words at one place, live. Both phrases stay whole, and there is no conflict at any time.
import { describe, expect, test } from 'vitest';
import { KEY, PAIRS, testAtEveryPlace, typeTogether } from './phrases.ts';
import { Room, type Typist } from './room.ts';

describe.each([
  [1, 2],
  [2, 1],
])('D69: clients %i and %i', (...clients) => {
  // phrase-pairs.release.test.ts has the other pairs.
  testAtEveryPlace(clients, PAIRS.slice(2, 3));

  test.each([4, 5, 6, 7, 8, 9, 10, 11, 12])('one clicks behind the other’s first %i keys', async (late) => {
    expect(await typeTogether(clients, 'Notes.', [' Budget is next', ' Not approved'], 3, late)).toBe(
      'Notes. Budget is next Not approved',
    );
  });

  test('one has the caret there already, and begins when the other’s words have come', async () => {
    expect(await typeTogether(clients, 'Notes. |', ['Budget is next', 'Not approved'], 1, 5)).toBe(
      'Notes. Not approved Budget is next',
    );
  });

  test.each([
    ['- first one', '- second two', '- first one', '- second two'],
    ['- first one', 'We talked', '- first one', 'We talked'],
    ['d: Buy chairs', 'a: Call bank', '! Buy chairs', '@ Call bank'],
  ])('in one empty line, %j and %j get a line each', async (a, b, ...lines) => {
    for (const late of [-6, -4, -3, 0, 3, 4, 5, 6]) {
      const merged = await new Room(['Old'], clients).play(
        function* (typist, i) {
          typist.lag = 150;
          // Each has deleted a part of the line.
          yield i * 500;
          typist.select(i ? 'O' : 'ld').press('Backspace');
          yield 2000 + i * (late * KEY - 500);
          for (const key of i ? b : a) {
            typist.type(key);
            yield KEY;
          }
        },
        (typist) => expect(typist.offered, `${late} keys later`).toEqual([]),
      );
      expect(merged.marked.sort(), `${late} keys later`).toEqual(lines);
    }
  });

  test.each(['Enter', 'Backspace', 'Delete', 'a paste'])(
    'whoever waits in an empty line and begins with %s leaves the other’s sentence whole',
    (first) => {
      for (const sign of ['', '- ']) {
        const [a, b] = new Room([sign], clients).typists as [Typist, Typist];
        b.selectRange(sign ? 3 : 1);
        for (const key of 'Launch costs 5000') b.receive(a.type(key));
        if (first === 'a paste') b.editor.view.pasteText('Chair');
        else b.press(first).type('Chair');
        expect(b.type(' note').outline).toEqual([`${sign}Launch costs 5000`, `${sign}Chair note`]);
      }
    },
  );

  test('whoever places the caret after the other’s words have come types right there', () => {
    const [a, b] = new Room([''], clients).typists as [Typist, Typist];
    b.selectRange(1).receive(a.type('approve'));
    expect(b.press('End').type('d').outline).toEqual(['approved']);
  });

  test.each([-300, -150, 0, 150, 250, 350])(
    'both retype a figure that one has just typed, %i ms apart',
    async (late) => {
      for (const [other, more, lines, offered] of [
        ['500', '', ['Pay 500'], []],
        ['650', '', ['Pay _'], ['500', '650']],
        ['650', '⌫5\nNext', ['Pay _', 'Next'], ['505', '650']],
      ] as const) {
        const merged = await new Room([''], clients).play(function* (typist, i) {
          typist.lag = 200;
          if (i === 0) typist.type('Pay 400');
          yield 1500 + i * late;
          if (i === 1) typist.after('400');
          for (const keys of i ? [`⌫⌫⌫${other}`] : ['⌫⌫⌫500', more]) {
            for (const key of keys) {
              if ('⌫\n'.includes(key)) typist.press(key === '⌫' ? 'Backspace' : 'Enter');
              else typist.type(key);
              yield KEY;
            }
            yield 1500;
          }
        });
        expect([merged.marked.map((line) => line.replace(/«\d+»/, '_')), merged.offered.sort()]).toEqual([
          lines,
          offered,
        ]);
      }
    },
  );

  test('in a script without spaces', async () => {
    expect(await typeTogether(clients, '会议|', ['预算通过', '预计下周'], 2)).toBeOneOf([
      '会议预算通过预计下周',
      '会议预计下周预算通过',
    ]);
  });

  test('a stray Enter in a word that the other is finishing', async () => {
    const merged = await new Room(['The plan was approve'], clients).play(
      function* (typist, i) {
        typist.lag = 200;
        if (i) typist.after('approv').press('Enter');
        else typist.after('approve').type('d by all');
        yield 1000;
        if (i) typist.press('Backspace');
      },
      (typist) => expect(typist.offered).toEqual([]),
    );
    expect(merged.marked).toEqual(['The plan was approved by all']);
  });

  test('the same correction still counts once', async () => {
    expect(await typeTogether(clients, 'Pay 4000|', ['0', '0'], 4)).toBe('Pay 40000');
    expect(await typeTogether(clients, 'It was approve|', ['d by all', 'd today'], 4)).toBeOneOf([
      'It was approved by all today',
      'It was approved today by all',
    ]);
  });
});
