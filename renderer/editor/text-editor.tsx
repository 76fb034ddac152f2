// One rich text of the meeting, edited in place or, where it may not be edited, shown as it is. The editor itself is its
// own chunk, loaded with the first text that is edited.

import { type ReactNode, useEffect } from 'react';
import { createStore } from 'zustand/vanilla';
import { LazyView, lazyCode } from '../ui/lazy-view.tsx';
import { registerEditor } from './open-minutes.ts';
import { StaticText } from './static-text.tsx';
import type { TextEditorProps } from './text-editor-props.ts';

/** Whether the editor's code has arrived. */
export const hasEditorCode = createStore(() => false);

const LIVE = lazyCode(async () => {
  const { LiveEditor } = await import('./live-editor.tsx');
  hasEditorCode.setState(true);
  return LiveEditor;
});

/** Fetches the editor before a text is shown. */
export const loadEditor = LIVE.fetch;

export function TextEditor(props: TextEditorProps) {
  const still = <Still {...props} />;
  if (props.readOnly) return still;
  return <LazyView code={LIVE} props={props} waiting={still} expectsTyping={props.autoFocus} />;
}

function Still({ text, people, label, heading, minutesOf, readOnly }: TextEditorProps): ReactNode {
  const awaited = readOnly ? undefined : minutesOf;
  useEffect(() => awaited && registerEditor(awaited, null), [awaited]);
  return <StaticText text={text} people={people} label={label} heading={heading} />;
}
