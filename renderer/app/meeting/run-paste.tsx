import { type ReactNode, useState } from 'react';
import { type AgendaPaste, PasteAgendaContext } from '../../session/meeting/agenda/copied.ts';
import { LazyDialog } from '../../ui/lazy-dialog.tsx';
import { lazyCode } from '../../ui/lazy-view.tsx';

const DIALOG = lazyCode(async () => (await import('../../features/plan/paste/paste-dialog.tsx')).PasteDialog);

/** Gives Run the paste dialog, which belongs to Plan. */
export function RunPaste({ children }: { readonly children: ReactNode }): ReactNode {
  const [pasted, setPasted] = useState<AgendaPaste | null>(null);
  return (
    <PasteAgendaContext value={setPasted}>
      {children}
      {pasted && (
        <LazyDialog code={DIALOG} expectsTyping props={{ ...pasted, onClose: () => setPasted(null) }} />
      )}
    </PasteAgendaContext>
  );
}
