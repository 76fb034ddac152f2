import {
  BookOpen,
  Calendar,
  Captions,
  CircleCheck,
  Diamond,
  LayoutList,
  Lightbulb,
  ListOrdered,
  Paperclip,
  Text,
  Users,
} from 'lucide-react';
import type { ReactNode } from 'react';
import type { HitKind } from '../../session/use-search.ts';

/** The kinds of what can be found, in the order in which they are offered. */
export const KINDS: Readonly<Record<HitKind, { readonly name: string; readonly icon: ReactNode }>> = {
  meeting: { name: 'Meeting', icon: <Calendar /> },
  item: { name: 'Agenda item', icon: <ListOrdered /> },
  decision: { name: 'Decision', icon: <Diamond /> },
  action: { name: 'Action item', icon: <CircleCheck /> },
  minutes: { name: 'Minutes', icon: <Text /> },
  preparation: { name: 'Preparation', icon: <BookOpen /> },
  proposal: { name: 'Proposal', icon: <Lightbulb /> },
  file: { name: 'File', icon: <Paperclip /> },
  transcript: { name: 'Transcript', icon: <Captions /> },
  people: { name: 'People', icon: <Users /> },
  plan: { name: 'Plan', icon: <LayoutList /> },
};

export function isKind(text: string): text is HitKind {
  return Object.hasOwn(KINDS, text);
}
