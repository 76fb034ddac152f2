// The type of what may leave the app without a question. Only this folder makes such a value.

import { withoutInvites } from '../without-invites.ts';

declare const PUBLIC: unique symbol;

/** A value that has passed the gate. Printing, table exports, notifications, timer windows and the tray accept nothing else. */
export type Public<T> = T & { readonly [PUBLIC]: true };

/** Vouches for a value. `test/architecture/exits.test.ts` refuses it outside this folder. */
export function asPublic<T>(value: T): Public<T> {
  return value as Public<T>;
}

/** Words or lays out a public value. `build` must take the meeting's words from its argument only. */
export function mapPublic<T, U>(value: Public<T>, build: (value: T) => U): Public<U> {
  return asPublic(build(value));
}

/** For what cannot be marked confidential: the name of a meeting or series, or a heading of the interface. */
export function publicName(name: string): Public<string> {
  return asPublic(withoutInvites(name));
}

/** How many there are tells none of their words. */
export function publicCount({ length }: readonly unknown[]): Public<number> {
  return asPublic(length);
}
