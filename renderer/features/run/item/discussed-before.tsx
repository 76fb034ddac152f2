import { History } from 'lucide-react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { earlierPath, useEarlierTalk } from '../../../session/meeting/text/earlier-talk.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Popover } from '../../../ui/overlays/popover.tsx';
import styles from './discussed-before.module.css';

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
        {(close) => <Talks talks={talks} close={close} />}
      </Popover>
    </li>
  );
}

function Talks({
  talks,
  close,
}: {
  readonly talks: ReturnType<typeof useEarlierTalk>;
  readonly close: () => void;
}) {
  const listed = useListedDays();
  return (
    <ul className={styles.talks}>
      {talks.map((talk) => (
        <li key={`${talk.meeting} ${talk.item ?? talk.proposal}`}>
          <a className={styles.talk} href={`#${earlierPath(talk)}`} onClick={close}>
            <span className={styles.title}>{talk.title || t('common.untitledItem')}</span>
            {talk.outcome && <span className={styles.outcome}>{talk.outcome}</span>}
            <span className={styles.where}>
              {[talk.date && listed(talk.meeting, talk.date).date('long'), talk.meetingTitle]
                .filter(Boolean)
                .join(', ')}
            </span>
          </a>
        </li>
      ))}
    </ul>
  );
}
