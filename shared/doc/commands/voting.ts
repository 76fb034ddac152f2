import type * as Y from 'yjs';
import type { VotingRules } from '../../domain/voting/rules.ts';
import { sameValue } from '../../text/flatten.ts';
import { writeUnattended } from '../people/write-claims.ts';
import { readMeta } from '../rows.ts';
import { metaOf } from '../schema.ts';

/** Copies the series' rules into its meeting, so that a guest of that meeting counts by them too. It is nobody's edit. */
export function followVotingRules(doc: Y.Doc, rules: VotingRules | null): void {
  if (!sameValue(readMeta(doc).voting, rules)) writeUnattended(doc, (to) => metaOf(to).set('voting', rules));
}
