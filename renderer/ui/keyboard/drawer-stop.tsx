import type { ReactNode } from 'react';

/** Stands directly before a region that has become a drawer. F6 opens the drawer on its way in, and closes it on its way out. */
export function DrawerStop({ onToggle }: { readonly onToggle: () => void }): ReactNode {
  return <button type="button" hidden data-drawer-stop onClick={onToggle} />;
}
