// A form field that edits the document directly. While it is being written, what others write does not replace it.

import { useState } from 'react';
import { TextField, type TextFieldProps } from '../../ui/controls/text-field.tsx';
import { useDraft } from '../../ui/editing/use-draft.ts';

export function DraftField(
  props: Omit<TextFieldProps, 'value' | 'onChange' | 'onBlur' | 'onKeyDown'> & {
    readonly value: string;
    readonly onCommit: (text: string) => void;
    /** False for a value that must not take effect half typed. */
    readonly autosave?: boolean;
  },
) {
  const { value, onCommit, autosave = true, ...rest } = props;
  const [text, setText] = useState<string | null>(null);
  const draft = useDraft({ value, onCommit, autosave });
  const commit = () => {
    draft.commit();
    setText(null);
  };
  return (
    <TextField
      {...rest}
      value={text ?? value}
      onChange={(typed) => {
        setText(typed);
        draft.type(typed);
      }}
      onKeyDown={({ key }) => key === 'Enter' && commit()}
      onBlur={() => (autosave || document.hasFocus()) && commit()}
    />
  );
}
