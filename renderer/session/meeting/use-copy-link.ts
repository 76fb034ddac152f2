import { t } from '../../../shared/i18n/translate.ts';
import { copyText } from '../../platform/copy-text.ts';
import { ownPage } from '../../platform/invite-address.ts';
import { copiedLink } from '../access/link-back.ts';
import { useServices } from '../services.tsx';
import { useOpenMeeting } from './meeting-context.tsx';

/** Copies a link to a place in the open meeting, and says who can open it. `route` is the place's address after the `#`. */
export function useCopyLink(
  show: (message: { readonly text: string; readonly tone?: 'warn' }) => void,
): (route: string) => void {
  const { kind } = useServices().host;
  const open = useOpenMeeting();
  return (route) => {
    // A closed session is opened through the meeting around it.
    const { id, meeting, sync } = open.around ?? open;
    // A member of the series who lacks this meeting gets the series page.
    const documents = [...new Set([id, meeting.getState().meta.seriesId ?? id])];
    const { link, reach } = copiedLink(documents, route, sync.room.getState().room, {
      own: ownPage(),
      here: kind === 'desktop' ? null : location.origin + location.pathname,
    });
    void copyText(link).then((copied) =>
      show(copied ? { text: t(`app.link.copied.${reach}`) } : { text: t('app.link.blocked'), tone: 'warn' }),
    );
  };
}
