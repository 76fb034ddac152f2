import { message, UserError } from '../../../../shared/i18n/message.ts';
import type { Outcome } from '../../closed/closed-types.ts';

/** Rejects with the refusal in words. */
export async function orThrow(outcome: Outcome): Promise<void> {
  const result = await outcome;
  if (!result.ok) throw new UserError(message(`closed.refused.${result.error}`));
}
