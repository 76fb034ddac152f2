// Follows what a merge has left for people to decide in one text, such as conflicts, and announces changes to screen readers.

import type { Editor, EditorEvents } from '@tiptap/core';
import { useEffect, useState } from 'react';
import type * as Y from 'yjs';
import { throttle } from '../../../shared/base/debounce.ts';
import { closedNotesOf } from '../../../shared/doc/closed/closed-items.ts';
import { mayWithhold } from '../../../shared/doc/moved-lines.ts';
import { writersOf } from '../../../shared/doc/schema.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf } from '../../../shared/text/crdt/read/text-index.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { type Finding, findFindings } from './findings.ts';
import type { LineOrigins } from './line-origins.ts';

/** Throttles the search while people type, in milliseconds. */
const THROTTLE = 400;

export interface Findings {
  readonly open: readonly Finding[];
  /** Conflicts that a cut has decided. Whoever only meant to move the text must learn that the other version is gone. */
  readonly cut: readonly Finding[];
  forgetCut(): void;
}

export function useFindings(editor: Editor, text: SharedText, origins: LineOrigins | null): Findings {
  const [open, setOpen] = useState<readonly Finding[]>([]);
  const [cut, setCut] = useState<readonly Finding[]>([]);
  useEffect(() => {
    let known: readonly Finding[] = [];
    let wasCut = false;
    const look = (): void => {
      if (editor.isDestroyed) return;
      const found = findFindings(text, origins);
      const conflicts = found.filter(({ isConflict, isWithheld }) => isConflict && !isWithheld);
      const isGone = ({ key }: Finding): boolean => !conflicts.some((other) => other.key === key);
      const decided = wasCut ? known.filter(isGone).map(asCut) : [];
      if (decided.length > 0) announce(t('editor.review.cutOut'));
      else if (conflicts.length > known.length) announce(t('editor.review.hint'));
      else if (conflicts.length < known.length) announce(t('editor.review.resolved'));
      [known, wasCut] = [conflicts, false];
      setOpen((old) => (old.length + found.length === 0 ? old : found));
      setCut((old) => (old.length + decided.length === 0 ? old : [...old.filter(isGone), ...decided]));
    };
    const soon = throttle(look, THROTTLE);
    const noteCut = ({ transaction }: EditorEvents['transaction']): void => {
      wasCut ||= transaction.getMeta('uiEvent') === 'cut';
    };
    const { doc } = indexOf(text);
    const onChange = (transaction: Y.Transaction): void => {
      if (mayWithhold(transaction, text)) soon();
    };
    doc.on('afterTransaction', onChange);
    writersOf(doc).observeDeep(soon);
    closedNotesOf(doc).observe(soon);
    editor.on('transaction', noteCut);
    look();
    return () => {
      writersOf(doc).unobserveDeep(soon);
      closedNotesOf(doc).unobserve(soon);
      doc.off('afterTransaction', onChange);
      editor.off('transaction', noteCut);
      soon.cancel();
    };
  }, [editor, text, origins]);
  return { open, cut, forgetCut: () => setCut([]) };
}

function asCut(finding: Finding): Finding {
  const versions = finding.versions.map(({ choice: _, ...version }) => version);
  return { ...finding, title: t('editor.review.cutOut'), isConflict: false, versions, choices: [] };
}
