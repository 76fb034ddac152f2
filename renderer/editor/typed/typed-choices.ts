// `@` and `/` in a text open a list of what can be typed shorter. Only one's own typing opens it; Esc leaves the text as it is.

import { type Editor, Extension, InputRule, type Range } from '@tiptap/core';
import type { Node, ResolvedPos } from '@tiptap/pm/model';
import { Plugin, PluginKey, type Transaction } from '@tiptap/pm/state';
import { findSuggestionMatch, Suggestion, type SuggestionProps } from '@tiptap/suggestion';
import { t } from '../../../shared/i18n/translate.ts';
import { isFromDocument } from '../binding/sync-state.ts';
import { typeText } from '../input/type-text.ts';
import { readAction } from '../nodes/action-words.ts';
import { actionAt } from './action-at.ts';
import { AutoConvert, undoableByBackspace } from './auto-convert.ts';
import type { Choice } from './choice.ts';
import { type ChoiceList, createChoiceList, INSIDE_WINDOW } from './choice-list.ts';
import { type LineHost, lineChoices, writingIn } from './line-choices.ts';
import { assignNewPerson, assignWriter, type PeopleHost, peopleChoices } from './people-choices.ts';
import { applyReading } from './read-lines.ts';

export type TypedHost = PeopleHost & LineHost;

export const TypedChoices = Extension.create<{ readonly host: TypedHost | null }>({
  name: 'typedChoices',
  // Its keys come before those of lines and lists.
  priority: 300,
  addOptions: () => ({ host: null }),
  // "@mara: call Nagoya": with the name out of the words, the sign behind it goes as well.
  addInputRules() {
    const { host } = this.options;
    return [
      new InputRule({
        find: /^[\s,:，：、]+([^\s,:，：、@＠/])$/,
        undoable: false,
        handler: ({ state, range, match }) => {
          const action = actionAt(state.doc.resolve(range.from));
          if (!action || readAction(action.node).assignees.length === 0) return null;
          state.tr.insertText(match[1] ?? '', range.from, range.to);
          return undefined;
        },
      }),
      // "@me" is taken at once, as a listed name is: its writer may never press Enter at the end of the line.
      new InputRule({
        find: /^[@＠]me[ :,]$/,
        handler: ({ state, range }) => (host && assignWriter(state.tr, host, range) ? undefined : null),
      }),
    ];
  },
  addExtensions() {
    return [AutoConvert.configure(this.options)];
  },
  addProseMirrorPlugins() {
    const { host } = this.options;
    if (!host) return [];
    return [
      ...choices(this.editor, host, '@', t('common.people'), (typed) =>
        peopleChoices(host, this.editor, typed),
      ),
      ...choices(this.editor, host, '/', t('editor.insert.title'), (typed) =>
        lineChoices(host, this.editor, typed),
      ),
    ];
  },
});

interface Taken {
  readonly choice: Choice;
  readonly goesOn: boolean;
  readonly after: (() => void) | undefined;
}

function choices(
  editor: Editor,
  host: TypedHost,
  char: string,
  label: string,
  find: (typed: string) => readonly Choice[],
): readonly Plugin[] {
  let list: ChoiceList | null = null;
  /** The text as it was when a space had just been put behind a choice. */
  let spaced: Node | null = null;
  const pluginKey = new PluginKey<{ readonly active: boolean }>(`typed-${char}`);
  /** A caret that is moved there opens nothing, nor does what others write; what is open stays so. */
  const isOwn = (transaction: Transaction) => transaction.docChanged && !isFromDocument(transaction);
  const endByTyping = new Plugin({
    props: {
      handleTextInput: (view, from, to, text) => {
        if (view.state.doc === spaced && /^[:,]$/.test(text) && spaced.textBetween(from - 1, to) === ' ') {
          view.dispatch(view.state.tr.insertText(text, from - 1, to));
          return true;
        }
        if (from !== view.state.selection.head || !list?.takeBefore(text)) return false;
        typeText(view, text);
        return true;
      },
    },
  });
  const suggestion = Suggestion<Choice, Taken>({
    editor,
    char,
    pluginKey,
    allowSpaces: true,
    floatingUi: { strategy: 'fixed', middleware: INSIDE_WINDOW },
    allow: ({ state }) => !state.selection.$from.parent.type.spec.code,
    shouldShow: ({ editor, transaction }) =>
      pluginKey.getState(editor.state)?.active === true || isOwn(transaction),
    findSuggestionMatch: (trigger) =>
      findSuggestionMatch({ ...trigger, $position: withPlainAt(trigger.$position) }),
    command: ({ editor, range, props }) =>
      undoableByBackspace(editor, () => {
        props.choice.take(editor, range);
        if (props.goesOn && !props.choice.leavesLine) {
          partWords(editor);
          spaced = editor.state.doc;
        }
        props.after?.();
      }),
    render: () => {
      let unmount = () => {};
      let current: SuggestionProps<Choice, Taken>;
      return {
        onStart: (props) => {
          current = props;
          const { dom } = props.editor.view;
          list = createChoiceList(
            dom,
            label,
            (choice, goesOn, after) => current.command({ choice, goesOn, after }),
            () => isLastOfLine(editor, current.range),
            () => {
              editor.commands.command(({ tr }) => {
                assignNewPerson(tr, host);
                const writing = writingIn(host.now, host.people());
                if (actionAt(tr.selection.$from)) applyReading(tr, { writing, newId: host.newId });
                return true;
              });
              return editor.commands.leaveLine();
            },
          );
          list.show([]);
          // Beside the text: a dialog around it hides everything outside from those who hear it.
          dom.parentElement?.append(list.dom);
          unmount = props.mount(list.dom);
        },
        onUpdate: (props) => {
          current = props;
          // The plugin's own items come asynchronously, too late for the next character of a composed word.
          if (props.loading) list?.show(find(props.query));
        },
        onKeyDown: ({ event }) => list?.key(event) ?? false,
        onExit: () => {
          unmount();
          list?.close();
          list?.dom.remove();
          list = null;
        },
      };
    },
  });
  return [endByTyping, suggestion];
}

/** Chinese, Japanese and Thai put no space before an `@`. */
const BEFORE_AT = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\u3000，：；！？（](?=@)/gu;

/** The place as the plugin is to read it: with a plain `@` for a full-width one, behind the space that it requires. */
function withPlainAt($at: ResolvedPos): ResolvedPos {
  const before = $at.nodeBefore?.text ?? '';
  if (!/[@＠]/.test(before)) return $at;
  const text = before.replaceAll('＠', '@').replace(BEFORE_AT, ({ length }) => ' '.repeat(length));
  return Object.create($at, { nodeBefore: { value: $at.doc.type.schema.text(text) } });
}

/** Where nothing else is said yet, a name is who speaks or who does it, and what they say or do comes next. */
function isLastOfLine({ state }: Editor, { from, to }: Range): boolean {
  const $from = state.doc.resolve(from);
  const before = $from.parent.textBetween(0, $from.parentOffset, ' ', ' ');
  return to === $from.end() && before.trim() !== '';
}

/** The next word does not stick to the one that was just taken. */
function partWords({ state, view }: Editor): void {
  const { $from, empty } = state.selection;
  const isWord = (text: string | undefined, side: RegExp) => text !== undefined && side.test(text);
  if (!empty || !isWord($from.nodeBefore?.text, /\S$/) || isWord($from.nodeAfter?.text, /^[^\p{L}\p{N}]/u))
    return;
  view.dispatch(state.tr.insertText(' '));
}
