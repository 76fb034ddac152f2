import type { Editor } from '@tiptap/core';
import { useState } from 'react';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { announce } from '../../ui/overlays/live-region.tsx';

interface ShownLink {
  readonly element: HTMLElement;
  readonly href: string;
}

/** Puts the title of a page in the place of its link's words. */
export function useTitle(editor: Editor, readTitle: ((url: string) => Promise<string>) | null | undefined) {
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<{ readonly link: Element; readonly words: string } | null>(null);
  /** Whether the link has its new words. */
  const name = async ({ element, href }: ShownLink): Promise<boolean> => {
    if (!readTitle) return false;
    setBusy(true);
    setProblem(null);
    try {
      const text = await readTitle(href);
      // Somebody may have taken the link away meanwhile.
      if (editor.isDestroyed || !element.isConnected) return true;
      const marks = [{ type: 'link', attrs: { href } }];
      const at = editor.view.posAtDOM(element, 0) + 1;
      editor
        .chain()
        .setMeta('preventAutolink', true)
        .setTextSelection(at)
        .extendMarkRange('link')
        .insertContent([{ type: 'text', text, marks }])
        .run();
      announce(t('editor.link.renamed', { text }));
      return true;
    } catch (error) {
      setProblem({ link: element, words: errorText(error) });
      return false;
    } finally {
      setBusy(false);
    }
  };
  return { isBusy, problem, name };
}
