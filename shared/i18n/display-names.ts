// What the interface calls people and items that have no name of their own.
import type { AgendaItem } from '../domain/meeting.ts';
import { t } from './translate.ts';

export function shownName(name: string): string {
  return name.trim() === '' ? t('common.somebody') : name;
}

export function shownTitle({ title, kind }: Pick<AgendaItem, 'title' | 'kind'>): string {
  return title || t(kind === 'break' || kind === 'close' ? `common.kind.${kind}` : 'common.untitledItem');
}
