import { Extension } from '@tiptap/core';
import { Plugin } from '@tiptap/pm/state';
import type { PeopleSource } from '../people-source.ts';
import { markSpeakers } from './speaker-marks.ts';

/** Marks the speakers in the editor. */
export const Speakers = Extension.create<{ readonly people: PeopleSource | null }>({
  name: 'speakers',
  addOptions: () => ({ people: null }),
  addProseMirrorPlugins() {
    const { people } = this.options;
    return people ? [speakers(people)] : [];
  },
});

function speakers(people: PeopleSource): Plugin {
  return new Plugin({
    view: (view) => {
      let stop = markSpeakers(view.dom, people.get());
      const unwatch = people.watch(() => {
        stop();
        stop = markSpeakers(view.dom, people.get());
      });
      return {
        destroy: () => {
          unwatch();
          stop();
        },
      };
    },
  });
}
