// An action or a decision that a list repeats is one with the line that it repeats: either can be corrected, for both.

import type { Origin } from '../report/fidelity-report.ts';
import { type Correction, isOutcome } from './corrections.ts';
import type { SourceLine } from './source-lines.ts';

/** For each line of a repetition, the lines that it repeats. */
export type Repeats = ReadonlyMap<string, readonly string[]>;

export function repeatsIn(origins: readonly Origin[], lines: readonly SourceLine[]): Repeats {
  const byMade = Map.groupBy(origins, ({ made }) => made);
  const linesOf = (made?: string): string[] => byMade.get(made)?.flatMap((one) => one.lines) ?? [];
  const rows = Map.groupBy(lines, ({ cell }) => cell?.row);
  const withRow = (id: string): string[] => {
    const cell = lines[Number(id) - 1]?.cell;
    return cell ? (rows.get(cell.row) ?? []).map((one) => one.id) : [id];
  };
  return new Map(
    origins.flatMap(({ made, repeats }) =>
      (repeats ? linesOf(made).flatMap(withRow) : []).map((id) => [id, linesOf(repeats)]),
    ),
  );
}

/** What is said of a repetition holds for the line that it repeats. */
export function onFirstLines(correction: Correction, repeats: Repeats): Correction {
  const { role, by, values } = correction;
  if (by !== 'id' || (role !== 'text' && !isOutcome(role))) return correction;
  return { ...correction, values: values.flatMap((id) => repeats.get(id) ?? id) };
}
