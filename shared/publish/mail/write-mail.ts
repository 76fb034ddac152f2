// An unsent mail, as an `.eml` file (RFC 5322, MIME) or a `mailto:` link (RFC 6068). Users' text enters headers and parts only
// in encoded form, so it can start neither. MIME libraries demand a sender, which a draft does not have.

import { base64 } from '@scure/base';
import { strToU8 } from 'fflate';
import { cleanText } from '../html-text.ts';
import type { Copy } from '../redact.ts';
import { headerAddress, readAddresses } from './addresses.ts';
import { summarize } from './summary.ts';

/** Windows hands no longer link to a mail program. */
const MAX_MAILTO = 2_000;
export const MAX_SUBJECT = 200;

export function recipientsOf({ recipients, options }: Copy): readonly string[] {
  return readAddresses(options.mail?.to ?? recipients.map(({ email }) => email).join(',')).valid;
}

/** Who will not get the mail: people without a valid address or, where the recipients were typed, what is no address. */
export function unreachableOf({ recipients, options }: Copy): readonly string[] {
  if (options.mail?.to !== undefined) return readAddresses(options.mail.to).invalid;
  return recipients.flatMap(({ name, email }) => {
    const { valid, invalid } = readAddresses(email);
    return valid.length === 0 ? name : invalid.map((entry) => `${name} (${entry})`);
  });
}

const addressesOf = (copy: Copy): readonly string[] =>
  recipientsOf(copy).flatMap((each) => headerAddress(each) ?? []);

/** Whether a link has room for all recipients. */
export const fitsMailto = (href: string): boolean => href.length <= MAX_MAILTO;

export function writeEml(copy: Copy, pdf: { readonly name: string; readonly bytes: Uint8Array }): string {
  const { subject, text, html, direction } = summarize(copy);
  const to = addressesOf(copy);
  const name = encodeURIComponent(cleanText(pdf.name)).replace(
    /['()*]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  const body = multipart('alternative', [
    part(['Content-Type: text/plain; charset=utf-8'], strToU8(text.replaceAll('\n', '\r\n'))),
    part(
      ['Content-Type: text/html; charset=utf-8'],
      strToU8(`<html lang="${copy.language}" dir="${direction}"><body>${html}</body></html>`),
    ),
  ]);
  const attachment = part(
    [
      `Content-Type: application/pdf;\r\n name="${pdf.name.replace(/[^\w ,.-]/g, '_')}"`,
      `Content-Disposition: attachment;\r\n filename*=UTF-8''${name}`,
    ],
    pdf.bytes,
  );
  return [
    // Asks Outlook to open it as a draft.
    'X-Unsent: 1',
    ...(to.length > 0 ? [`To: ${to.join(',\r\n ')}`] : []),
    `Subject: ${headerText(shortSubject(subject))}`,
    `Date: ${new Date(copy.options.now).toUTCString().replace('GMT', '+0000')}`,
    'MIME-Version: 1.0',
    multipart('mixed', [body, attachment]),
    '',
  ].join('\r\n');
}

/** The body is cut at a line where the link would be too long. */
export function mailtoLink(copy: Copy): { readonly href: string; readonly isShortened: boolean } {
  const { subject, text } = summarize(copy);
  const to = addressesOf(copy).map((address) => encodeURIComponent(address).replace('%40', '@'));
  const cutMark = encodeURIComponent('[…]');
  let href = `mailto:${to.join(',')}?subject=${encodeURIComponent(shortSubject(subject))}&body=`;
  for (const line of text.split('\n')) {
    const longer = href + encodeURIComponent(`${line}\r\n`);
    if (longer.length + cutMark.length > MAX_MAILTO) return { href: href + cutMark, isShortened: true };
    href = longer;
  }
  return { href, isShortened: false };
}

const shortSubject = (subject: string): string => [...subject].slice(0, MAX_SUBJECT).join('');

/** RFC 2047 encoded words, unless it is plain ASCII that does not look like one. */
function headerText(text: string): string {
  if (/^[ -~]*$/.test(text) && !text.includes('=?')) return text;
  return (text.match(/.{1,9}/gu) ?? [])
    .map((piece) => `=?UTF-8?B?${base64.encode(strToU8(piece))}?=`)
    .join('\r\n ');
}

function part(headers: readonly string[], bytes: Uint8Array): string {
  const lines = base64.encode(bytes).replace(/.{76}(?!$)/g, '$&\r\n');
  return [...headers, 'Content-Transfer-Encoding: base64', '', lines].join('\r\n');
}

/** A fixed boundary is safe: base64 has no hyphen. */
function multipart(kind: string, parts: readonly string[]): string {
  const boundary = `quorum-${kind}`;
  return [
    `Content-Type: multipart/${kind}; boundary="${boundary}"`,
    '',
    ...parts.map((each) => `--${boundary}\r\n${each}`),
    `--${boundary}--`,
  ].join('\r\n');
}
