// Where pasted agendas are taken: from a menu, from several lines pasted into quick entry, and anywhere on the page while
// no text has the focus.

import { type ReactNode, useState } from 'react';
import type { DayId } from '../../../../shared/domain/ids.ts';
import {
  type AgendaPaste,
  CHANGES_MEANING,
  type Copied,
  PasteAgendaContext,
  readCopied,
} from '../../../session/meeting/agenda/copied.ts';
import { useListen } from '../../../stores/listen.ts';
import { LazyDialog } from '../../../ui/lazy-dialog.tsx';
import { lazyCode } from '../../../ui/lazy-view.tsx';
import { usePlan } from '../plan-context.tsx';

const DIALOG = lazyCode(async () => (await import('./paste-dialog.tsx')).PasteDialog);

/** `day` is the one that is shown. */
export function PasteHost(props: {
  readonly day: DayId | null;
  readonly onDay: (day: DayId) => void;
  readonly children: ReactNode;
}) {
  const { day } = props;
  const { readOnly } = usePlan();
  const [pasted, setPasted] = useState<AgendaPaste | null>(null);
  const isFree = !readOnly && pasted === null;
  useListen(isFree ? document : null, {
    paste: (event) => {
      const copied = readCopied(event.clipboardData);
      const { target, defaultPrevented } = event;
      if (defaultPrevented) return;
      if (!takesText(target) && copied.text.trim().includes('\n')) setPasted({ day, copied });
      else if (target instanceof HTMLInputElement && CHANGES_MEANING.test(copied.html))
        void insertAsSeen(target, copied);
      else return;
      event.preventDefault();
    },
  });
  return (
    <PasteAgendaContext value={setPasted}>
      {props.children}
      {pasted && (
        <LazyDialog
          code={DIALOG}
          expectsTyping
          props={{ ...pasted, onDay: props.onDay, onClose: () => setPasted(null) }}
        />
      )}
    </PasteAgendaContext>
  );
}

/** A field has no marks, so struck words come between tildes. */
async function insertAsSeen(field: HTMLInputElement, copied: Copied): Promise<void> {
  const seen = await import('./clipboard-text.ts')
    .then((code) => code.clipboardText(copied))
    .catch(() => null);
  field.focus();
  document.execCommand('insertText', false, (seen ?? copied.text).replace(/\s*\n\s*/g, ' '));
}

/** A text field, or a dialog over the page. An empty title is neither: a list would become one long title. */
function takesText(target: EventTarget | null): boolean {
  const isField = target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;
  if (isField && target.closest('h1, [data-cell=title]')) return target.value !== '';
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || target.closest('input, textarea, [role=dialog]') !== null)
  );
}
