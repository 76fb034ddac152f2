import { createStore, type StoreApi } from 'zustand';
import type { HelpPlace } from './manual-page.ts';

interface HelpState {
  readonly isOpen: boolean;
  /** Outlasts closing, so that Help opens on the page that was read last. */
  readonly place: HelpPlace;
}

export const helpStore: StoreApi<HelpState> = createStore<HelpState>(() => ({
  isOpen: false,
  place: { page: '', heading: '' },
}));

export function openHelp(): void {
  helpStore.setState({ isOpen: true });
}

export function showHelp(place: HelpPlace): void {
  helpStore.setState({ isOpen: true, place });
}

export function closeHelp(): void {
  helpStore.setState({ isOpen: false });
}
