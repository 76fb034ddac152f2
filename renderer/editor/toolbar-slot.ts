import { createContext } from 'react';

/** Where a page of many texts shows the toolbar of the current one. */
export const ToolbarSlot = createContext<HTMLElement | null>(null);
