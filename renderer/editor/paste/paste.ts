// What is copied is readable elsewhere (copy/), and what is pasted becomes text of our schema (paste/). Actions, decisions and
// remarks that are copied are new ones; those that are cut or dragged stay the same.

import { type Editor, Extension, isMacOS } from '@tiptap/core';
import { Fragment, type Node, Slice } from '@tiptap/pm/model';
import { Plugin, Selection, TextSelection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { LimitError } from '../../../shared/base/limit-error.ts';
import type { AttachmentId, NewId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { refusals } from '../../stores/refusals.ts';
import type { FollowUpStore } from '../../ui/text/follow-up.ts';
import type { TextImages } from '../../ui/text/text-images.tsx';
import { CopiedHtml } from '../copy/copied-html.ts';
import { copiedText } from '../copy/copied-text.ts';
import { withAgreedState, withCurrentState } from '../copy/current-state.ts';
import { withDisputeLabels } from '../copy/disputes.ts';
import { withShownNumbers } from '../copy/numbers.ts';
import { withNames, withPeople } from '../copy/people.ts';
import { buildLine, kindOf, lineAt, onlyWords } from '../line-nodes.ts';
import { imagesIn, pastedImages } from '../nodes/image.ts';
import { reviewNoteSigns, withoutNotes } from '../nodes/old-notes.ts';
import { pasteCells } from '../table/paste-cells.ts';
import { cellAt } from '../table/place.ts';
import type { PeopleHost } from '../typed/people-choices.ts';
import { fresh } from './fresh.ts';
import { asItems, complete, pasteIntoList, pasteOverEmptyItem } from './into-list.ts';
import { pastedAsTyped, pastedPlain } from './markdown-parser.ts';
import { movedLine, noteCut, removedLines, wholeLines, withPartsAsWords } from './moved-lines.ts';
import { storeThenPaste, warnOfMissing } from './paste-pictures.ts';
import { type PlainHtml, plainHtml } from './plain-html.ts';
import { textBlocks } from './text-blocks.ts';

interface PasteHost extends Omit<PeopleHost, 'here'> {
  readonly newId: NewId;
  readonly images: TextImages | null;
  readonly followUp?: FollowUpStore | undefined;
}

/** The review notes of the text that was last copied from or cut. They go only with an action item that is moved. */
let reviewNotes: readonly string[] = [];

export const PasteAsText = Extension.create<PasteHost>({
  name: 'pasteAsText',
  addOptions: () => {
    const missing = () => {
      throw new Error('PasteAsText needs newId and addPerson');
    };
    return { people: () => [], newId: missing, addPerson: missing, images: null };
  },
  addProseMirrorPlugins() {
    const { newId, people, addPerson, images, followUp } = this.options;
    const html = new CopiedHtml(this.editor.schema, images);
    /** Copied in another app. */
    let isForeign = false;
    /** What is cut or moved gets no label for a dispute. */
    let [isCut, unlabelled] = [false, Fragment.empty];
    /** The HTML that is being pasted or dropped. */
    let arriving: (PlainHtml & { readonly html: string }) | null = null;
    let isRefused = false;
    /** Gives `null` for too much, and says so. */
    const withinLimits = <Read>(read: () => Read): Read | null => {
      try {
        return read();
      } catch (error) {
        if (!(error instanceof LimitError)) throw error;
        refusals.setState({ limit: error.limit });
        isRefused = true;
        return null;
      }
    };
    /** Set while a paste is repeated with its pictures stored. */
    let kept: ReadonlyMap<string, AttachmentId> | null = null;
    /** True where the paste has to wait. */
    const waitsForPictures = (mayWait: boolean): boolean => {
      if (!arriving || !images) return false;
      const { html, pictures, hasPointers } = arriving;
      if (!mayWait || kept || pictures.embedded.size === 0) {
        warnOfMissing(images, pictures);
        if (hasPointers) images.warn(t('editor.paste.merged'));
        return false;
      }
      storeThenPaste(this.editor, images, pictures, (stored) => {
        kept = stored;
        this.editor.view.pasteHTML(html);
        kept = null;
      }).catch(console.error);
      return true;
    };
    return [
      new Plugin({
        props: {
          transformPastedHTML: (html, view) => {
            pastedPlain.delete(view);
            isRefused = false;
            const isIntoTable = cellAt(view.state.selection.$from) !== null;
            const read = withinLimits(() =>
              plainHtml(html, people(), kept ?? new Map(), isIntoTable, images?.has),
            );
            isForeign = read?.isForeign ?? false;
            pastedAsTyped.set(view, isForeign);
            arriving = read && { ...read, html };
            return read?.plain ?? '';
          },
          transformPastedText: (text, isPlain, view) => {
            pastedPlain.set(view, isPlain);
            pastedAsTyped.set(view, !isPlain);
            [arriving, isRefused] = [null, false];
            return text;
          },
          clipboardTextParser: (text, _context, isPlain, { state: { schema } }) => {
            isForeign = true;
            const blocks = isPlain ? null : withinLimits(() => textBlocks(text));
            if (isRefused) return Slice.empty;
            const nodes = blocks?.map((block) => schema.nodeFromJSON(block));
            // "Nothing" is what leaves it to the editor, though the type does not say so.
            return (nodes ? Slice.maxOpen(Fragment.from(nodes)) : null) as Slice;
          },
          transformCopied: (selected, view) => {
            const { content, openStart, openEnd } = withShownNumbers(
              withPartsAsWords(wholeLines(selected, view), view.state.selection),
              view.state.selection.$from,
            );
            reviewNotes = reviewNoteSigns(view.state);
            const copied = isCut
              ? content
              : withDisputeLabels(withoutNotes(content, reviewNotes), view.state.schema);
            const cut = isCut ? { ids: removedLines(view), people: people() } : undefined;
            [isCut, unlabelled] = [false, content];
            html.slice = new Slice(
              withCurrentState(withNames(copied, people()), followUp, cut),
              openStart,
              openEnd,
            );
            return html.slice;
          },
          clipboardSerializer: html,
          clipboardTextSerializer: ({ content, openStart, openEnd }) =>
            copiedText(new Slice(withoutNotes(content, reviewNotes), openStart, openEnd)),
          transformPasted: (slice, view) => {
            if (view.dragging?.move) return new Slice(unlabelled, slice.openStart, slice.openEnd);
            const agreed = withAgreedState(slice.content, (node) => movedLine(view, node));
            const lines = withPeople(agreed, people(), isPoured(slice, view) ? null : addPerson);
            const keep = (node: Node): boolean => movedLine(view, node) !== undefined;
            const content = fresh(withoutNotes(lines, reviewNotes, keep), newId, keep);
            const pasted = new Slice(content, slice.openStart, slice.openEnd);
            return isForeign ? withWholeLines(pasted) : pasted;
          },
          handlePaste: (view, event, slice) => {
            if (isRefused && slice.size === 0) return true;
            if (pastedImages(event.clipboardData).length === 0 && waitsForPictures(true)) return true;
            arriving = null;
            clearLines(view, slice);
            if (pasteCells(view, slice) || (isForeign && pasteIntoList(view, slice))) return true;
            if (pasteOverEmptyItem(view, slice)) return true;
            const placed = withLineBelow(asItems(slice, view));
            return pasteAtLine(view, placed) || (placed !== slice && put(view, placed));
          },
          handleDrop: (view, event) => {
            if (!view.dragging && imagesIn(event.dataTransfer).length === 0) waitsForPictures(false);
            arriving = null;
            return false;
          },
          handleDOMEvents: {
            cut: (view) => {
              noteCut(view);
              isCut = !view.state.selection.empty;
              return false;
            },
            // The key that copies counts as it is at the drop.
            drop: ({ dragging }, { altKey, ctrlKey }) => {
              if (dragging) dragging.move = !(isMacOS() ? altKey : ctrlKey);
              return false;
            },
          },
        },
      }),
    ];
  },
});

/** Lines for a copy that does not pass the clipboard: their action items as they are now. */
export function asTheyAreNow({ extensionManager }: Editor, lines: Fragment): Fragment {
  const host: PasteHost | undefined = extensionManager.extensions.find(
    ({ name }) => name === PasteAsText.name,
  )?.options;
  return host ? withPeople(withCurrentState(lines, host.followUp), host.people(), host.addPerson) : lines;
}

/** Whether words go into a line that says something: whom their own line concerned does not come along. */
function isPoured({ content, openStart }: Slice, { state }: EditorView): boolean {
  const { $from } = state.selection;
  const isInLine = $from.parentOffset > 0 || lineAt($from) !== null;
  return openStart > 0 && isInLine && onlyWords(content) !== null;
}

/** Lines that are pasted over go first, so that what is pasted has a caret to go to. So do words in a line with a kind. */
function clearLines(view: EditorView, { content }: Slice): void {
  const { selection, tr } = view.state;
  const { $from, $to, empty } = selection;
  const isInLine = !empty && lineAt($from) !== null && content.firstChild?.isBlock;
  if (isInLine || !$from.sameParent($to) || !$from.parent.isTextblock) view.dispatch(tr.deleteSelection());
}

/**
 * Into a decision, action item or remark go words. Whole lines would make two of it: they stand below, or above when the
 * caret is at its start. One that says nothing yet gives way to them.
 */
function pasteAtLine(view: EditorView, slice: Slice): boolean {
  const { selection, tr } = view.state;
  const { $from, empty } = selection;
  const line = lineAt($from);
  if (!line || !empty || slice.content.firstChild?.isInline) return false;
  const words = slice.openStart > 0 ? onlyWords(slice.content) : null;
  if (words) tr.replaceSelection(new Slice(words, 0, 0));
  else if (line.node.textContent === '') {
    tr.replaceWith(line.pos, line.pos + line.node.nodeSize, buildLine(line.node, 'paragraph'));
    view.dispatch(tr.setSelection(TextSelection.create(tr.doc, line.pos + 1)));
    return false;
  } else {
    const at = line.start === $from.pos ? line.pos : line.pos + line.node.nodeSize;
    tr.replace(at, at, slice);
    tr.setSelection(Selection.near(tr.doc.resolve(tr.mapping.map(at)), -1));
  }
  view.dispatch(tr.scrollIntoView().setMeta('paste', true));
  return true;
}

/**
 * Behind a table one goes on below it, and not in its last cell: there stands what was behind the caret, or an empty line.
 * Words that were copied in a cell come with the table around them, and are none.
 */
function withLineBelow(slice: Slice): Slice {
  const { content, openStart, openEnd } = slice;
  const table = content.lastChild;
  if (table?.type.name !== 'table' || (openEnd > 0 && content.childCount === 1)) return slice;
  const line = table.type.schema.node('paragraph');
  return new Slice(
    content.replaceChild(content.childCount - 1, complete(table)).addToEnd(line),
    openStart,
    1,
  );
}

function put(view: EditorView, slice: Slice): boolean {
  const tr = view.state.tr.replaceSelection(slice).scrollIntoView();
  view.dispatch(tr.setMeta('paste', true).setMeta('uiEvent', 'paste'));
  return true;
}

/** Words of a task, table or numbered list at an edge would be poured into the line where they are pasted, and be none any more. */
function withWholeLines({ content, openStart, openEnd }: Slice): Slice {
  const isLine = (node: Node | null) =>
    node !== null && (kindOf(node) !== null || ['table', 'orderedList'].includes(node.type.name));
  const [first, last] = [isLine(content.firstChild), isLine(content.lastChild)];
  const nodes = content.content.map((node) => (isLine(node) ? complete(node) : node));
  const end = content.lastChild;
  // The paste would end with a picture selected, and the next key would replace it.
  if (end?.type.name === 'image')
    return new Slice(Fragment.from([...nodes, end.type.schema.node('paragraph')]), first ? 0 : openStart, 1);
  return new Slice(Fragment.from(nodes), first ? 0 : openStart, last ? 0 : openEnd);
}
