// The names of published versions, and which of them is approved.

import type { AgendaItem, Meeting, Publication } from '../meeting.ts';
import type { Approval } from './version-facts.ts';

export interface NamedVersion {
  readonly number: number;
  /** "2". Of two that were published apart under one number, the later is "2b". */
  readonly name: string;
  readonly publication: Publication;
}

export interface ApprovedVersion extends NamedVersion {
  readonly approval: Approval;
}

export function versionsOf(publications: readonly Publication[]): readonly NamedVersion[] {
  const versions: NamedVersion[] = [];
  let namesakes = 0;
  for (const publication of publications) {
    const last = versions.at(-1)?.number ?? 0;
    const number = Math.max(publication.number ?? last + 1, last);
    namesakes = number === last ? namesakes + 1 : 0;
    const suffix = 'z'.repeat(namesakes / 26) + String.fromCharCode(97 + (namesakes % 26));
    versions.push({ number, name: `${number}${namesakes === 0 ? '' : suffix}`, publication });
  }
  return versions;
}

export function nextVersion({
  publications,
  withdrawnVersion = 0,
}: Pick<Meeting, 'publications' | 'withdrawnVersion'>): number {
  return Math.max(versionsOf(publications).at(-1)?.number ?? 0, withdrawnVersion) + 1;
}

/** Oldest first. The last one holds. */
export function approvedVersions(publications: readonly Publication[]): readonly ApprovedVersion[] {
  return versionsOf(publications).flatMap((version) => {
    const { approval } = version.publication;
    return approval ? { ...version, approval } : [];
  });
}

/** Two people may have recorded one approval apart, each on a version of their own. */
export function versionsWith(
  publications: readonly Publication[],
  { meeting, date }: Approval,
): readonly ApprovedVersion[] {
  return approvedVersions(publications).filter(
    ({ approval }) => approval.meeting === meeting && (meeting !== null || approval.date === date),
  );
}

/** "Approve the minutes", and the usual other titles of that item in the four languages. */
const APPROVAL_TITLE = new RegExp(
  [
    /(approv(e|al of|ing)|adopt(ion of)?) (the )?(previous |last )?(meeting['’]s )?minutes/,
    /(previous |last )?minutes (approval|of (the )?(previous|last) meeting)/,
    /genehmigung des (letzten )?protokolls|protokoll (genehmigen|de[rs] letzten)/,
    /(approbation du|approuver le) (dernier )?(procès-verbal|compte[ -]rendu)/,
    /procès-verbal de la (séance|réunion) précédente/,
    /(aprobación del|aprobar el) acta|acta de la (reunión|sesión) anterior/,
  ]
    .map(({ source }) => `^(?:${source})`)
    .join('|'),
  'iu',
);

/** The item under which earlier minutes are approved. */
export function approvalItemOf<I extends AgendaItem>(items: readonly I[]): I | undefined {
  return items.find(
    ({ kind, title, cancelled }) =>
      kind === 'topic' && cancelled === null && APPROVAL_TITLE.test(title.trim()),
  );
}
