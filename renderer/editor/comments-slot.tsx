// A text shows its comments, and a feature draws them: the app hands it down.

import {
  type ComponentType,
  createContext,
  type ReactNode,
  type RefObject,
  use,
  useEffect,
  useState,
} from 'react';
import type { SharedText } from '../../shared/text/crdt/model.ts';

export interface TextCommentsProps {
  readonly text: SharedText;
  readonly label: string;
  /** Holds the text on screen, which is marked `data-findable`. */
  readonly frame: HTMLElement;
}

export const CommentsContext = createContext<ComponentType<TextCommentsProps> | null>(null);

export function CommentsSlot(
  props: Omit<TextCommentsProps, 'frame'> & { readonly frame: RefObject<HTMLElement | null> },
): ReactNode {
  const Comments = use(CommentsContext);
  const [frame, setFrame] = useState(props.frame.current);
  useEffect(() => setFrame(props.frame.current), [props.frame]);
  return Comments && frame && <Comments {...props} frame={frame} />;
}
