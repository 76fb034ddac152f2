import { useEffect, useEffectEvent } from 'react';
import type { Dispose } from '../../shared/base/disposer.ts';

type Events = WindowEventMap & DocumentEventMap & { readonly textInput: Event };
type Handlers = { readonly [Type in keyof Events]?: (event: Events[Type]) => void };

/** Adds a listener for each type of event, and returns what removes them all. */
export function listen(target: EventTarget, handlers: Handlers, options?: AddEventListenerOptions): Dispose {
  const all = Object.entries(handlers) as [string, EventListener][];
  for (const [type, handler] of all) target.addEventListener(type, handler, options);
  return () => {
    for (const [type, handler] of all) target.removeEventListener(type, handler, options);
  };
}

/** Listens with the handlers of the latest render, while the caller is mounted and `target` is not `null`. */
export function useListen(target: EventTarget | null, handlers: Handlers, { capture = false } = {}): void {
  const handle = useEffectEvent((event: Event) =>
    (handlers as Record<string, EventListener>)[event.type]?.(event),
  );
  const types = Object.keys(handlers).join();
  useEffect(() => {
    const all = Object.fromEntries(types.split(',').map((type) => [type, handle]));
    return target ? listen(target, all, { capture }) : undefined;
  }, [target, types, capture]);
}
