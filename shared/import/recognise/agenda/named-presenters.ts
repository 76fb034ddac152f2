// Presenters that only the whole document shows to be people: a labelled line below a title, or a short name in brackets.

import { isPersonal, splitNames } from '../../../grammar/names.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { isStruck } from '../../tree/first-line.ts';
import { contains, linesOf } from '../../tree/html-text.ts';
import type { PeopleBook } from '../people/people-book.ts';
import type { DayDraft, ItemDraft } from './agenda-draft.ts';

const LABEL =
  /^(?:presenters?|presented by|speakers?|led by|referent(?:in)?|intervenante?|ponente) ?: ?(.{2,120})$/i;
/** "Budget (ann)", "Budget [Ann]" */
const TAG = /(?<=\S) (?:\(@?(\p{L}{2,20})\)|\[@?(\p{L}{2,20})\])$/u;
const STATE = /^(?:Draft|Vote|Info|Link|Update|Review|Issue|\w+ed)$/;

/** A name in square brackets that is on no list counts if several titles end like that, and the document lists nobody. */
export function withPresenters(
  days: readonly DayDraft[],
  people: PeopleBook,
  report: ReportDraft,
): DayDraft[] {
  const isNew = (name?: string): boolean =>
    !!name && !people.hasList() && isPersonal(name) && !STATE.test(name);
  const all = days.flatMap(({ blocks }) => blocks.flatMap(({ items }) => items));
  const isHabit = all.filter(({ title }) => isNew(TAG.exec(title.slice(-30))?.[2])).length > 1;
  const named = (item: ItemDraft): ItemDraft => {
    if (item.presenters.length > 0 || item.kind !== 'topic') return item;
    const [tag = '', round, square] = TAG.exec(item.title.slice(-30)) ?? [];
    const short = round ?? square ?? '';
    const name = people.fullName(short.replace(/^./, (first) => first.toUpperCase()));
    if (tag !== '' && (people.isKnown(name) || (isHabit && isNew(square)))) {
      report.read(item.line, tag, 'item');
      return { ...item, title: item.title.slice(0, -tag.length), presenters: [name] };
    }
    // The line stays in the text, with whatever else it says.
    const nodes = [...item.prep, ...item.notes].slice(0, 3);
    if (nodes.some((node) => contains(node, (one) => isStruck([one])))) return item;
    const lines = linesOf(nodes).slice(0, 3);
    const [labelled = '', second] = lines.flatMap((line) => LABEL.exec(line)?.[1] ?? []);
    const { names, rest } = splitNames(labelled);
    return !second &&
      rest.length === 0 &&
      names.every((one) => isPersonal(one) || people.isKnown(people.fullName(one)))
      ? { ...item, presenters: names }
      : item;
  };
  return days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(named) })),
  }));
}
