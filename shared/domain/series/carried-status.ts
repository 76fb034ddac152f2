// A carried action is one task in several meetings. Closing or reopening it in one of them applies to all.

import type { ActionStatus } from '../../text/rich-text.ts';
import { type ActionPlace, laterPlaces } from '../registers/later-places.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';

export function isClosed({ status }: { readonly status: ActionStatus }): boolean {
  return status === 'done' || status === 'cancelled';
}

export interface StatusUpdate extends ActionPlace {
  readonly status: ActionStatus;
}

/** The other copies of each action that was closed or reopened between `before` and `after`. */
export function statusUpdates(
  before: readonly MeetingRegister[],
  after: readonly MeetingRegister[],
  isIgnored: (change: ActionPlace) => boolean,
): readonly StatusUpdate[] {
  const previous = new Map(before.map((register) => [register.meeting, register]));
  const changed = after.flatMap((of) => {
    const old = previous.get(of.meeting);
    if (!old || old === of) return [];
    const wasClosed = new Map(old.actions.map((line) => [line.id, isClosed(line)]));
    return of.actions
      .filter((line) => wasClosed.get(line.id) === !isClosed(line))
      .map((line) => ({ of, line }))
      .filter((place) => !isIgnored(place));
  });
  if (changed.length === 0) return [];
  const laterOf = laterPlaces(after);
  const homeOf = (place: ActionPlace): MeetingRegister => (laterOf(place) ?? place).of;
  // Of opposite changes to one action only one counts, or the copies would swap states forever.
  return [...new Map(changed.map((place) => [place.line.id, place])).values()].flatMap((source) =>
    after.flatMap((of) =>
      of.actions
        .filter(
          (line) =>
            line.id === source.line.id &&
            isClosed(line) !== isClosed(source.line) &&
            homeOf({ of, line }) === homeOf(source),
        )
        .map((line) => ({ of, line, status: source.line.status })),
    ),
  );
}
