// From an item to the proposal it comes from: rows of the table ask for it, the column of proposals brings it into sight.

import type { ProposalId } from '../../../shared/domain/ids.ts';
import { createRequiredContext } from '../../stores/required-context.ts';

/** What was asked for last; a new object each time, so that the same may be asked for again. */
export interface ProposalGoal {
  readonly proposal: ProposalId;
}

export const [ShowProposalContext, useShowProposal] =
  createRequiredContext<(proposal: ProposalId) => void>('ShowProposalContext');
