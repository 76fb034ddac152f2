import {
  Circle,
  CircleQuestionMark,
  Diamond,
  Info,
  type LucideIcon,
  SquareParking,
  Vote,
} from 'lucide-react';
import { t } from '../../../shared/i18n/translate.ts';
import type { LineKind } from '../../../shared/text/line-kinds.ts';
import { choicesOf } from '../../../shared/text/line-nodes.ts';

/** `Icon` is for menus and read-only text; the editor draws `glyph` in the mark before a line of a simple kind. */
export const LINE_ICONS: Readonly<Record<LineKind, { readonly Icon: LucideIcon; readonly glyph: string }>> = {
  decision: { Icon: Diamond, glyph: '' },
  actionItem: { Icon: Circle, glyph: '' },
  information: { Icon: Info, glyph: 'i' },
  question: { Icon: CircleQuestionMark, glyph: '?' },
  topic: { Icon: SquareParking, glyph: 'P' },
  motion: { Icon: Vote, glyph: '' },
};

/** The label of a remark's checkbox, such as "Answered"; '' for a kind without one. */
export function settledLabel(kind: LineKind): string {
  const choice = choicesOf(kind).find(({ field }) => field === 'settled');
  return choice ? t(`editor.choose.${choice.id}`) : '';
}
