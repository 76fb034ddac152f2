// What the interface calls a remark. The names in LINE_KINDS belong to the Markdown format and stay English.

import { t } from '../../../shared/i18n/translate.ts';
import { needsFollowUp, type RemarkKind } from '../../../shared/text/line-kinds.ts';

/** The label of its checkbox, such as "Answered"; '' for a kind without one. */
export function settledLabel(kind: RemarkKind): string {
  return needsFollowUp(kind) ? t(`editor.settle.${kind}`) : '';
}

/** "Question" or "Question, answered". */
export function remarkLabel({
  kind,
  settled,
}: {
  readonly kind: RemarkKind;
  readonly settled: boolean;
}): string {
  return t(settled && needsFollowUp(kind) ? `editor.settled.${kind}` : `editor.kind.${kind}`);
}
