// A rich text as lines of words, one for each block that holds words, for comparing two states of it. How it looks
// (headings, bold) is left out; what an action item, decision or remark is, whom it concerns and where a link goes are words.

import type { PersonId } from '../domain/ids.ts';
import { motionFacts, motionWords } from '../domain/voting/motion-words.ts';
import { isSimpleLine, lineLabel, type SimpleLine } from './line-nodes.ts';
import type {
  ActionItemNode,
  DecisionNode,
  ImageNode,
  MotionNode,
  RichBlock,
  RichDoc,
  RichInline,
  TableRow,
} from './rich-text.ts';
import { unmarkedText } from './scripts.ts';
import { isStruck, labelStruck } from './struck.ts';
import { FIXED_WORDING, type Wording } from './wording.ts';

export interface TextLine {
  readonly words: string;
  /** Of an action item, decision or remark: says that two lines are the same one, however they changed. */
  readonly id: string | null;
  /** The content it was read from, as the object it is: tells where in the text it stands. */
  readonly source?: object | undefined;
  /** Of an action item. */
  readonly status?: ActionItemNode['attrs']['status'];
  readonly picture?: ImageNode['attrs'];
}

export type NameOf = (person: PersonId) => string;

/** Lines without words are left out. */
export function textLines(
  doc: RichDoc,
  nameOf: NameOf,
  wording: Wording = FIXED_WORDING,
): readonly TextLine[] {
  const { t } = wording;
  const labelled = (line: SimpleLine | DecisionNode | MotionNode): TextLine => ({
    words: t('history.labelled', { label: lineLabel(line, t), value: inlineWords(line.content, wording) }),
    id: `${line.type} ${line.attrs.id}`,
    source: line.content,
  });
  const linesOf = (block: RichBlock): readonly TextLine[] => {
    if (isSimpleLine(block) || block.type === 'decision') return [labelled(block)];
    switch (block.type) {
      case 'paragraph':
      case 'heading':
        return [{ words: inlineWords(block.content, wording), id: null, source: block.content }];
      case 'bulletList':
      case 'orderedList':
        return block.content.flatMap((entry) => entry.content.flatMap(linesOf));
      case 'blockquote':
        return block.content.flatMap(linesOf);
      case 'table':
        return block.content.flatMap((row) => rowLines(row, nameOf, wording));
      case 'codeBlock':
        return inlineWords(block.content, wording)
          .split('\n')
          .map((words) => ({ words, id: null, source: block.content }));
      case 'actionItem':
        return actionLines(block, nameOf, wording);
      case 'motion': {
        const words = motionWords(block.attrs, wording.language ?? 'en', nameOf, undefined, true);
        const value = [inlineWords(block.content, wording), motionFacts(words)].filter(Boolean).join(' · ');
        return [{ ...labelled(block), words: t('history.labelled', { label: words.kind, value }) }];
      }
      case 'image': {
        const { alt, file } = block.attrs;
        const words = alt ? t('editor.image.name', { text: alt }) : t('common.image');
        return [{ words, id: `image ${file}`, source: block.attrs, picture: block.attrs }];
      }
      case 'horizontalRule':
        return [];
    }
  };
  const lines = doc.content.flatMap(linesOf).map((line) => ({ ...line, words: line.words.trim() }));
  return lines.filter(({ words }) => words !== '');
}

/** A row is one line, unless something in it is a line by itself: an action item, say. */
function rowLines({ content }: TableRow, nameOf: NameOf, wording: Wording): readonly TextLine[] {
  const cells = content.map((cell) => textLines({ type: 'doc', content: cell.content }, nameOf, wording));
  const lines = cells.flat();
  if (lines.length === 0 || lines.some(({ id }) => id !== null)) return lines;
  const words = cells.map((cell) => cell.map((line) => line.words).join('; ')).join(' | ');
  return [{ words, id: null, source: lines[0]?.source }];
}

function actionLines({ attrs, content }: ActionItemNode, nameOf: NameOf, wording: Wording): TextLine[] {
  const { t } = wording;
  const { status, deferredTo } = attrs;
  const names = (people: readonly PersonId[]) => people.map(nameOf).join(', ');
  const facts = [
    names(attrs.assignees),
    attrs.helpers.length > 0 ? t('common.with', { names: names(attrs.helpers) }) : '',
    attrs.due === null ? '' : t('editor.fact.due', { date: wording.date(attrs.due) }),
    status === 'open' || (status === 'deferred' && deferredTo) ? '' : t(`editor.fact.status.${status}`),
    deferredTo ? t('editor.fact.deferredTo', { title: deferredTo }) : '',
    attrs.carriedFrom === null ? '' : t('history.line.carriedFrom', { title: attrs.carriedFrom }),
  ].filter((fact) => fact !== '');
  const about = facts.length > 0 ? ` (${facts.join(', ')})` : '';
  return content.map((part) => {
    const source = part.content;
    if (part.type === 'paragraph') {
      const words = t('history.line.action', { text: inlineWords(source, wording) + about });
      return { words, id: `action ${attrs.id}`, source, status: attrs.status };
    }
    const { date, by } = part.attrs;
    const label = [t('history.line.progress'), date && wording.date(date), by && nameOf(by)]
      .filter(Boolean)
      .join(' ');
    return { words: t('history.labelled', { label, value: inlineWords(source, wording) }), id: null, source };
  });
}

function inlineWords(content: readonly RichInline[] | undefined, { struck }: Wording): string {
  const runs = (content ?? []).map((node) => {
    if (node.type === 'hardBreak') return { text: '\n' };
    const link = node.marks?.find((mark) => mark.type === 'link');
    const href = link && 'attrs' in link ? link.attrs.href : node.text;
    const text = href === node.text ? unmarkedText(node) : `${unmarkedText(node)} (${href})`;
    return { text, strike: isStruck(node) };
  });
  return labelStruck(runs, struck ?? String);
}
