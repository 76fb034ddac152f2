// Which toasts are kept, shown and counted down. Lists have the oldest first.

const MOST = 3;

export interface QueuedToast {
  readonly subject?: string | undefined;
  readonly undo?: (() => void) | undefined;
  /** Milliseconds on screen that it still has. */
  readonly left: number;
}

/** Replaces a toast on the same subject. Of the others, only those without an Undo are dropped for lack of room. */
export function withToast<Toast extends QueuedToast>(list: readonly Toast[], toast: Toast): Toast[] {
  const others = list.filter(({ subject }) => subject === undefined || subject !== toast.subject);
  return [...others, toast].filter((each, index, all) => each.undo || index >= all.length - MOST);
}

export function visibleToasts<Toast>(list: readonly Toast[], takesTurns: boolean): Toast[] {
  return list.slice(takesTurns ? -1 : -MOST);
}

/** A toast keeps its time while it is out of sight. */
export function afterTime<Toast extends QueuedToast>(
  list: readonly Toast[],
  elapsed: number,
  takesTurns: boolean,
): Toast[] {
  const visible = visibleToasts(list, takesTurns);
  return list
    .map((toast) => (visible.includes(toast) ? { ...toast, left: toast.left - elapsed } : toast))
    .filter(({ left }) => left > 0);
}
