// A series remembers who gets its minutes.

import { setRecipients } from '../../../shared/doc/series/plan.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { readAddresses } from '../../../shared/publish/mail/addresses.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { editDocument } from '../../session/series/series-services.ts';
import { useEditableDocument } from '../../session/series/use-series.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** `undefined` where the mail goes to the attendees. A confidential copy has readers of its own. */
export function keptRecipients(
  series: Series | null,
  { what, confidential }: PublishOptions,
): string | undefined {
  if (what !== 'minutes' || confidential) return undefined;
  return readAddresses(series?.plan.recipients ?? '').valid.join(', ') || undefined;
}

/** `null` where nothing is kept. Keeping no address goes back to the attendees. */
export function useKeepRecipients(
  series: Series | null,
  options: PublishOptions,
): ((to: string) => void) | null {
  const services = useServices();
  const document = useEditableDocument(series);
  const { show } = useToasts();
  if (!document || options.what !== 'minutes' || options.confidential) return null;
  return (to) => {
    const { valid } = readAddresses(to);
    if (valid.join(', ') === (keptRecipients(series, options) ?? '')) return;
    editDocument(services, document.meeting, (doc) => setRecipients(doc, valid)).catch(() =>
      show({ text: t('publish.send.toNotKept'), tone: 'warn' }),
    );
  };
}
