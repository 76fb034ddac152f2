// What `/` offers: in an action item when it is due and how it stands, in other text what the line is to be.

import type { Editor } from '@tiptap/core';
import type { ResolvedPos } from '@tiptap/pm/model';
import { formatNearDate } from '../../../shared/domain/calendar/display.ts';
import { addDays } from '../../../shared/domain/calendar/zones.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import type { ActionStatus } from '../../../shared/text/rich-text.ts';
import { type Line, lineAt } from '../line-nodes.ts';
import { STATUS_WORDS } from '../nodes/action-words.ts';
import { readRemark, settleWord } from '../nodes/remark-view.ts';
import { cellAt } from '../table/place.ts';
import { TABLE_ACTS } from '../table/tables.ts';
import { actionAt } from './action-at.ts';
import type { Choice } from './choice.ts';
import { readDateWords } from './date-words.ts';
import { LINE_FORMS } from './line-forms.ts';

export interface LineHost {
  /** Today where this computer is, and the time where the meeting is. */
  readonly now: () => { readonly date: CalendarDate; readonly time: string };
}

export function lineChoices({ now }: LineHost, editor: Editor, typed: string): readonly Choice[] {
  if (/^\s/.test(typed)) return [];
  const { $from } = editor.state.selection;
  const { date, time } = now();
  if (!actionAt($from)) {
    const line = lineAt($from);
    // A note of progress is a part of its action item, and stays one.
    const isOffered = ({ id }: Choice) => id !== line?.kind && !(id === 'table' && cellAt($from));
    const lines = line?.kind === 'actionItem' ? [] : LINES.filter(isOffered);
    return [...settling(line), ...inTable($from), ...lines, IMAGE, timeNow(time)].filter(({ label }) =>
      begins(label, typed),
    );
  }
  const due = typed === '' ? [addDays(date, 1), addDays(date, 7)] : [readDateWords(typed, date)];
  return [
    ...due.flatMap((day) => (day === null ? [] : { ...dueOn(day, date), isWhole: typed !== '' })),
    ...STATES.filter(({ label }) => begins(label, typed)).map((state) => ({
      ...state,
      isWhole: state.label.toLowerCase() === typed.toLowerCase(),
    })),
  ];
}

function begins(label: string, typed: string): boolean {
  return label.toLowerCase().startsWith(typed.toLowerCase());
}

function dueOn(due: CalendarDate, today: CalendarDate): Choice {
  return { id: `due-${due}`, label: `Due ${formatNearDate(due, today)}`, hint: '', take: setAction({ due }) };
}

const STATES = (['in-progress', 'done', 'open', 'cancelled'] satisfies ActionStatus[]).map(
  (status): Choice => ({
    id: status,
    label: STATUS_WORDS[status],
    hint: '',
    take: setAction({ status, deferredTo: null }),
  }),
);

/** In a question or a parked topic: that it is settled, or open again. */
function settling(line: Line | null): readonly Choice[] {
  if (line?.node.type.name !== 'remark') return [];
  const { kind, settled } = readRemark(line.node);
  if (settleWord(kind) === '') return [];
  return [
    {
      id: 'settle',
      label: settled ? 'Open again' : settleWord(kind),
      hint: '',
      take: (editor, range) => {
        const tr = editor.state.tr.delete(range.from, range.to);
        editor.view.dispatch(tr.setNodeAttribute(line.pos, 'settled', !settled).scrollIntoView());
      },
    },
  ];
}

function inTable($from: ResolvedPos): readonly Choice[] {
  if (!cellAt($from)) return [];
  return TABLE_ACTS.map(({ id, label, run }) => ({
    id,
    label,
    hint: '',
    take: (editor, range) => {
      editor.commands.deleteRange(range);
      run(editor);
    },
  }));
}

/** Takes away what was typed and changes the action item around it. */
function setAction(attributes: Readonly<Record<string, string | null>>): Choice['take'] {
  return (editor, range) => {
    const action = actionAt(editor.state.doc.resolve(range.from));
    const tr = editor.state.tr.delete(range.from, range.to);
    for (const [name, value] of Object.entries(action ? attributes : {}))
      tr.setNodeAttribute(action?.pos ?? 0, name, value);
    editor.view.dispatch(tr.scrollIntoView());
  };
}

const LINES: readonly Choice[] = LINE_FORMS.map(({ id, label, hint, make }) => ({
  id,
  label,
  hint,
  take: (editor, range) => {
    make(editor.chain().focus().deleteRange(range)).run();
  },
}));

const IMAGE: Choice = {
  id: 'image',
  label: 'Image...',
  hint: '',
  take: (editor, range) => editor.chain().focus().deleteRange(range).chooseImages().run(),
};

function timeNow(time: string): Choice {
  return {
    id: 'time',
    label: `Time, ${time}`,
    hint: '',
    take: (editor, range) =>
      editor.chain().focus().insertContentAt(range, { type: 'text', text: time }).run(),
  };
}
