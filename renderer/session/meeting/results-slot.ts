// Run shows the results of an ended meeting, and Publish's code draws them: the app hands them down.

import { createContext, type ReactNode } from 'react';

export const ResultsContext = createContext<ReactNode>(null);
