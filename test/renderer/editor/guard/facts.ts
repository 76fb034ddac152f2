// Two people in minutes that hold every kind of line, with assignees, due dates and a vote.
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { UNKNOWN_FLOOR } from '../../../../shared/domain/voting/quorum.ts';
import { changeResult } from '../../../../shared/domain/voting/record-vote.ts';
import { SIMPLE_KINDS } from '../../../../shared/text/line-kinds.ts';
import { simpleLine } from '../../../../shared/text/line-nodes.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { action, decision, motion } from '../../../shared/publish/sample-record.ts';
import { PICTURE, table, twoIn } from '../merge/beside.ts';

export const DETAILS = { assignees: ['dana' as PersonId], due: '2027-01-15' as CalendarDate };

export function votedMotion(id: string, words: string) {
  const count = { yes: 5, no: 2, abstain: 0 };
  return motion(id, words, { result: changeResult(null, { count }, UNKNOWN_FLOOR.conditions, words) });
}

export function twoWithFacts(word: () => string) {
  const words = () => word() + word();
  const text = () => [{ type: 'text', text: words() }] as const;
  const lines = (...signs: string[]) => signs.map((sign) => sign + words());
  return twoIn(
    lines(''),
    action('a1', words(), DETAILS),
    action('a2', words(), DETAILS, {
      type: 'progressNote',
      attrs: { date: null, by: null },
      content: text(),
    }),
    lines('- ', '  - ', '  @ ', '- ', '! ', '1 ', '  ! '),
    votedMotion('m1', words()),
    [''],
    ...SIMPLE_KINDS.map((kind) => simpleLine(kind, kind, text())),
    { type: 'heading', attrs: { level: 1 }, content: text() },
    decision('d1', words()),
    { type: 'blockquote', content: [action('a3', words(), DETAILS)] } as RichBlock,
    table([word(), `${word()}/@ ${words()}`]),
    PICTURE,
    action('a4', words(), DETAILS),
    lines(''),
  );
}
