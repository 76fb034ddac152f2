// A file dropped anywhere on the window, and a page pasted where no text has the focus, go to the import. Drops that a
// part of the page took itself (an attachment on an item) are left alone.

import { useCallback, useState } from 'react';
import { useLocation } from 'wouter';
import { errorText, t } from '../../shared/i18n/translate.ts';
import { readPlaceLink } from '../../shared/invite/place-link.ts';
import type { OpenedFile } from '../../shared/ipc/contract.ts';
import { droppedFiles, readForImport } from '../platform/read-files.ts';
import { useListen } from '../stores/listen.ts';
import { hasTextFocus } from '../ui/keyboard/text-focus.ts';
import { useToasts } from '../ui/overlays/toast.tsx';
import styles from './drop-import.module.css';

export interface DropImportProps {
  readonly onSource: (source: OpenedFile) => void;
  /** A pasted text with an invite in it. */
  readonly onInvite: (text: string) => void;
  /** Where a paste is taken; elsewhere it means something else. */
  readonly takesPaste: boolean;
}

export function DropImport({ onSource, onInvite, takesPaste }: DropImportProps) {
  const [over, setOver] = useState(false);
  const [, go] = useLocation();
  const { show } = useToasts();
  const take = useCallback(
    (data: DataTransfer) => {
      droppedFiles(data)
        .then(readForImport)
        .then(
          (source) => (source ? onSource(source) : show({ text: t('app.drop.emptyFolder'), tone: 'warn' })),
          (error: Error) => show({ text: errorText(error), tone: 'warn' }),
        );
    },
    [onSource, show],
  );

  // i18n-ignore: a DataTransfer type
  const holdsFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') ?? false;
  useListen(window, {
    dragover: (event) => {
      const isTaken = event.defaultPrevented || !holdsFiles(event);
      if (!isTaken) event.preventDefault();
      setOver(!isTaken);
    },
    dragleave: (event) => event.relatedTarget === null && setOver(false),
    drop: (event) => {
      setOver(false);
      if (event.defaultPrevented || !event.dataTransfer?.files.length) return;
      event.preventDefault();
      take(event.dataTransfer);
    },
  });

  useListen(takesPaste ? document : null, {
    paste: (event) => {
      if (event.defaultPrevented || hasTextFocus()) return;
      const source = readPaste(event.clipboardData);
      if (!source) return;
      event.preventDefault();
      const text = event.clipboardData?.getData('text/plain') ?? '';
      const route = readPlaceLink(text);
      if (route) go(route);
      else if (mayBeInvite(text)) onInvite(text);
      else if ('files' in source) take(source);
      else onSource(source);
    },
  });

  return over ? <div className={styles.overlay}>{t('app.drop.hint')}</div> : null;
}

/** An invite, a device link or a recovery code, by itself or in a mail; a page to import may link to one as well, and is longer. */
function mayBeInvite(text: string): boolean {
  return text.length < 6_000 && /(?:\/join\/|quorum:|\b[vq]\d{1,3}\.[\w-]{40})/.test(text);
}

/** A file, a rich page or plain text, in this order: the richest that the clipboard offers. */
function readPaste(data: DataTransfer | null): OpenedFile | DataTransfer | null {
  // Word and Excel put a picture of the selection beside its text.
  const isPicture = data?.files[0]?.type.startsWith('image/') && data.types.includes('text/html');
  if (data?.files.length && !isPicture) return data;
  const html = data?.getData('text/html') ?? '';
  const text = data?.getData('text/plain') ?? '';
  if (html.trim()) return { name: `${t('app.drop.pastedPage')}.html`, bytes: new TextEncoder().encode(html) };
  if (text.trim()) return { name: `${t('app.drop.pastedText')}.md`, bytes: new TextEncoder().encode(text) };
  return null;
}
