import { History } from 'lucide-react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useEarlierTalk } from '../../../session/meeting/text/earlier-talk.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { LazyView, lazyCode } from '../../../ui/lazy-view.tsx';
import { Popover } from '../../../ui/overlays/popover.tsx';

const TALKS = lazyCode(async () => (await import('./earlier-talks.tsx')).EarlierTalks);

/** What earlier meetings said of the same; nothing where none surely did. */
export function DiscussedBefore({ item }: { readonly item: ItemId }) {
  const talks = useEarlierTalk(item);
  if (talks.length === 0) return null;
  return (
    <li>
      <Popover
        label={t('run.discussedBefore')}
        trigger={
          <Button size="sm" variant="quiet" icon={<History size={14} />}>
            {t('run.discussedBefore')}
          </Button>
        }
      >
        {(close) => (
          <LazyView
            code={TALKS}
            props={{ talks, close }}
            waiting={<p aria-busy>{t('series.notes.loading')}</p>}
          />
        )}
      </Popover>
    </li>
  );
}
