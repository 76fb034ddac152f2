// Everything the editor is made of besides the binding: schema, lines, keys, placeholder, paste, carets.

import type { AnyExtension } from '@tiptap/core';
import { Dropcursor, Gapcursor, Placeholder } from '@tiptap/extensions';
import type { NewId } from '../../shared/domain/ids.ts';
import { UNKNOWN_FLOOR } from '../../shared/domain/voting/quorum.ts';
import type { TextImages } from '../ui/text/text-images.tsx';
import { arrival } from './arrival.ts';
import type { CaretSource } from './carets/caret-source.ts';
import { Carets } from './carets/carets.ts';
import styles from './editor.module.css';
import { wordLetters } from './input/word-letters.ts';
import { KeepLine } from './keep-line.ts';
import { CaretKeys } from './keyboard/caret-keys.ts';
import { Keys } from './keyboard/keys.ts';
import { lineAnnouncements } from './line-announcements.ts';
import { LineGuard } from './line-guard.ts';
import { LineStyles } from './line-styles.ts';
import { Lines } from './lines.ts';
import { TicketLinks } from './links/ticket-links.ts';
import { MoveLines } from './move/move-lines.ts';
import type { ActionHost } from './nodes/action-view.ts';
import { ClosingFence } from './nodes/closing-fence.ts';
import { PasteAsText } from './paste/paste.ts';
import { PasteMarkdown } from './paste/paste-markdown.ts';
import { ReadPasted } from './paste/read-pasted.ts';
import type { PeopleSource } from './people-source.ts';
import { schemaExtensions } from './schema.ts';
import { Speakers } from './speakers/speakers.ts';
import { Suggestions } from './suggest/suggestions.ts';
import { Tables } from './table/tables.ts';
import { Tidy } from './tidy.ts';
import { Correction } from './typed/correction.ts';
import { writingIn } from './typed/line-choices.ts';
import { TypedChoices, type TypedHost } from './typed/typed-choices.ts';
import { UndoSteps } from './undo-steps.ts';

export interface EditorHost {
  readonly newId: NewId;
  readonly openLink: (url: string) => void;
  readonly openDetails: ActionHost['openDetails'];
  readonly findLater: ActionHost['findLater'];
  readonly followUp?: ActionHost['followUp'];
  readonly people: PeopleSource;
  readonly placeholder: string;
  readonly now: TypedHost['now'];
  readonly addPerson: TypedHost['addPerson'];
  readonly here: TypedHost['here'];
  /** Without it votes are counted by the plain rules. */
  readonly floor?: TypedHost['floor'];
  /** Whether lines are offered to be made decisions and action items. */
  readonly suggests: () => boolean;
  readonly carets: CaretSource | null;
  /** Without it images are not shown, and not taken. */
  readonly images?: TextImages | undefined;
}

export function buildExtensions(host: EditorHost): readonly AnyExtension[] {
  const { people, now, openDetails, findLater, newId, addPerson, floor = () => UNKNOWN_FLOOR } = host;
  const writing = () => writingIn(now, people.get());
  const actions = {
    people: people.get,
    onPeople: people.watch,
    now,
    openDetails,
    findLater,
    followUp: host.followUp,
  };
  return [
    ...schemaExtensions({ actions, openLink: host.openLink, images: host.images }),
    Lines.configure({ newId }),
    LineGuard,
    LineStyles,
    arrival(),
    Tables,
    Keys,
    CaretKeys,
    ClosingFence,
    UndoSteps,
    MoveLines,
    PasteAsText.configure({
      newId,
      people: host.people.get,
      addPerson,
      images: host.images ?? null,
      followUp: host.followUp,
    }),
    PasteMarkdown,
    ReadPasted.configure({ host: { writing, newId, floor } }),
    Placeholder.configure({ placeholder: host.placeholder }),
    Correction,
    TypedChoices.configure({
      host: {
        people: host.people.get,
        addPerson,
        here: host.here,
        now: host.now,
        newId,
        floor,
      },
    }),
    Suggestions.configure({
      host: { reader: () => (host.suggests() ? { writing: writing(), newId, addPerson, floor } : null) },
    }),
    Speakers.configure({ people: host.people }),
    TicketLinks,
    Carets.configure({ source: host.carets }),
    KeepLine,
    wordLetters(),
    lineAnnouncements(actions),
    Tidy.configure({ newId }),
    Gapcursor,
    Dropcursor.configure({ color: false, class: styles.dropcursor ?? '' }),
  ];
}
