import { t } from '../../../shared/i18n/translate.ts';
import { publicName } from '../../../shared/publish/gate/public.ts';
import { usePrinted } from '../../stores/printing.ts';

/** Names a list on paper, and says that it may be incomplete. `title` has only a meeting's name and words of the interface. */
export function PrintedHeading(props: { readonly title: string }) {
  const [title, printed] = usePrinted(props.title, publicName);
  return (
    printed['data-printed'] && (
      <div className="paper-only" {...printed}>
        <h1>{title}</h1>
        <p>{t('actions.paperNote')}</p>
      </div>
    )
  );
}
