// A random meeting of two to four typists. The seed fixes every act and every delivery, whatever the input method.
import { picker } from '../../renderer/editor/at-random/hands.ts';
import type { Method, Seat, Typist } from './typist.ts';

const WORDS = 'the The then a Anna agreed not no été I we 40 400 今天 讨论 か 한글'.split(' ');
/** Each typist may write over one of these. */
const OWN = ['red', 'green', 'blue', 'grey'];
const LINES = ['Roof red and green or blue on grey leaks', 'Notes: ', ''];

/** Chinese and Japanese need no space between words, so each of their characters counts by itself. */
const wordsIn = (text: string) =>
  text.match(/[\p{sc=Han}\p{sc=Hiragana}]|[\p{sc=Latin}\p{sc=Hangul}\d]+/gu) ?? [];
const lettersIn = (text: string) => [...wordsIn(text).join('')].sort().join('');

/** Checks both halves of the text rule after each delivery. Stock shares unconfirmed text, so it is checked only at the end. */
export async function play(seat: Seat, seed: number, method: Method, isStock = false) {
  const pick = picker(seed);
  const people: { typist: Typist; lag: number; wrote: string; heard: string[] }[] = [];
  for (let i = 0, count = 2 + pick(3); i < count; i += 1)
    people.push({
      typist: await seat(i, method, LINES, isStock),
      lag: [0, 60, 150, 600][pick(4)] ?? 0,
      wrote: OWN[i] ?? '',
      heard: [...OWN],
    });
  const events: { at: number; who: number; run: () => Promise<void> }[] = [];
  const log: string[] = [];
  let [fault, deliveries] = ['', 0];
  const check = async ({ typist, heard }: (typeof people)[number]) => {
    const { outline, drawn, conflicts } = await typist.read();
    const [stored, typed] = [outline.join(' '), `Roof and or on leaks Notes ${heard.join(' ')}`];
    log.push(
      `${people.findIndex((one) => one.typist === typist)}   ${outline.join('¶')} | drawn ${drawn.join('¶')}`,
    );
    const isDrawn = lettersIn(drawn.join()) === lettersIn(stored + typist.unconfirmed);
    if (conflicts > 0 || !isDrawn || wordsIn(stored).sort().join() !== wordsIn(typed).sort().join())
      fault ||= [`Seed ${seed} by ${method}: ${typed}`, ...log.slice(-60)].join('\n');
  };
  for (const [i, person] of people.entries()) {
    const { typist } = person;
    let at = 0;
    const act = (name: string, run: () => Promise<unknown>) => {
      at += 60 + pick(120);
      const { wrote } = person;
      let send = (_: number[][]) => {};
      const sent = new Promise<number[][]>((resolve) => (send = resolve));
      events.push({
        at,
        who: i,
        run: async () => {
          log.push(`${i} ${name}`);
          await run();
          person.heard[i] = wrote;
          send(await typist.send());
        },
      });
      for (const [j, other] of people.entries())
        events.push({
          at: at + person.lag + other.lag,
          who: j,
          run: async () => {
            const updates = await sent;
            if (other === person || updates.length === 0) return;
            log.push(`${j} hears ${i}`);
            await other.typist.receive(updates);
            other.heard[i] = wrote;
            deliveries += 1;
            if (!isStock) await check(other);
          },
        });
    };
    for (let phrases = 1 + pick(3); phrases > 0; phrases -= 1) {
      at += pick(800);
      const [line, own = ''] = [pick(12), OWN[i]];
      if (pick(5) === 0 && person.wrote.startsWith(own)) {
        person.wrote = person.wrote.slice(own.length);
        act(`writes over ${own}`, async () => {
          await typist.select(own);
          await typist.begin('q');
          if (!typist.unconfirmed) await typist.press('Backspace');
          else if (method === 'Android') await typist.compose('');
        });
      } else {
        act(`goes to line ${line}`, async () => /\S$/.test(await typist.toEnd(line)) && typist.enter(' '));
        if (pick(4) === 0) act('toggles a list', typist.toggleList);
      }
      for (let words = 1 + pick(3); words > 0; words -= 1) {
        const word = WORDS[pick(WORDS.length)] ?? '';
        for (let keys = 1, count = 1 + pick(3); keys <= count; keys += 1)
          act(`begins ${word}`, () => typist.begin(word, keys));
        person.wrote += ` ${word}`;
        act(`confirms ${word}`, () => typist.finish(word));
        const gap = pick(6) === 0 ? '\n' : ' ';
        if (words > 1) act(JSON.stringify(gap), () => typist.enter(gap));
      }
    }
  }
  events.sort((a, b) => a.at - b.at);
  await Promise.all(
    people.map(async (person, i) => {
      for (const { who, run } of events) if (who === i) await run();
      await check(person);
    }),
  );
  const minutes = await Promise.all(people.map(async ({ typist }) => (await typist.read()).outline));
  return { minutes, fault, deliveries, log };
}
