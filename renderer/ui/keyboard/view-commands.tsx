// What the view on screen can do besides its buttons, for the palette. Parts of the view offer, the palette lists; neither
// knows the other. Offering renders nothing: the palette looks when it opens.

import { useEffect } from 'react';

export interface ViewCommand {
  readonly id: string;
  readonly label: string;
  /** As written in menus: "Ctrl Shift L". The view binds them itself. */
  readonly keys?: string | undefined;
  /** Listed last, so that an everyday command with a similar name is found first. */
  readonly isRare?: boolean;
  readonly run: () => void;
}

const offered = new Set<readonly ViewCommand[]>();

/** Offers these commands while the caller is on screen. */
export function useOffered(commands: readonly ViewCommand[]): void {
  useEffect(() => {
    offered.add(commands);
    return () => {
      offered.delete(commands);
    };
  }, [commands]);
}

export function offeredCommands(): readonly ViewCommand[] {
  return [...offered].flat().sort((a, b) => Number(a.isRare ?? false) - Number(b.isRare ?? false));
}
