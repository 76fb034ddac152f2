// Titles that say that an item or a section is confidential.

import type { ItemId } from '../ids.ts';
import type { Day } from '../meeting.ts';
import { confidentialItems } from '../plan/confidential.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';

const SECRET =
  '(?:Confidential|Vertraulich|Confidentiel|Confidencial)(?:le|e?[rs]?)|in camera|(?:closed|private|executive) session|nicht ?öffentlich(?:er Teil)?|(?:à )?huis clos|a puerta cerrada';
const SECRET_TITLE = new RegExp(`(?:^|[(\\[]|[-–—:,] )(?:${SECRET})(?:$|[)\\]]| ?:| [-–—(])`, 'iu');

/** "Staffing (confidential)", "Confidential: Staffing" or "Closed session", but not "Confidential waste contract". */
export const isSecretTitle = (title: string): boolean => SECRET_TITLE.test(title);

export interface TitledRow {
  readonly itemTitle?: string;
  readonly of?: MeetingRegister;
}

/** Whether the title of a row's item says that it is confidential, and nobody has answered Print. */
export function hasDoubtedTitle({ itemTitle = '', of }: TitledRow): boolean {
  const isPrinted = of?.answers?.some(
    ({ kind, line, print }) => kind === 'title' && line === itemTitle && print,
  );
  return !isPrinted && of?.kind !== 'closed' && isSecretTitle(itemTitle);
}

export interface SecretTitle {
  /** The id of the item or section. */
  readonly id: string;
  readonly title: string;
  /** The items that it speaks of, and that are not confidential yet. */
  readonly items: readonly ItemId[];
}

export function secretTitles(days: readonly Day[]): readonly SecretTitle[] {
  const hidden = confidentialItems(days);
  const parts = [
    ...days.flatMap(({ blocks }) => blocks),
    ...agendaItems(days).map((item) => ({ ...item, items: [item] })),
  ];
  return parts.flatMap(({ id, title, items }) => {
    const open = isSecretTitle(title) ? items.map((item) => item.id).filter((each) => !hidden.has(each)) : [];
    return open.length > 0 ? { id, title, items: open } : [];
  });
}
