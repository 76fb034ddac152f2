// The email that carries a copy of a meeting.

import type { Copy } from '../redact.ts';
import { addressesOfPerson, readAddresses } from './addresses.ts';
import { type Attachment, type Draft, emlOf, type Mailto, mailtoOf } from './draft.ts';
import { summarize } from './summary.ts';

export function recipientsOf({ recipients, options }: Copy): readonly string[] {
  return readAddresses(
    options.mail?.to ?? recipients.flatMap((one) => addressesOfPerson(one).valid).join(';'),
  ).valid;
}

/** Who will not get the mail: people without a valid address or, where the recipients were typed, what is no address. */
export function unreachableOf({ recipients, options }: Copy): readonly string[] {
  if (options.mail?.to !== undefined) return readAddresses(options.mail.to).invalid;
  return recipients.flatMap(({ name, email }) => {
    const { valid, invalid } = addressesOfPerson({ email });
    return valid.length === 0 ? name : invalid.map((entry) => `${name} (${entry})`);
  });
}

function draftOf(copy: Copy): Draft {
  return { ...summarize(copy), to: recipientsOf(copy), language: copy.language, link: copy.options.mailLink };
}

export const writeEml = (copy: Copy, pdf?: Attachment): string => emlOf(draftOf(copy), copy.options.now, pdf);

export const mailtoLink = (copy: Copy): Mailto => mailtoOf(draftOf(copy));
