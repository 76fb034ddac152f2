import { CircleQuestionMark, Info, type LucideIcon, SquareParking } from 'lucide-react';
import type { RemarkKind } from '../../../shared/text/line-kinds.ts';

/** `Icon` is for menus and read-only text; the editor draws `glyph` inside the line's checkbox. */
export const REMARK_ICONS: Readonly<
  Record<RemarkKind, { readonly Icon: LucideIcon; readonly glyph: string }>
> = {
  information: { Icon: Info, glyph: 'i' },
  question: { Icon: CircleQuestionMark, glyph: '?' },
  topic: { Icon: SquareParking, glyph: 'P' },
};
