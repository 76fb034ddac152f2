// Groups the warnings of an import for the user's review. Pure.

import {
  type Finding,
  type FindingKind,
  isLeftOut,
  isQuestion,
  isUnseen,
} from '../../../shared/import/report/fidelity-report.ts';
import { findingText } from './finding-text.ts';

export interface FindingGroup {
  readonly id: 'corrections' | 'structure' | 'zone' | 'times' | 'people' | 'notes' | 'formatting';
  readonly findings: readonly Finding[];
}

export interface SortedFindings {
  readonly groups: readonly FindingGroup[];
  /** What needs no decision. */
  readonly remarks: readonly Finding[];
  /** Text that is in no place of the meeting. */
  readonly leftOut: readonly Finding[];
  /** Comments and hidden text, which the meeting has in no form. */
  readonly unseen: readonly Finding[];
}

const GROUPS: readonly { readonly id: FindingGroup['id']; readonly kinds: readonly FindingKind[] }[] = [
  { id: 'corrections', kinds: ['correction'] },
  { id: 'structure', kinds: ['pdf', 'structure'] },
  { id: 'zone', kinds: ['time-zone'] },
  { id: 'times', kinds: ['date', 'start', 'time', 'duration'] },
  { id: 'people', kinds: ['person', 'presenter', 'look-alike'] },
  { id: 'notes', kinds: ['confidential', 'action'] },
  { id: 'formatting', kinds: ['columns', 'link', 'encoding'] },
];

export function sortFindings(findings: readonly Finding[]): SortedFindings {
  const kept = findings.filter(isQuestion);
  return {
    groups: GROUPS.map(({ id, kinds }) => ({
      id,
      findings: kept.filter((finding) => kinds.includes(finding.kind)),
    })).filter((group) => group.findings.length > 0),
    remarks: findings.filter((finding) => !isQuestion(finding) && !isLeftOut(finding)),
    leftOut: findings.filter((finding) => isLeftOut(finding) && !isUnseen(finding)),
    unseen: findings.filter(isUnseen),
  };
}

/** Findings with one message together, in the order of their first. */
export function sameMessage(
  findings: readonly Finding[],
): readonly { readonly message: string; readonly findings: readonly Finding[] }[] {
  return [...Map.groupBy(findings, findingText)].map(([message, list]) => ({ message, findings: list }));
}
