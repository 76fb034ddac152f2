// Tells screen readers what the caret's line is, when the caret enters it and when its meaning changes, whoever changed it.
// They read only the words of a line in an editor, and not the name of the group around it.

import { Extension } from '@tiptap/core';
import type { ResolvedPos } from '@tiptap/pm/model';
import { Plugin, type PluginView } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { debounce } from '../../shared/base/debounce.ts';
import { findPerson } from '../../shared/domain/people/aliases.ts';
import { t } from '../../shared/i18n/translate.ts';
import { lineLabel } from '../../shared/text/line-nodes.ts';
import type { MotionNode } from '../../shared/text/rich-text.ts';
import { listen } from '../stores/listen.ts';
import { announce } from '../ui/overlays/live-region.tsx';
import { motionLabel } from '../ui/text/motion-facts.ts';
import { type Line, lineAt } from './line-nodes.ts';
import type { ActionHost } from './nodes/action-view.ts';
import { describeAction, readAction } from './nodes/action-words.ts';
import { readLine } from './nodes/line-view.ts';

type Host = Pick<ActionHost, 'people' | 'now'>;

/** A date comes and goes while "Friday" is typed, so only what has lasted this many milliseconds is said. */
const SETTLED_AFTER = 400;

export function lineAnnouncements(host: Host): Extension {
  return Extension.create({
    name: 'lineAnnouncements',
    addProseMirrorPlugins: () => [new Plugin({ view: (view) => watchLine(view, host) })],
  });
}

function watchLine(editor: EditorView, host: Host): PluginView {
  /** What was last said of the caret's line. */
  let said = '';
  /** A change is said even if the caret has moved on, as it has after Enter. A line that was only passed is not. */
  let due: { readonly line: Line | null; readonly isChange: boolean } | null = null;
  /** A changed line that the caret has left. It waits for the name of a person who has just been added. */
  let left: Line | null = null;
  const say = (): void => {
    if (left) announce(`${nameOf(left, host)}.`);
    const words = due ? nameOf(due.line, host) : said;
    if (words !== said) announce(`${words}.`);
    [said, due, left] = [words, null, null];
  };
  const sayLater = debounce(say, SETTLED_AFTER);
  // The caret also enters a line without moving, as in a text whose only line is an action item.
  const onFocus = (): void => {
    const line = editor.hasFocus() ? lineAt(editor.state.selection.$head) : null;
    if (!due) said = '';
    due ??= line && { line, isChange: false };
    sayLater();
  };
  const stop = listen(editor.dom, { focus: onFocus });
  return {
    update: (view, before) => {
      const [$head, $was] = [view.state.selection.$head, before.selection.$head];
      if (hasSameMarkup($head, $was) || !view.hasFocus()) return;
      const [line, was] = [lineAt($head), lineAt($was)];
      const isSameLine = line !== null && line.node.attrs.id === was?.node.attrs.id;
      const isConverted =
        view.state.doc !== before.doc && (line?.pos ?? $head.start() - 1) === (was?.pos ?? $was.start() - 1);
      if (isSameLine || isConverted) {
        if (nameOf(line, host) === nameOf(was, host)) return;
        due = { line, isChange: true };
      } else {
        if (due?.isChange && !left && lacksPerson(due.line, host)) left = due.line;
        else if (due?.isChange) say();
        said = '';
        due = line && { line, isChange: false };
      }
      sayLater();
    },
    destroy: () => {
      stop();
      sayLater.cancel();
    },
  };
}

/** True for every letter that is typed, since ProseMirror keeps a node's `attrs` object when only its content changes. */
function hasSameMarkup($a: ResolvedPos, $b: ResolvedPos): boolean {
  return $a.parent.attrs === $b.parent.attrs && $a.node(-1)?.attrs === $b.node(-1)?.attrs;
}

function lacksPerson(line: Line | null, { people }: Host): boolean {
  if (line?.kind !== 'actionItem') return false;
  const { assignees, helpers } = readAction(line.node);
  return [...assignees, ...helpers].some((id) => !findPerson(people(), id));
}

function nameOf(line: Line | null, { people, now }: Host): string {
  if (line === null) return t('editor.line.plain');
  if (line.kind === 'actionItem') return describeAction(readAction(line.node), people(), now().date).name;
  return line.kind === 'motion'
    ? motionLabel(line.node.attrs as MotionNode['attrs'])
    : lineLabel(readLine(line.node), t);
}
