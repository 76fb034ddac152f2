import { t } from '../../../shared/i18n/translate.ts';
import { copyText } from '../../platform/copy-text.ts';
import { useServices } from '../services.tsx';

/** Copies the address of a place in a meeting, and says that it is no invite. `route` is what follows the `#`. */
export function useCopyLink(
  show: (message: { readonly text: string; readonly tone?: 'warn' }) => void,
): (route: string) => void {
  const { kind } = useServices().host;
  return (route) =>
    void copyText(`${location.href.replace(/[?#].*$/s, '')}#${route}`).then((copied) =>
      show(copied ? { text: t(`app.link.copied.${kind}`) } : { text: t('app.link.blocked'), tone: 'warn' }),
    );
}
