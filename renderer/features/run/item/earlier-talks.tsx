import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { whenSettled } from '../../../../shared/base/disposer.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { type EarlierTalk, earlierPath } from '../../../session/meeting/text/earlier-talk.tsx';
import { useServices } from '../../../session/services.tsx';
import { RichTextView } from '../../../ui/text/rich-text-view.tsx';
import { TextImagesProvider, useTextImages } from '../../../ui/text/text-images.tsx';
import styles from './discussed-before.module.css';
import { type EarlierWords, readEarlier } from './read-earlier.ts';

/** A link to each earlier talk. The first that has minutes to show has them below it, in place of its decision. */
export function EarlierTalks(props: {
  readonly talks: readonly EarlierTalk[];
  readonly close: () => void;
}): ReactNode {
  const { talks, close } = props;
  const listed = useListedDays();
  const words = useEarlierWords(talks);
  const last = words?.find((each) => typeof each === 'object' && each?.minutes);
  return (
    <ul className={styles.talks} aria-busy={!words || words.includes(null)}>
      {talks.map((talk, index) => {
        const read = words?.[index];
        const own = typeof read === 'object' ? read : null;
        const date = talk.date ? listed(talk.meeting, talk.date).date('long') : '';
        return (
          <li key={`${talk.meeting} ${talk.item ?? talk.proposal}`}>
            <a className={styles.talk} href={`#${earlierPath(talk)}`} onClick={close}>
              {own && (
                <span className={styles.title}>
                  {own.title === null ? t('common.confidentialItem') : own.title || t('common.untitledItem')}
                </span>
              )}
              {own?.outcome && own !== last && <span className={styles.outcome}>{own.outcome}</span>}
              <span className={styles.where}>{[date, talk.meetingTitle].filter(Boolean).join(', ')}</span>
              {typeof read === 'string' && <span className={styles.where}>{read}</span>}
            </a>
            {own?.minutes && own === last && <Minutes {...own.minutes} />}
          </li>
        );
      })}
    </ul>
  );
}

function Minutes({ text, people, attachments }: NonNullable<EarlierWords['minutes']>): ReactNode {
  const all = useTextImages();
  const images = useMemo(() => all.among(attachments), [all, attachments]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: long minutes are scrolled by keyboard
    <section className={styles.minutes} aria-label={t('run.earlierMinutes')} tabIndex={0}>
      <TextImagesProvider images={images}>
        <RichTextView doc={text} people={people} className={styles.text} />
      </TextImagesProvider>
    </section>
  );
}

/** For each talk, its words or why its meeting could not be read. */
function useEarlierWords(talks: readonly EarlierTalk[]): readonly (EarlierWords | string | null)[] | null {
  const services = useServices();
  const { id } = useOpenMeeting();
  const seriesId = useMeeting(({ meta }) => meta.seriesId);
  const all = useRegisters();
  const [read, setRead] = useState<{ talks: typeof talks; words: (EarlierWords | string | null)[] }>();
  const isDue = read?.talks !== talks || read.words.includes(null);
  useEffect(() => {
    if (!all || !isDue) return;
    const reading = talks.map((talk) => readEarlier(services, all, { id, seriesId }, talk).catch(errorText));
    return whenSettled(Promise.all(reading), (words) => setRead({ talks, words }));
  }, [services, all, isDue, id, seriesId, talks]);
  return read?.talks === talks ? read.words : null;
}
