import { message, UserError } from '../i18n/message.ts';

export type Limit = 'field' | 'text' | 'entries' | 'meeting';

/** An edit was refused before it was written, because peers would reject the meeting as too large. */
export class LimitError extends UserError {
  readonly limit: Limit;

  constructor(limit: Limit) {
    super(message(`common.limit.${limit}`));
    this.limit = limit;
  }
}
