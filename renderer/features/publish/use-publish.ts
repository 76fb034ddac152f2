import type { PublicationId } from '../../../shared/domain/ids.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { nextVersion } from '../../../shared/domain/versions/versions.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import type { Published } from '../../../shared/publish/published.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useHandOut } from './outgoing.ts';
import { storeVersion, withLogoFile } from './store-version.ts';

/** Whether the minutes say something that no stored version does. */
export function isUnpublished(published: Published | null): boolean {
  return published?.publication.frozen === undefined || published.isAmended;
}

/** Returns a function that publishes the open meeting's minutes as the next version, and says so. */
export function usePublish(series: Series | null, chosen: PublishOptions): () => Promise<PublicationId> {
  const { id, doc } = useOpenMeeting();
  const services = useServices();
  const { show } = useToasts();
  const handOut = useHandOut();
  return async () => {
    const options = await withLogoFile(services, id, chosen);
    const outgoing = handOut(series);
    const stored = storeVersion(doc, services, outgoing, options);
    const version = nextVersion(outgoing.record);
    show({ text: t('publish.published', { version }), tone: 'ok', subject: 'meeting' });
    return stored;
  };
}
