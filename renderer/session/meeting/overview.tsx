// Plan and Run both show the overview, and a feature draws it: the app hands it down.

import { createContext, type ReactNode, use } from 'react';

export const OverviewContext = createContext<ReactNode>(null);

/** The meeting's overview, for the place under its title. Its root has `data-overview`. */
export function Overview(): ReactNode {
  return use(OverviewContext);
}
