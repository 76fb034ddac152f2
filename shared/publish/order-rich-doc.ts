import type {
  ListItem,
  ProgressNote,
  RichBlock,
  RichDoc,
  RichInline,
  RichMark,
  TableCell,
  TableRow,
} from '../text/rich-text.ts';
import { RICH_MARKS, RICH_NODES } from '../text/rich-text-check.ts';
import { ordered } from './ordered-fields.ts';

type Node = RichDoc | RichBlock | ListItem | TableRow | TableCell | ProgressNote | RichInline;

/** The text with the fields of every node in one order: `type`, `attrs`, `text`, `marks`, `content`. */
export function orderRichDoc(doc: RichDoc): object {
  return orderNode(doc);
}

function orderNode(node: Node): object {
  return {
    type: node.type,
    ...('attrs' in node && { attrs: ordered(node.attrs, RICH_NODES[node.type].attrs) }),
    ...('text' in node && { text: node.text }),
    ...('marks' in node && node.marks && { marks: node.marks.map(orderMark) }),
    ...('content' in node && node.content && { content: node.content.map(orderNode) }),
  };
}

function orderMark(mark: RichMark): object {
  return {
    type: mark.type,
    ...('attrs' in mark && { attrs: ordered(mark.attrs, RICH_MARKS[mark.type].attrs) }),
  };
}
