// What each line of a document was read as, and what was made of it, as the recognisers have said (`ReportDraft.assign`).

import { type Finding, isLeftOut, type Origin } from '../report/fidelity-report.ts';
import type { LineKind } from '../tree/corrected.ts';
import type { LineRoles } from '../tree/line-ids.ts';
import { isOutcome } from './corrections.ts';
import type { MarkedLine } from './override-lines.ts';
import type { SourceLine } from './source-lines.ts';

export interface CorrectedLine extends MarkedLine {
  /** What it is in the result; none for plain text. */
  readonly kinds: readonly LineKind[];
  /** The ids of the item, actions, decisions and motions that were made of it. */
  readonly made: readonly string[];
}

/** A finding's words are looked for in this many lines from its line number on. */
const NEAR = 200;

const byLine = (origins: readonly Origin[]) =>
  Map.groupBy(
    origins.flatMap(({ lines, kind, made }) => lines.map((id) => ({ id, kind, made }))),
    ({ id }) => id,
  );

export function rolesOf(origins: readonly Origin[]): LineRoles {
  return new Map([...byLine(origins)].map(([id, own]) => [id, [...new Set(own.map(({ kind }) => kind))]]));
}

export function linesWithKinds(
  lines: readonly MarkedLine[],
  origins: readonly Origin[],
  findings: readonly Finding[],
): CorrectedLine[] {
  const found = byLine(origins);
  const skipped = new Set(
    findings.filter(isLeftOut).map((finding) => {
      const line = lineOfFinding(lines, finding);
      return line && finding.text.includes(line.text) && line;
    }),
  );
  return lines.map((line) => {
    const own = found.get(line.id) ?? [];
    // A decision that was moved is a motion in the result.
    const read = own
      .map(({ kind }) => kind)
      .filter((kind) => kind !== 'text' && !(isOutcome(kind) && line.roles.some(isOutcome)));
    const kinds = new Set<LineKind>([...line.roles, ...read, ...line.parts.map(({ role }) => role)]);
    if (kinds.size === 0 && skipped.has(line)) kinds.add('skipped');
    if (kinds.size === 0 && line.cell?.isHead) kinds.add('heading');
    return { ...line, kinds: [...kinds], made: [...new Set(own.flatMap(({ made }) => made ?? []))] };
  });
}

function keyOf(text: string, most?: number): string {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.length > 0 ? ` ${words.slice(0, most).join(' ')} ` : '';
}

/** A finding's line number may be that of its paragraph, and several lines may share one: its words decide. */
export function lineOfFinding<T extends SourceLine>(
  lines: readonly T[],
  { line, text }: Finding,
): T | undefined {
  const key = keyOf(text, 8);
  const start = line === null ? 0 : lines.findIndex((one) => one.line >= line);
  if (start < 0) return lines.at(-1);
  const near = key === '' ? [] : lines.slice(start, line === null ? undefined : start + NEAR);
  const holds = (one: T): boolean => keyOf(one.text).includes(key);
  const first = near.find(holds);
  const [shortest] = near
    .filter((one) => one.line === first?.line && holds(one))
    .sort((a, b) => a.text.length - b.text.length);
  return shortest ?? (line === null ? undefined : lines[start]);
}
