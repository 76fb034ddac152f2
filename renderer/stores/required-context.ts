import { type Context, createContext, use } from 'react';

/** A context without a default, and the hook that reads it. The hook throws where there is no provider. */
export function createRequiredContext<T>(name: string): readonly [Context<T | null>, () => T] {
  const context = createContext<T | null>(null);
  // biome-ignore lint/correctness/noComponentHookFactories: called once per context, as its module loads
  function useValue(): T {
    const value = use(context);
    if (value === null) throw new Error(`${name} has no provider`);
    return value;
  }
  return [context, useValue];
}
