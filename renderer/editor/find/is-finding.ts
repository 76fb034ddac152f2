import { type Context, createContext, useContext } from 'react';

export const IsFinding: Context<boolean> = createContext(false);

/** Whether Find is open. Texts that are folded away are then shown, and words on a button become plain text. */
export const useIsFinding = (): boolean => useContext(IsFinding);
