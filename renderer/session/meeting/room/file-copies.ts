// Which attachments exist only on this device, or were lost there. A meeting is not synced while there are any.

import { isSha256 } from '../../../../shared/domain/files/file-pieces.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';
import type { Exchange } from '../../../sync/blobs/exchange-types.ts';
import type { Transport, TransportState } from '../../../sync/transport.ts';
import type { FileState } from '../../library/files/files.ts';

/** `null` until the disk has been checked for each of them. */
export function countUnsentFiles(
  attachments: readonly Attachment[],
  states: ReadonlyMap<string, FileState>,
): number | null {
  if (attachments.some(({ sha256 }) => sha256 && isSha256(sha256) && !states.has(sha256))) return null;
  return [...states.values()].filter(({ here, copies, isLost }) => isLost || (here && copies === 0)).length;
}

/** Adds the devices that are reached only through a relay. They serve no files, but their copies count. */
export function withRelayedCopies(
  exchange: Exchange,
  state: Transport['state'],
  self: string,
  onChange: () => void,
): Exchange {
  const holders = ({ peers }: TransportState): TransportState['peers'] =>
    peers.filter(({ hello, files }) => files && hello.device !== self);
  const off = state.subscribe((next, before) => {
    const known = new Set(holders(before).map(({ files }) => files));
    const hasLeft = holders(next).length < holders(before).length;
    if (hasLeft || holders(next).some(({ files }) => !known.has(files))) onChange();
  });
  return {
    ...exchange,
    devices: () =>
      new Map([
        ...holders(state.getState()).map(({ hello, files }) => [hello.device, new Set(files)] as const),
        ...exchange.devices(),
      ]),
    dispose: () => {
      off();
      exchange.dispose();
    },
  };
}
