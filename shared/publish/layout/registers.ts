// The tables of decisions, actions and open points: at the front of the minutes, or as a document of their own.

import { agendaItems } from '../../domain/plan/find-item.ts';
import { isExtract } from '../publish-options.ts';
import { type Column, cells, dim, joined, paragraph, register, section, spans } from './blocks.ts';
import type { Context } from './context.ts';
import { titleOf } from './days.ts';
import { withList } from './decision-list.ts';
import { REGISTERS, type RegisterId } from './line.ts';
import type { Block } from './model.ts';
import { missingWords } from './review.ts';
import type { PlacedLine, PlacedLines } from './rich-text.ts';

export interface Register {
  readonly id: RegisterId;
  readonly title: string;
  readonly lines: readonly PlacedLine[];
}

/** The registers that the options ask for. An extract has its one register even when that is empty. */
export function registersOf(placed: PlacedLines, { options, t, nameOf }: Context): readonly Register[] {
  const person = options.what === 'actions' ? options.person : undefined;
  return (Object.keys(REGISTERS) as RegisterId[])
    .map((id) => ({
      id,
      title: person && nameOf(person) ? t('actionsOf', nameOf(person)) : t(id),
      lines: [...placed.values()].filter(
        (line) => line.register === id && (!person || line.people.includes(person)),
      ),
    }))
    .filter(({ id, lines }) => (isExtract(options.what) ? id === options.what : lines.length > 0));
}

const NUMBER_WIDTH = 10;
/** For "2 Feb A6". */
const REFERENCE_WIDTH = 18;
/** Percent of the page from which the last column has room for the item's title. */
const TITLE_FROM = 20;

export function registerTable({ id, title, lines }: Register, context: Context): readonly Block[] {
  const { t, options } = context;
  const alone = isExtract(options.what);
  const extra = lines.some(({ number }) => number.includes(' ')) ? REFERENCE_WIDTH - NUMBER_WIDTH : 0;
  const middle = REGISTERS[id].map(
    ([label, width], at): Column => [t(label), at === 0 ? width - extra : width],
  );
  const rest = middle.reduce((left, [, width]) => left - width, 100 - NUMBER_WIDTH - extra);
  const rows = lines.map(({ item, lead, ...line }) => {
    const number = { text: line.number, ...(!alone && { to: line.anchor }) };
    const place = item
      ? {
          ...dim(rest < TITLE_FROM && !item.isAmbiguous ? item.number : `${item.label} ${item.title}`),
          ...(!alone && { webTo: item.anchor }),
        }
      : '';
    // Link notes are numbered within their item.
    const [text = [], ...others] = line.cells.map((cell) => spans(cell).filter(({ note }) => !note));
    const itemTitle = paragraph(alone && item && rest < TITLE_FROM ? item.title : '', 'small');
    return {
      anchor: line.rowAnchor,
      cells: [
        paragraph(joined('\u00a0', [lead.tick ? lead : '', number])),
        [...withList(text, line.list), ...itemTitle],
        ...cells(...others),
        paragraph(place),
      ],
    };
  });
  const table = register([[t('number'), NUMBER_WIDTH + extra], ...middle, [t('item'), rest]], rows);
  const missing = paragraph(alone && id === 'actions' ? missingWords(context) : '', 'small');
  return section(title, id, [...(rows.length === 0 ? paragraph(t('none')) : table), ...missing]);
}

export function cancelledTable(context: Context): readonly Block[] {
  const { t } = context;
  const rows = agendaItems(context.record.days).flatMap((item) => {
    const reference = context.referTo(item.id);
    if (reference === null || item.cancelled === null) return [];
    return [
      {
        cells: cells(
          { text: reference.number, to: reference.anchor },
          titleOf(item, context),
          item.cancelled,
        ),
      },
    ];
  });
  return section(
    t('cancelledItems'),
    'cancelled',
    register(
      [
        [t('number'), NUMBER_WIDTH],
        [t('topic'), 45],
        [t('reason'), 45],
      ],
      rows,
    ),
  );
}
