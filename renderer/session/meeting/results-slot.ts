// The context through which the app gives Run the results of an ended meeting, which are a component of Publish. Features cannot
// import each other.

import { createContext, type ReactNode } from 'react';

export const ResultsContext = createContext<ReactNode>(null);
