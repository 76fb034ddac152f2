// Shows the meeting's overview, the text under its title, in Plan and Run. Features cannot import each other, so the app provides
// the element through a context.

import { createContext, type ReactNode, use } from 'react';

export const OverviewContext = createContext<ReactNode>(null);

/** The meeting's overview, for the place under its title. Its root has `data-overview`. */
export function Overview(): ReactNode {
  return use(OverviewContext);
}
