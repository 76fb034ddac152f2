// What the kinds of remark are called, in every view and every published form.

import type { RemarkKind, RemarkNode } from '../../text/rich-text.ts';

export interface RemarkWords {
  readonly name: string;
  /** Before its number: Q3. */
  readonly letter: string;
  /** Once it is settled; '' for what cannot be. */
  readonly settled: string;
}

export const REMARK_WORDS: Readonly<Record<RemarkKind, RemarkWords>> = {
  information: { name: 'Information', letter: 'I', settled: '' },
  question: { name: 'Question', letter: 'Q', settled: 'answered' },
  topic: { name: 'Parked topic', letter: 'T', settled: 'taken up' },
};

/** How it stands: "answered", "taken up"; '' while it is open, and for information always. */
export function remarkState({ kind, settled }: RemarkNode['attrs']): string {
  return settled ? REMARK_WORDS[kind].settled : '';
}
