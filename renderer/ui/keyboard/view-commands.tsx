// What the view on screen can do besides its buttons, for the palette. Parts of the view offer, the palette lists; neither
// knows the other. Offering renders nothing: the palette looks when it opens.

import { createContext, type ReactNode, use, useEffect, useState } from 'react';

export interface ViewCommand {
  readonly id: string;
  readonly label: string;
  /** As written in menus: "Ctrl Shift L". The view binds them itself. */
  readonly keys?: string | undefined;
  readonly run: () => void;
}

const Offered = createContext<Set<readonly ViewCommand[]>>(new Set());

export function ViewCommandsProvider(props: { readonly children: ReactNode }) {
  const [offered] = useState(() => new Set<readonly ViewCommand[]>());
  return <Offered value={offered}>{props.children}</Offered>;
}

/** Offers these commands while the caller is on screen. */
export function useOffered(commands: readonly ViewCommand[]): void {
  const offered = use(Offered);
  useEffect(() => {
    offered.add(commands);
    return () => {
      offered.delete(commands);
    };
  }, [offered, commands]);
}

export function useViewCommands(): readonly ViewCommand[] {
  return [...use(Offered)].flat();
}
