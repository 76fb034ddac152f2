// What was found, by meeting. Every hit is a link; the arrow keys walk them.

import { memo } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { useListedDays } from '../../session/library/use-listed-days.ts';
import type { MeetingHits, SearchHit } from '../../session/library/use-search.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { KINDS } from './kinds.tsx';
import { Marked } from './marked.tsx';
import styles from './search-view.module.css';
import { outcomeText } from './search-words.ts';

export interface HitPaths {
  readonly meeting: (of: MeetingHits) => string;
  readonly hit: (hit: SearchHit) => string;
}

/** Drawn anew for another answer only, not for each letter of the question. */
export const Results = memo(function Results(props: {
  readonly meetings: readonly MeetingHits[];
  readonly hrefs: HitPaths;
}) {
  return props.meetings.map((of) => <MeetingGroup key={of.meeting} of={of} hrefs={props.hrefs} />);
});

function MeetingGroup({ of, hrefs }: { readonly of: MeetingHits; readonly hrefs: HitPaths }) {
  const { title, date, live, series } = of;
  const listed = useListedDays();
  const itself = of.hits.find(({ kind }) => kind === 'meeting');
  const inList = of.hits.find(({ isInList }) => isInList);
  const hits = of.hits.filter((hit) => hit !== itself);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for controls, and the meetings of a series would be landmarks of one name
    <section role="group" className={styles.group} aria-label={title || t('common.untitledMeeting')}>
      <h2 className={styles.meeting}>
        <a data-hit href={inList ? hrefs.hit(inList) : hrefs.meeting(of)}>
          {itself?.title.text ? <Marked {...itself.title} /> : title || t('common.untitledMeeting')}
        </a>
        {live && <Chip tone="over">{t('library.state.live')}</Chip>}
        <span className={styles.when}>
          {inList
            ? t('actions.actionItems')
            : date
              ? listed(of.meeting, date).date('long')
              : t('search.noDate')}
          {series && !title.includes(series) && ` · ${series}`}
        </span>
      </h2>
      {hits.length > 0 && (
        <ul className={styles.hits}>
          {hits.map((hit, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: an answer is replaced as a whole
            <li key={index}>
              <Hit hit={hit} href={hrefs.hit(hit)} />
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}

function Hit({ hit, href }: { readonly hit: SearchHit; readonly href: string }) {
  const { kind, title, excerpt, label, people } = hit;
  const { name, icon } = KINDS[kind];
  // A title is what was found, or where that is.
  const isTitled = kind === 'item' || kind === 'proposal' || kind === 'file';
  const where = isTitled ? null : title.text;
  const facts = [kind === 'action' ? people.join(', ') : '', outcomeText(hit)].filter(Boolean).join(' · ');
  return (
    <a data-hit href={href} className={styles.hit}>
      <span className={styles.kind} data-kind={kind}>
        {icon}
        {t(name)}
      </span>
      <span className={styles.said}>
        {isTitled && (
          <span className={styles.title}>{title.text ? <Marked {...title} /> : t('search.untitled')}</span>
        )}
        {excerpt.text && (!isTitled || excerpt.marks.length > 0) && (
          <span className={styles.excerpt}>
            {label.marks.length > 0 && (
              <>
                <Marked {...label} />{' '}
              </>
            )}
            <Marked {...excerpt} />
          </span>
        )}
        {(where || facts) && (
          <span className={styles.where}>{[where, facts].filter(Boolean).join(' · ')}</span>
        )}
      </span>
    </a>
  );
}
