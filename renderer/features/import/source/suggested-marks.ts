// The correction that answers a warning, where one press is enough. Pure.

import { sentenceStarts } from '../../../../shared/grammar/motion-text.ts';
import { splitNames } from '../../../../shared/grammar/names.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { type Correction, isOutcome } from '../../../../shared/import/corrections/corrections.ts';
import { partValue } from '../../../../shared/import/corrections/line-parts.ts';
import { type CorrectedLine, lineOfFinding } from '../../../../shared/import/corrections/line-roles.ts';
import { dashedLabel, isListed } from '../../../../shared/import/recognise/doubt-people.ts';
import { zoneOf } from '../../../../shared/import/recognise/vocabulary.ts';
import type { Finding } from '../../../../shared/import/report/fidelity-report.ts';

export type SuggestedRole = 'action' | 'decision' | 'topic' | 'attendees' | 'absent' | 'date' | 'text';
export type Suggestion = Correction & { readonly role: SuggestedRole };

/** A doubtful motion has none: what became of it stands in other lines than the quoted one. */
const ROLES: Partial<Record<MessageKey, SuggestedRole>> = {
  'import.finding.unreadAction': 'action',
  'import.finding.unreadDecision': 'decision',
  'import.finding.secondTask': 'action',
  'import.finding.unreadTopic': 'topic',
  'import.finding.unreadNames': 'attendees',
  'import.finding.unreadAbsent': 'absent',
  'import.finding.unreadDate': 'date',
  'import.finding.oddTopic': 'text',
  'import.finding.notATopic': 'text',
  'import.finding.unnumberedTopic': 'text',
  'import.finding.outsideAgenda': 'text',
};

/** "This was approved" is a decision only with the sentence before it. */
const REFERS_BACK = /^(?:\S+ ?){1,2}$|^(?:This|That|It|All|Everyone|Members)\b(?: \S+){1,3}$/;

export function suggestedMark(finding: Finding, lines: readonly CorrectedLine[]): Suggestion | undefined {
  const role = ROLES[finding.reason.key];
  const line = role && finding.line !== null ? lineOfFinding(lines, finding) : undefined;
  const isNames = role === 'attendees' || role === 'absent';
  // In a form, the label and the names are two cells.
  const cell =
    isNames &&
    line?.cell &&
    lines.find((one) => one.cell?.row === line.cell?.row && finding.text.endsWith(`: ${one.text}`));
  if (cell) return { role, by: 'id', values: [cell.id] };
  if (!role || !line || line.cell?.isHead) return undefined;
  const { id, text } = line;
  const at = text.indexOf(finding.text);
  if (at < 0) return undefined;
  if (isNames) {
    const zone = zoneOf(text.split(':', 1)[0] ?? '');
    const names = text
      .slice(dashedLabel(text).length)
      .replace(/^[^:]*:/, '')
      .trim();
    const isList =
      zone !== null || splitNames(names).names.length > 1 || (text === finding.text && isListed(names));
    return isList ? { role: zone === 'apologies' ? 'absent' : role, by: 'id', values: [id] } : undefined;
  }
  if (!isOutcome(role)) return { role, by: 'id', values: [id] };
  // "Next steps" and "Action: AL" only point to a task.
  if (role === 'action' && (finding.text.split(' ').length < 3 || finding.text.endsWith(':')))
    return undefined;
  const from =
    role === 'decision' && REFERS_BACK.test(finding.text)
      ? sentenceStarts(text).findLast((start) => start < at)
      : at;
  if (from === undefined) return undefined;
  return { role, by: 'part', values: [partValue(id, { from, to: at + finding.text.length })] };
}
