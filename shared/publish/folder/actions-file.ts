// The open action items of a Markdown folder. They have no numbers, because only sending a number fixes it.

import { hasDoubtedTitle } from '../../domain/doubts/titles.ts';
import type { PersonId } from '../../domain/ids.ts';
import type { Language, Translations } from '../../domain/language.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { confidentialItems } from '../../domain/plan/confidential.ts';
import type { MeetingRegister } from '../../domain/registers/register-lines.ts';
import { isFinished, rosterOf, type Task } from '../../domain/registers/tasks.ts';
import { folderSection } from '../gate/copies.ts';
import { translator } from '../labels/labels.ts';
import { bold, inBrackets, joined, paragraph, spans, words } from '../layout/blocks.ts';
import type { Block } from '../layout/model.ts';
import { blocksMarkdown } from '../readable/blocks-markdown.ts';

const TITLE: Translations = ['Open action items', 'Offene Aufgaben', 'Actions en cours', 'Tareas pendientes'];

export function writeActionsFile(sections: readonly string[], language: Language): string {
  return [`# ${translator(language)(TITLE)}\n`, ...sections.filter(Boolean)].join('\n');
}

/**
 * The open ones of `tasks`, which all live in `of`. Only `record` knows the meeting's passcodes and the marks from its series,
 * so a section that was written without it is good for comparing only.
 */
export function writeActions(
  of: MeetingRegister,
  tasks: readonly Task[],
  language: Language,
  record: MeetingRecord | null,
): string {
  const t = translator(language);
  const hidden = confidentialItems(record?.days ?? []);
  const names = (task: Task, ids: readonly PersonId[]): string =>
    [...new Set([of, ...ids.map((id) => rosterOf(task, id))])]
      .flatMap((roster) => roster.people.filter(({ id }) => rosterOf(task, id) === roster))
      .flatMap(({ id, name, currentName }) => (ids.includes(id) ? (currentName ?? name) : []))
      .join(', ');
  const all = tasks
    .filter((task) => !isFinished(task))
    .map((task) => ({ ...task, who: names(task, task.assignees), helping: names(task, task.helpers) }))
    .map(({ item, itemTitle, confidential, text, who, helping, due, status }) => ({
      confidential: confidential || hidden.has(item) || hasDoubtedTitle({ itemTitle, of }),
      who,
      text,
      notes: words(
        ', ',
        helping && t('with', helping),
        due ? t('due', due) : '',
        status === 'open' ? '' : t(status),
      ),
    }));
  const heading = of.kind ? of.series || t('actions') : words(' ', of.firstDay ?? '', of.title);
  const { title, lines } = folderSection(heading, all, { ...record, people: of.people, answers: of.answers });
  const items = lines.map(
    ({ who, text, notes }): Block => ({
      type: 'box',
      style: 'task',
      blocks: paragraph(
        joined(' ', [{ text: t('open'), tick: 'open' }, bold(who && `${who}:`), text, inBrackets(notes)]),
      ),
    }),
  );
  return items.length === 0
    ? ''
    : blocksMarkdown([{ type: 'heading', level: 2, spans: spans(title) }, ...items]);
}
