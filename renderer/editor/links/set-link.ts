import type { Editor } from '@tiptap/core';
import type { EditorState } from '@tiptap/pm/state';
import { readAddress, showsAddress } from '../../../shared/text/link-address.ts';

/** Links the selected words or the link at the caret. With no words, or an address for words, it shows what was typed. */
export function setLink(editor: Editor, typed: string): boolean {
  const href = readAddress(typed);
  if (!href) return false;
  if (editor.isActive('link')) editor.commands.extendMarkRange('link');
  const { empty, to } = editor.state.selection;
  const chain = editor.chain().focus().setMeta('preventAutolink', true);
  if (empty || selectsAddress(editor.state, href))
    chain.insertContent([{ type: 'text', text: typed.trim(), marks: [{ type: 'link', attrs: { href } }] }]);
  else chain.setLink({ href }).setTextSelection(to);
  chain.run();
  return true;
}

/** Words that are no link yet are held against `href`, of which they may be a shortened form. */
export function selectsAddress({ doc, selection: { $from, from, to } }: EditorState, href = ''): boolean {
  const link = $from.nodeAfter?.marks.find(({ type }) => type.name === 'link');
  return from < to && showsAddress(doc.textBetween(from, to, ' '), link?.attrs.href ?? href);
}
