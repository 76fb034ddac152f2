import { fileName } from '../domain/files/file-name.ts';
import type { CalendarDate } from '../domain/time.ts';
import { withoutInvites } from './without-invites.ts';

/** How the name of every file that is saved from a meeting begins: "Web team weekly, 2026-10-27". */
export function datedName(title: string, date: CalendarDate | null | undefined, untitled: string): string {
  return [fileName(withoutInvites(title), untitled), date].filter(Boolean).join(', ');
}
