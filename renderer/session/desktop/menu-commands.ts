import { useEffect, useEffectEvent } from 'react';
import { createStore, type StoreApi } from 'zustand';
import { MENU_COMMANDS, type MenuCommand } from '../../../shared/ipc/menu-command.ts';
import type { Host } from '../../platform/host.ts';

/** The commands that something on screen handles now. The native menu disables the others. */
export const enabledCommands: StoreApi<readonly MenuCommand[]> = createStore<readonly MenuCommand[]>(
  () => [],
);

/** Enables and handles the commands that have a function. Each command has one owner. */
export function useMenuCommands(
  host: Host,
  handlers: Partial<Record<MenuCommand, (() => void) | false | null>>,
): void {
  const run = useEffectEvent((id: MenuCommand) => {
    const handler = handlers[id];
    if (handler) handler();
  });
  useEffect(() => host.onCommand(run), [host]);
  const offered = MENU_COMMANDS.filter((id) => handlers[id]).join();
  useEffect(() => {
    const own = MENU_COMMANDS.filter((id) => offered.split(',').includes(id));
    enabledCommands.setState((all) => [...all, ...own], true);
    return () => enabledCommands.setState((all) => all.filter((id) => !own.includes(id)), true);
  }, [offered]);
}
