// Why a meeting does not open.

import { inEnglish, type Message, message } from '../../../shared/i18n/message.ts';
import type { Damage } from './load-meeting.ts';
import { type SaveProblem, saveProblem } from './save-problem.ts';

type Cause =
  | { readonly code: 'not-found' }
  /** Open it as `recovered` or as `whole-copy` (library.ts). */
  | { readonly code: 'damaged'; readonly damage: Damage }
  | { readonly code: 'storage'; readonly problem: SaveProblem };

/** As in a `UserError`, `reason` is for the screen and `message` for logs. */
export type OpenError = Cause & { readonly reason: Message; readonly message: string };

function openError(cause: Cause): OpenError {
  const reason = message(`app.open.error.${cause.code}`);
  return { ...cause, reason, message: inEnglish(reason) };
}

export function notFoundError(): OpenError {
  return openError({ code: 'not-found' });
}

export function damagedError(damage: Damage): OpenError {
  return openError({ code: 'damaged', damage });
}

export function storageError(error: unknown): OpenError {
  return openError({ code: 'storage', problem: saveProblem(error) });
}
