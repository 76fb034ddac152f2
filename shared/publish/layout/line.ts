// A numbered line as it is printed, and the tables that list such lines.

import type { PersonId } from '../../domain/ids.ts';
import type { Label } from '../labels/labels.ts';
import type { Inline } from './blocks.ts';
import type { Block, BoxStyle, Span } from './model.ts';

/** The tables at the front, in order, with their columns between "No." and "Item" (label, percent). */
export const REGISTERS = {
  decisions: [['decision', 65]],
  actions: [
    ['action', 37],
    ['assignees', 18],
    ['dueDate', 15],
    ['status', 12],
  ],
  questions: [['question', 65]],
  topics: [['topic', 65]],
} as const satisfies Partial<Record<Label, readonly (readonly [Label, number])[]>>;
export type RegisterId = keyof typeof REGISTERS;

export interface Line {
  /** "A3". */
  readonly number: string;
  /** Prefix of its anchors. */
  readonly slug: string;
  readonly style: BoxStyle;
  /** Before the number: a checkbox, or the name of the kind. */
  readonly lead: Span;
  readonly content: readonly Span[];
  readonly details: readonly Block[];
  readonly people: readonly PersonId[];
  readonly register: RegisterId | null;
  /** One for each column of its register. */
  readonly cells: readonly Inline[];
  /** What a mail says of it, if not `content`. */
  readonly summary?: readonly Span[];
}
