import { type Editor, posToDOMRect } from '@tiptap/core';
import { useEffect, useRef, useState } from 'react';
import { Dialog } from 'react-aria-components/Dialog';
import { Popover } from 'react-aria-components/Popover';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { useUnsubmitted } from '../../ui/editing/use-draft.ts';
import styles from '../editor.module.css';
import { highlightOf } from '../highlight.ts';
import { setLink } from './set-link.ts';

/** Asks, below the caret, for the address of a link: of the selected text, of the link at the caret, or of a new one. */
export function LinkField(props: { readonly editor: Editor; readonly onClose: () => void }) {
  const { editor } = props;
  const text = useRef<Element>(editor.view.dom);
  const [current] = useState(() => String(editor.getAttributes('link').href ?? ''));
  const [address, setAddress] = useState(current);
  const [error, setError] = useState('');
  useUnsubmitted(address.trim() !== current);
  // The field takes the browser's selection.
  useEffect(() => {
    const { from, to } = editor.state.selection;
    const [start, end, words] = [editor.view.domAtPos(from), editor.view.domAtPos(to), new Range()];
    words.setStart(start.node, start.offset);
    words.setEnd(end.node, end.offset);
    highlightOf('linking').add(words);
    return () => highlightOf('linking').clear();
  }, [editor]);

  const close = () => {
    props.onClose();
    editor.commands.focus();
  };
  const set = () => {
    if (setLink(editor, address)) props.onClose();
    else setError(t('editor.link.invalid'));
  };

  return (
    <Popover
      data-full-height
      triggerRef={text}
      getTargetRect={() =>
        posToDOMRect(editor.view, editor.state.selection.head, editor.state.selection.head)
      }
      isOpen
      onOpenChange={(open) => !open && close()}
      placement="bottom start"
      offset={4}
      className={styles.popover ?? ''}
    >
      <Dialog aria-label={t('editor.link.title')} className={styles.linkForm ?? ''}>
        <TextField
          label={t('editor.link.address')}
          hideLabel
          autoFocus
          placeholder={t('editor.link.placeholder')}
          value={address}
          error={error}
          onChange={(text) => {
            setAddress(text);
            setError('');
          }}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return;
            event.preventDefault();
            set();
          }}
        />
        <Button variant="primary" onPress={set}>
          {t('editor.link.apply')}
        </Button>
        {current && (
          <Button
            variant="quiet"
            onPress={() => {
              editor.chain().focus().extendMarkRange('link').unsetLink().run();
              props.onClose();
            }}
          >
            {t('common.remove')}
          </Button>
        )}
      </Dialog>
    </Popover>
  );
}
