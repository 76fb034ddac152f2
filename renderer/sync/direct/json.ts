// Checks for JSON that comes from a relay or a peer.

import { orNull } from '../../../shared/base/result.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

export function asObject(value: unknown): JsonObject | null {
  return typeof value === 'object' && !Array.isArray(value) ? (value as JsonObject | null) : null;
}

export function parseObject(json: string): JsonObject | null {
  return asObject(orNull((): unknown => JSON.parse(json)));
}

/** A string that is not empty. */
export function isText(value: unknown, maxLength: number): value is string {
  return typeof value === 'string' && value.length > 0 && value.length <= maxLength;
}
