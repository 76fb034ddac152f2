/** Undoes one subscription or resource. Safe to call twice. */
export type Dispose = () => void;

/** Collects disposers and runs them once, last first. A failing one does not stop the others. */
export function createDisposer(): { add: (dispose: Dispose) => void; dispose: Dispose } {
  const stack: Dispose[] = [];
  return {
    add: (dispose) => {
      stack.push(dispose);
    },
    dispose: () => {
      const errors: unknown[] = [];
      for (let next = stack.pop(); next; next = stack.pop()) {
        try {
          next();
        } catch (error) {
          errors.push(error);
        }
      }
      if (errors.length > 0) throw new AggregateError(errors, 'Disposing failed');
    },
  };
}

/** Hands on the outcome of `work`, unless what is returned was called first: for an effect that loads something. */
export function whenSettled<T>(
  work: Promise<T>,
  onValue: (value: T) => void,
  onError?: (error: unknown) => void,
): Dispose {
  let isWanted = true;
  void work.then(
    (value) => isWanted && onValue(value),
    onError && ((error: unknown) => isWanted && onError(error)),
  );
  return () => {
    isWanted = false;
  };
}
