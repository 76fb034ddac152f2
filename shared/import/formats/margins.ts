import { message } from '../../i18n/message.ts';
import { createFinding, type Finding, type FindingKind } from '../report/fidelity-report.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';

/** Reports the texts of page headers and footers, which are left out. */
export function marginFindings(texts: readonly string[], kind: FindingKind = 'leftover'): Finding[] {
  return [...new Set(texts)]
    .filter((text) => /\p{L}/u.test(text))
    .map((text) => createFinding(kind, null, text, message('import.finding.headerFooter')));
}

/** Reports what a reader of the document does not see. It gets no place in the meeting. */
export function unseenFindings(unseen: readonly Unseen[]): Finding[] {
  return unseen.map(({ kind, line, text }) =>
    createFinding(
      'unseen',
      line,
      text
        .replace(/\s+/g, ' ')
        .trim()
        .replace(/(?<=^.{500}).+/su, '…'),
      {
        key: `import.finding.${kind}`,
      },
    ),
  );
}
