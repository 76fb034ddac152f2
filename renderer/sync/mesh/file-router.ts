// Between the links of a room and whoever exchanges files over them.

import type { Hello } from '../link/link-types.ts';
import type { BanList } from '../validation/ban-list.ts';
import type { FileChannel, FileListener } from './file-channel.ts';
import type { Wire } from './wire.ts';

export interface FileRouter {
  readonly way: FileChannel;
  opened(wire: Wire): void;
  take(wire: Wire, bytes: Uint8Array): void;
  closed(hello: Hello): void;
}

export function createFileRouter(wires: ReadonlySet<Wire>, banList: BanList): FileRouter {
  const listeners = new Set<FileListener>();
  return {
    way: {
      listen: (listener) => {
        listeners.add(listener);
        for (const { open } of wires) if (open) listener.onOpen(open.hello);
        return () => listeners.delete(listener);
      },
      send: (session, bytes) =>
        [...wires].find(({ open }) => open?.hello.session === session)?.link?.send('file', bytes) ?? false,
      strike: banList.strike,
    },
    opened: ({ open }) => {
      if (open) for (const { onOpen } of listeners) onOpen(open.hello);
    },
    take: ({ open }, bytes) => {
      if (open) for (const { onMessage } of listeners) onMessage(open.hello, bytes);
    },
    closed: (hello) => {
      for (const { onClose } of listeners) onClose(hello);
    },
  };
}
