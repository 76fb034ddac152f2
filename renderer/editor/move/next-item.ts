import type { Editor } from '@tiptap/core';
import { use, useMemo } from 'react';
import { placeOfText } from '../../../shared/doc/comments/anchors.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import type { ViewCommand } from '../../ui/keyboard/view-commands.tsx';
import { toPlace } from '../binding/shown.ts';
import { sharedTextOf } from '../binding/sync-state.ts';
import { NextItemContext } from '../next-item-context.ts';

/** "Next item starts here" for the caret's line, where the editor shows an item's minutes. */
export function useNextItemCommands(editor: Editor): readonly ViewCommand[] {
  const ask = use(NextItemContext);
  return useMemo(() => {
    const text = sharedTextOf(editor.state);
    const place = text && placeOfText(text);
    if (!ask || !text || place?.field !== 'minutes') return [];
    const run = (): void => {
      const { doc, selection } = editor.state;
      const layout = layoutOf(text);
      const { line = 0 } = toPlace({ layout, doc }, selection.from) ?? {};
      // A table's cell that nobody wrote has no id, so the cell before it stands in.
      const stored = layout.lines.slice(0, line + 1).findLast(({ segments }) => segments.length > 0);
      ask({ item: place.item, segment: stored?.segments[0]?.id ?? '' });
    };
    return [{ id: 'next-item-here', label: t('editor.split.title'), isRare: true, run }];
  }, [ask, editor]);
}
