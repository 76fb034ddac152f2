// Any corrections of any document keep every word and are obeyed, and undoing them gives the first result.
// Correcting a line changes the role of no other. QUORUM_PAGES=5000 is the long run.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { type Correction, isOutcome, SELECTORS } from '../../../shared/import/corrections/corrections.ts';
import { partValue, piecesOfLine } from '../../../shared/import/corrections/line-parts.ts';
import { readHtmlPage } from '../../../shared/import/formats/html-page.ts';
import { type ImportResult, importPages } from '../../../shared/import/import-page.ts';
import { ROLES } from '../../../shared/import/tree/corrected.ts';
import { importOptions } from './import-fixture.ts';

/** Each `#` becomes a word that is nowhere else, and each `@` a name. */
const BLOCKS = [
  '<h1>#</h1>',
  '<h2>#</h2>',
  '<h3># #</h3>',
  '<h2>Attendees</h2><ul><li>@</li><li>@</li></ul>',
  '<h2>Action items</h2><ul><li># to #</li></ul>',
  '<h2>Agenda</h2><ol><li>#</li><li>#<ul><li>#</li></ul></li></ol>',
  '<p>Present: @, @</p>',
  '<p>Date: 5 May 2025</p>',
  '<p># held on 6 June 2025</p>',
  '<p><b>#</b></p>',
  '<p><b>#<br>#</b><br>The # was #.</p>',
  '<p><b>4. #:</b> The # was #.</p>',
  '<p>The # was #.</p>',
  '<p>Action: # the #</p>',
  '<p>RESOLVED that # be #.</p>',
  '<p>Decision: # the #?</p>',
  '<p>Bo moved to # the #, seconded by Al.</p><p>The motion failed, #.</p>',
  '<p>#:</p>',
  `<ol><li>#</li><li>#</li><li># ${'went on and on '.repeat(15)}</li></ol>`,
  '<p>09:00 # (10 min)</p><p>09:10 # (5 min)</p>',
  '<blockquote><p>The # was #.</p></blockquote>',
  '<pre># #\n# #</pre>',
  '<ol><li><b>#</b> The # was #.</li><li>#<ol><li>The # was #.</li><li>Action: #</li></ol></li></ol>',
  '<table><tr><th>Time</th><th>Topic</th><th>Notes</th></tr><tr><td>10:00</td><td>#</td><td><p>#</p><p>#</p></td></tr><tr><td>10:30</td><td>#</td><td>#</td></tr></table>',
  '<table><tr><td>1</td><td><p><b>#</b></p><p>The # was #.</p></td></tr><tr><td></td><td>#</td></tr><tr><td>2</td><td>#</td></tr></table>',
  '<table><tr><td>Location</td><td>#</td></tr><tr><td>Present</td><td>@</td></tr></table>',
  '<table><tr><th>Action</th><th>Owner</th></tr><tr><td># the #</td><td>@</td></tr><tr><td># the #</td><td>@</td></tr></table>',
  '<p>2025-05-05: # the #</p>',
  '<p>The # was <i>#. The #</i> was #; the # was not.</p>',
  '<p>We chose the #:</p><ul><li>#</li><li># #</li></ul>',
  '<p>The # is old. Moved by Al to # it, seconded by Bo. Carried 3-1. Action: # the old #.</p>',
];
const WORD = /Zu[a-z]{2}x/g;

function pageOf(blocks: readonly string[]) {
  let count = 0;
  const word = (): string => `Zu${String.fromCharCode(97 + Math.floor(count / 26), 97 + (count++ % 26))}x`;
  const html = blocks.join('\n').replace(/[#@]/g, (sign) => (sign === '#' ? word() : `Ann ${word()}`));
  return { html, pages: [readHtmlPage(html, { nodes: 10_000 })] };
}

async function read(
  pages: ReturnType<typeof pageOf>['pages'],
  corrections?: readonly Correction[],
): Promise<ImportResult> {
  const result = importPages(pages, 'minutes.html', { ...importOptions(), corrections });
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

const records = (result: ImportResult) => [result, ...(result.earlier ?? [])].map(({ record }) => record);
const wordsIn = (value: unknown): string[] => JSON.stringify(value).match(WORD) ?? [];

test('any corrections keep every word, leave no entry empty, are obeyed, and can be undone', async () => {
  const step = fc.record({
    role: fc.constantFrom(...ROLES),
    by: fc.constantFrom(...SELECTORS, 'part'),
    at: fc.nat(),
  });
  const property = fc.asyncProperty(
    fc.array(fc.constantFrom(...BLOCKS), { minLength: 1, maxLength: 9 }),
    fc.array(step, { minLength: 1, maxLength: 5 }),
    async (blocks, steps) => {
      const { pages } = pageOf(blocks);
      const first = await read(pages, []);
      const { lines = [], ...plain } = first;
      const corrections = steps.map(({ role, by, at }): Correction => {
        const line = lines[at % lines.length];
        if (by === 'part') {
          const pieces = line ? piecesOfLine(line) : [];
          const values = pieces
            .slice(at % pieces.length)
            .slice(0, 1)
            .map((range) => partValue(line?.id ?? '', range));
          return { role: isOutcome(role) ? role : 'text', by, values };
        }
        const value = by === 'text' ? line?.text.split(' ')[0] : line?.[by];
        return value ? { role, by, values: [value] } : { role, by: 'id', values: [line?.id ?? ''] };
      });
      const result = await read(pages, corrections);
      const all = records(result);
      // A heading within a list of people is read as the name of a group.
      const groups = result.report.readings.filter(({ as }) => as === 'section');
      const kept = new Set(wordsIn([all, groups]));
      expect(wordsIn(records(first)).filter((word) => !kept.has(word))).toEqual([]);

      const registers = all.map(collectRegisters);
      const entries = registers.flatMap(({ actions, decisions }) => [...actions, ...decisions]);
      expect(entries.filter(({ text }) => text.trim() === '')).toEqual([]);
      const people = all.flatMap((record) => record.people);
      const holders = {
        title: all.map(({ meta }) => [meta.title, meta.series]),
        topic: all.flatMap(({ days }) => agendaItems(days).map(({ title }) => title)),
        action: registers.flatMap(({ actions }) =>
          actions.map(({ action }) => [
            action.content[0],
            people.filter(({ id }) => action.attrs.assignees.includes(id)),
          ]),
        ),
        decision: registers.flatMap(({ decisions }) => decisions.map(({ text }) => text)),
        motion: registers.flatMap(({ motions }) => motions.map(({ text }) => text)),
        attendees: people.filter(({ kind }) => kind === 'attendee'),
        absent: people.filter(({ kind }) => kind === 'absent'),
      };
      const isWholeTable = corrections.some(({ by }) => by === 'table');
      const marks = (result.lines ?? []).flatMap(({ parts, ...line }) => [
        // A topic's name ends where a marked part begins.
        line.roles.join() === 'topic' ? { ...line, text: line.text.slice(0, parts[0]?.from) } : line,
        ...parts.map(({ from, to, role }) => ({ ...line, text: line.text.slice(from, to), roles: [role] })),
      ]);
      for (const { text, roles, cell } of marks) {
        const [word] = wordsIn(text);
        for (const role of roles) {
          if (role === 'date')
            expect(all[0]?.days[0]?.date).toBe(/May|-05-/.test(text) ? '2025-05-05' : '2025-06-06');
          // A whole table is read by rows, in which some cells are remarks.
          else if (!word || (cell && isWholeTable)) continue;
          // A motion stays one, and its vote and the talk around it stay text.
          else if (isOutcome(role) && /[Mm]oved|motion failed/.test(text)) {
            const moved = wordsIn(/[Mm]oved[^.]*/.exec(text)?.[0] ?? '');
            expect(wordsIn(holders.motion), `${role}: ${text}`).toEqual(expect.arrayContaining(moved));
          }
          // What runs on after the colon is the topic's text, unless several topics share that label.
          else if (role === 'topic' && text.startsWith('Present:'))
            expect(holders.topic).toContainEqual(
              marks.filter((one) => one.text.startsWith('Present:')).length > 1
                ? expect.toBeOneOf(['Present', text.trim()])
                : 'Present',
            );
          // A topic keeps its name, and what runs on is the action or decision.
          else if (
            role !== 'text' &&
            isOutcome(role) &&
            wordsIn(holders.topic).includes(word) &&
            wordsIn(text).length > 1
          )
            expect(wordsIn(holders[role]), `${role}: ${text}`).toContain(
              wordsIn(text).find((one) => !wordsIn(holders.topic).includes(one)) ?? word,
            );
          else if (role !== 'text') expect(wordsIn(holders[role]), `${role}: ${text}`).toContain(word);
          else expect(wordsIn(holders), `text: ${text}`).not.toContain(word);
        }
      }

      expect(await read(pages, [])).toEqual(first);
      expect(await read(pages)).toEqual(plain);
    },
  );
  await fc.assert(property, {
    seed: Number(process.env.QUORUM_SEED ?? 1),
    numRuns: Number(process.env.QUORUM_PAGES ?? 150),
  });
});

test('correcting one line changes the role of no other', async () => {
  const property = fc.asyncProperty(
    fc.array(fc.constantFrom(...BLOCKS), { minLength: 1, maxLength: 7 }),
    fc.constantFrom(...ROLES),
    fc.nat(),
    async (blocks, role, at) => {
      const { pages } = pageOf(blocks);
      const { lines: before = [], earlier } = await read(pages, []);
      const id = String((at % before.length) + 1);
      // A dated line that begins a meeting decides whose lines the others are.
      fc.pre(!earlier);
      const { lines: after = [] } = await read(pages, [{ role, by: 'id', values: [id] }]);
      const own = before[Number(id) - 1]?.kinds.join();
      // A meeting has one title and one date, which pass to another line.
      const single = { title: ['title', 'date'], date: ['date'], text: own === 'date' ? ['date'] : [] };
      const shared: string[] = role in single ? single[role as keyof typeof single] : [];
      // A motion's wording and its vote are one thing in several lines.
      const isVote = ({ text }: { text: string }): boolean => /moved to|motion failed|Moved by/.test(text);
      const hasMotion = before.some(isVote) || role === 'motion';
      const rolesOf = ({ text, kinds }: (typeof before)[number]) => [
        text,
        ROLES.filter((one) => kinds.includes(one) && !shared.includes(one)).filter(
          (one) => !(hasMotion && (one === 'motion' || one === 'decision')),
        ),
      ];
      // A lead-in is marked together with its list, and shows so.
      const isOther = (_: unknown, i: number): boolean => after[i]?.id !== id && after[i]?.roles.length === 0;
      expect(after.filter(isOther).map(rolesOf)).toEqual(before.filter(isOther).map(rolesOf));
    },
  );
  await fc.assert(property, {
    seed: Number(process.env.QUORUM_SEED ?? 1),
    numRuns: Number(process.env.QUORUM_PAGES ?? 150),
  });
});
