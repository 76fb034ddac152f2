import type { ReactNode } from 'react';
import type * as Y from 'yjs';
import type { ItemId, NewId } from '../../shared/domain/ids.ts';
import type { Person } from '../../shared/domain/meeting.ts';
import type { CaretSource } from './carets/caret-source.ts';
import type { FindNeighbour } from './keyboard/crossing.ts';
import type { ActionHost } from './nodes/action-view.ts';
import type { LeaveNote } from './note-extensions.ts';
import type { TypedHost } from './typed/typed-choices.ts';

export interface TextEditorProps {
  readonly text: Y.XmlFragment;
  /** The text is this item's minutes in Run, where `requestCaret` finds it. */
  readonly minutesOf?: ItemId | undefined;
  /** Name of the text for those who do not see where it stands: "Minutes of Search index trial". */
  readonly label: string;
  readonly placeholder: string;
  readonly people: readonly Person[];
  readonly newId: NewId;
  /** Adds somebody who was named in the text to the meeting. */
  readonly addPerson: TypedHost['addPerson'];
  /** Names of people who are here by a computer, or were in earlier meetings, and are not among `people`: `@` offers them, too. */
  readonly here?: ((typed: string) => readonly string[]) | undefined;
  readonly now: TypedHost['now'];
  /** Without it every action item is one of this meeting. */
  readonly findLater?: ActionHost['findLater'] | undefined;
  /** Offers to make a line that says so a decision or an action item. */
  readonly suggests?: boolean | undefined;
  /** Takes addresses that passed `safeHref`. */
  readonly openLink: (url: string) => void;
  /** What a page of the web calls itself; rejects with words for the user. Without it nothing is looked up. */
  readonly readTitle?: ((url: string) => Promise<string>) | null | undefined;
  /** The carets of others, and where one's own is told; the same object as long as the text is the same. */
  readonly carets?: CaretSource | null | undefined;
  /** Stands before the toolbar. */
  readonly heading?: ReactNode;
  /** Above the text, or in the page's `ToolbarSlot`. */
  readonly toolbar?: boolean | 'slot' | undefined;
  /** The text is a note in a review. Up and Down call `onLeave` at its first and last line. */
  readonly note?: { readonly onLeave: LeaveNote } | undefined;
  /** The text is the overview, which takes no line kinds and no pictures. */
  readonly isPlain?: boolean | undefined;
  /** Where Up and Down lead from the text's first and last line. */
  readonly findNeighbour?: FindNeighbour | undefined;
  readonly readOnly?: boolean | undefined;
  readonly autoFocus?: boolean | undefined;
  /** Called once the text can be typed into. */
  readonly onReady?: (() => void) | undefined;
}
