// A text shows its comments, and a feature draws them: the app hands it down.

import { type ComponentType, createContext, type ReactNode, type RefObject, use } from 'react';
import type { SharedText } from '../../shared/text/crdt/model.ts';

export interface TextCommentsProps {
  readonly text: SharedText;
  readonly label: string;
  /** Holds the text on screen, which is marked `data-findable`. */
  readonly frame: RefObject<HTMLElement | null>;
}

export const CommentsContext = createContext<ComponentType<TextCommentsProps> | null>(null);

export function CommentsSlot(props: TextCommentsProps): ReactNode {
  const Comments = use(CommentsContext);
  return Comments && <Comments {...props} />;
}
