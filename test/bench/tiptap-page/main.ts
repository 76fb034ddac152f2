// Tiptap as it comes, with its usual extensions and y-tiptap's sync, carets and undo. The fragment is a Hocuspocus server's port.
import { HocuspocusProvider } from '@hocuspocus/provider';
import { Editor, Extension } from '@tiptap/core';
import { Blockquote } from '@tiptap/extension-blockquote';
import { Bold } from '@tiptap/extension-bold';
import { Code } from '@tiptap/extension-code';
import { CodeBlock } from '@tiptap/extension-code-block';
import { Document } from '@tiptap/extension-document';
import { HardBreak } from '@tiptap/extension-hard-break';
import { Heading } from '@tiptap/extension-heading';
import { HorizontalRule } from '@tiptap/extension-horizontal-rule';
import { Italic } from '@tiptap/extension-italic';
import { Link } from '@tiptap/extension-link';
import { BulletList, ListItem, ListKeymap, OrderedList } from '@tiptap/extension-list';
import { Paragraph } from '@tiptap/extension-paragraph';
import { Strike } from '@tiptap/extension-strike';
import { Text } from '@tiptap/extension-text';
import { Dropcursor, Gapcursor, Placeholder } from '@tiptap/extensions';
import { yCursorPlugin, ySyncPlugin, yUndoPlugin } from '@tiptap/y-tiptap';

const provider = new HocuspocusProvider({ url: `ws://127.0.0.1:${location.hash.slice(1)}`, name: 'minutes' });
const { document: doc, awareness } = provider;
if (!awareness) throw new Error('The provider has no awareness');
awareness.setLocalStateField('user', { name: 'Typist', color: '#2255aa' });
const Collaboration = Extension.create({
  name: 'collaboration',
  addProseMirrorPlugins: () => [
    ySyncPlugin(doc.getXmlFragment('text')),
    yCursorPlugin(awareness),
    yUndoPlugin(),
  ],
});

await new Promise((resolve) => provider.on('synced', resolve));
new Editor({
  element: document.querySelector('main'),
  editorProps: { attributes: { role: 'textbox', 'aria-label': 'Minutes' } },
  extensions: [
    ...[Document, Paragraph, Text, HardBreak, Heading, Blockquote, CodeBlock, HorizontalRule],
    ...[BulletList, OrderedList, ListItem, ListKeymap, Bold, Italic, Strike, Code, Link],
    ...[Dropcursor, Gapcursor, Placeholder, Collaboration],
  ],
});
