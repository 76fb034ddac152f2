// A title that can be edited is a button and holds no link, so its menu opens the tickets that it names.

import { ExternalLink } from 'lucide-react';
import { findMentions } from '../../../shared/domain/tickets/mentions.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import type { MenuEntry } from '../../ui/overlays/menu.tsx';
import { useTickets } from '../../ui/text/tickets.tsx';

export function useTicketEntries(title: string): () => readonly MenuEntry[] {
  const { host } = useServices();
  const { tracker } = useTickets();
  return () => {
    const names = new Map(findMentions(title, tracker).map(({ href, name }) => [href, name]));
    return [...names].map(([href, name]) => ({
      id: href,
      label: t('tickets.openTicket', { name }),
      icon: <ExternalLink />,
      onAction: () => host.openExternal(href),
    }));
  };
}
