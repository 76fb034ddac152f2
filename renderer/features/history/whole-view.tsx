// A version as it read: the agenda in its order with all texts, read-only. The formats of Publish say more about a meeting;
// this is for finding a passage and copying it.

import { useMemo } from 'react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { RichDoc } from '../../../shared/text/rich-text.ts';
import { plannedDay } from '../../session/meeting/agenda/day-plan.ts';
import { useServices } from '../../session/services.tsx';
import { Chip } from '../../ui/display/chip.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { RichTextView } from '../../ui/text/rich-text-view.tsx';
import { TextImagesProvider, useTextImages } from '../../ui/text/text-images.tsx';
import styles from './whole-view.module.css';

export function WholeView({ record }: { readonly record: MeetingRecord }) {
  const { days, meta, overview, proposals, people, attachments } = record;
  const times = timeFormat(useServices(), meta.timeZone);
  const all = useTextImages();
  const images = useMemo(() => all.among(attachments), [all, attachments]);
  if (days.length === 0 && proposals.length === 0 && !overview)
    return <Empty title={meta.title || t('common.untitledMeeting')} text={t('history.noAgenda')} />;
  return (
    <TextImagesProvider images={images}>
      <article className={styles.page}>
        <h2>{meta.title || t('common.untitledMeeting')}</h2>
        {overview && <RichTextView doc={overview} people={people} />}
        {days.map((day) => (
          <section key={day.id}>
            <h3>
              {plannedDay(times, day).date('weekday')}
              {day.title && `, ${day.title}`}
            </h3>
            {day.blocks.map((block) => (
              <div key={block.id}>
                {block.title && <p className={styles.block}>{block.title}</p>}
                {block.items.map((item) => (
                  <ItemText key={item.id} item={item} record={record} />
                ))}
              </div>
            ))}
          </section>
        ))}
        {proposals.length > 0 && (
          <section>
            <h3>{t('common.proposals')}</h3>
            {proposals.map(({ id, title, state, notes }) => (
              <div key={id} className={styles.item}>
                <h4>
                  {title || t('common.untitledProposal')} <Chip>{t(`history.proposal.${state}`)}</Chip>
                </h4>
                {hasWords(notes) && <RichTextView doc={notes} people={people} />}
              </div>
            ))}
          </section>
        )}
      </article>
    </TextImagesProvider>
  );
}

function ItemText({ item, record }: { readonly item: RecordItem; readonly record: MeetingRecord }) {
  const { people } = record;
  const presenters = item.presenters.flatMap((id) => people.find((person) => person.id === id)?.name ?? []);
  const duration = /^\d+$/.test(item.duration)
    ? t('history.minutes', { count: item.duration })
    : item.duration;
  const facts = [presenters.join(', '), duration].filter((fact) => fact !== '').join(' · ');
  return (
    <div className={styles.item}>
      <h4>
        {item.cancelled === null ? shownTitle(item) : <s>{shownTitle(item)}</s>}
        {facts && <span className={styles.facts}>{facts}</span>}
      </h4>
      {hasWords(item.prep) && <RichTextView doc={item.prep} people={people} className={styles.preparation} />}
      {hasWords(item.minutes) && <RichTextView doc={item.minutes} people={people} />}
      {item.slots.map((slot) => (
        <ItemText key={slot.id} item={slot} record={record} />
      ))}
    </div>
  );
}

function hasWords(text: RichDoc): boolean {
  return plainText(text) !== '';
}
