import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Limit } from '../../shared/base/limit-error.ts';

/** The limit that the user's last refused edit was over. Each refusal is a new state. */
export const refusals: StoreApi<{ readonly limit?: Limit }> = createStore(() => ({}));
