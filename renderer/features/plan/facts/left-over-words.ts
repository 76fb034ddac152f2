// What a meeting left open, as the next one is asked to take it.

import type { RegisteredRemark } from '../../../../shared/domain/registers/registers.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { REMARK_KINDS, type RemarkKind } from '../../../../shared/text/line-kinds.ts';

/** `null` for kinds that need no follow-up. */
const OPEN_COUNTS: Readonly<Record<RemarkKind, MessageKey | null>> = {
  information: null,
  question: 'plan.carry.questions',
  topic: 'plan.carry.parked',
};

/** '' for nothing. */
export function topicsWords(unreached: number, remarks: readonly RegisteredRemark[]): string {
  const count = (kind: string) => remarks.filter(({ remark }) => remark.attrs.kind === kind).length;
  const parts = [
    countWords(unreached, 'plan.carry.unreached'),
    // Reversed, so that parked topics follow the topics not reached.
    ...REMARK_KINDS.toReversed().map((kind) => countWords(count(kind), OPEN_COUNTS[kind])),
  ].filter((part) => part !== '');
  return parts.length === 0 ? '' : t('plan.carry.topics', { list: formatList(parts) });
}

function countWords(count: number, key: MessageKey | null): string {
  return key && count > 0 ? t(key, { count }) : '';
}
