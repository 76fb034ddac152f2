import { commands, Extension } from '@tiptap/core';
import { holdTyping } from '../../ui/hold-typing.ts';

/** Tiptap's `focus` command takes effect in the next frame. This keeps the keys that are typed until then. */
export const TypeAhead: Extension = Extension.create({
  name: 'typeAhead',
  addCommands: () => ({
    focus: (position, options) => (props) => {
      const isDone = commands.focus(position, options)(props);
      if (isDone && props.dispatch && document.activeElement !== props.view.dom)
        requestAnimationFrame(holdTyping({ field: props.view.dom }));
      return isDone;
    },
  }),
});
