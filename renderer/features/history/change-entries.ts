// What changed, as the lines of a page: parts of the meeting with what changed in them, and of each text the lines around
// it; long stretches without a change are folded. Pure.

import type { AuthoredChanges, AuthoredLine } from '../../../shared/doc/changes-between.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { ActionStatus, ImageNode } from '../../../shared/text/rich-text.ts';

/** Something that changed; `step` counts them through the page. */
export interface ChangeEntry {
  readonly kind: 'added' | 'removed' | 'changed' | 'moved';
  readonly before: string;
  readonly after: string;
  readonly by: readonly string[];
  readonly step: number;
  /** Of an action item whose state is another now. */
  readonly state: readonly [ActionStatus, ActionStatus] | null;
  /** What the line showed before, if it was a picture. */
  readonly picture?: ImageNode['attrs'] | undefined;
}

export type Entry =
  | ChangeEntry
  | { readonly kind: 'heading'; readonly text: string }
  | { readonly kind: 'same'; readonly text: string }
  | { readonly kind: 'folded'; readonly lines: readonly string[] };

export interface ChangeGroup {
  readonly key: string;
  readonly place: string;
  readonly item: ItemId | null;
  readonly isIn: AuthoredChanges['isIn'];
  readonly entries: readonly Entry[];
}

/** Lines without a change that stay in sight beside one that has. */
const AROUND = 1;
/** Fewer are not worth a fold. */
const LEAST_FOLDED = 3;

export function changeGroups(parts: readonly AuthoredChanges[]): {
  readonly groups: readonly ChangeGroup[];
  readonly count: number;
} {
  const groups = new Map<string, ChangeGroup & { readonly entries: Entry[] }>();
  let count = 0;
  for (const { part, id, item, place, isIn, changes, by, texts } of parts) {
    const isItem = part === 'items';
    const key = isItem ? `item-${id}` : part;
    const group = groups.get(key) ?? { key, place, item: isItem ? item : null, isIn, entries: [] };
    groups.set(key, group);
    for (const { kind, before, after, moved } of changes)
      group.entries.push({ kind: moved ? 'moved' : kind, before, after, by, step: count++, state: null });
    for (const { field, heading, lines } of texts) {
      if (field !== 'minutes' && field !== 'overview') group.entries.push({ kind: 'heading', text: heading });
      for (const entry of folded(lines))
        group.entries.push('step' in entry ? { ...entry, step: count++ } : entry);
    }
  }
  return { groups: [...groups.values()], count };
}

function folded(lines: readonly AuthoredLine[]): Entry[] {
  const entries: Entry[] = [];
  let same: string[] = [];
  const endSame = (isLast: boolean) => {
    const [head, tail] = [entries.length === 0 ? 0 : AROUND, isLast ? 0 : AROUND];
    const hidden = same.slice(head, same.length - tail);
    const show = (text: string) => entries.push({ kind: 'same', text });
    if (hidden.length < LEAST_FOLDED) same.forEach(show);
    else {
      same.slice(0, head).forEach(show);
      entries.push({ kind: 'folded', lines: hidden });
      same.slice(same.length - tail).forEach(show);
    }
    same = [];
  };
  for (const line of lines) {
    if (line.before?.words === line.after?.words) same.push(line.after?.words ?? '');
    else {
      endSame(false);
      entries.push(changeOf(line));
    }
  }
  endSame(true);
  return entries;
}

function changeOf({ before, after, by }: AuthoredLine): ChangeEntry {
  const kind = before === null ? 'added' : after === null ? 'removed' : 'changed';
  const [was, is] = [before?.status, after?.status];
  const state = was && is && was !== is ? ([was, is] as const) : null;
  return {
    kind,
    before: before?.words ?? '',
    after: after?.words ?? '',
    by,
    step: 0,
    state,
    picture: before?.picture,
  };
}
