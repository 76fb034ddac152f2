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
  TextAlignStart,
  Users,
} from 'lucide-react';
import type { ReactNode } from 'react';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import type { HitKind } from '../../session/library/use-search.ts';

/** The kinds of what can be found, in the order in which they are offered. */
export const KINDS: Readonly<Record<HitKind, { readonly name: MessageKey; readonly icon: ReactNode }>> = {
  meeting: { name: 'common.meeting', icon: <Calendar /> },
  overview: { name: 'common.overview', icon: <TextAlignStart /> },
  item: { name: 'search.kind.item', icon: <ListOrdered /> },
  decision: { name: 'common.decision', icon: <Diamond /> },
  action: { name: 'search.kind.action', icon: <CircleCheck /> },
  minutes: { name: 'common.minutes', icon: <Text /> },
  preparation: { name: 'search.kind.preparation', icon: <BookOpen /> },
  proposal: { name: 'search.kind.proposal', icon: <Lightbulb /> },
  file: { name: 'search.kind.file', icon: <Paperclip /> },
  transcript: { name: 'search.kind.transcript', icon: <Captions /> },
  people: { name: 'common.people', icon: <Users /> },
  plan: { name: 'search.kind.details', icon: <LayoutList /> },
};

export function isKind(text: string): text is HitKind {
  return Object.hasOwn(KINDS, text);
}
