// The top of an ended meeting's page: the state of its minutes, what was decided, who does what, and who was there.

import { FileDown } from 'lucide-react';
import { type ReactNode, use, useMemo, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { disclosureTest } from '../../../../shared/domain/files/confidential-quotes.ts';
import type { ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type ResultLine, resultsOf } from '../../../../shared/publish/layout/results.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { latestPublished, type Published } from '../../../../shared/publish/published.ts';
import { redact } from '../../../../shared/publish/redact.ts';
import { useTranscriptCues } from '../../../session/meeting/files/use-transcript-cues.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { FollowUpContext } from '../../../ui/text/follow-up.ts';
import { byline } from '../byline.ts';
import { readerOptions } from '../reader-options.ts';
import { leaveAfterSave } from '../use-wished-pdf.ts';
import styles from './meeting-results.module.css';
import { useRecordInSight } from './use-record-in-sight.ts';

interface ResultsProps {
  readonly lineHref: (meeting: MeetingId, item: ItemId, line: string) => string;
  /** The address of the top of the page. */
  readonly topPath: string;
  readonly onSavePdf: () => void;
}

export function MeetingResults(props: ResultsProps): ReactNode {
  const { now, ownZone } = useServices();
  const box = useRef<HTMLDivElement>(null);
  const record = useRecordInSight(box);
  const cues = useTranscriptCues();
  const read = useMemo(() => {
    if (!record || !cues) return null;
    const options = { ...defaultPublishOptions('minutes', now()), ...readerOptions(ownZone) };
    const copy = redact(record, { ...options, discloses: disclosureTest(record, cues) });
    return { ...resultsOf(copy), language: copy.language, published: latestPublished(record) };
  }, [record, cues, now, ownZone]);
  const savePdf = (): void => {
    props.onSavePdf();
    leaveAfterSave();
  };
  return (
    <div ref={box} className={styles.results} aria-busy={!read} data-results>
      {read && (
        <>
          <div className={styles.state}>
            <div>
              <p lang={read.language}>{read.subtitle}</p>
              <State published={read.published} />
            </div>
            <Button icon={<FileDown />} onPress={savePdf}>
              {t('publish.save.pdf')}
            </Button>
          </div>
          <Lines {...props} title={t('actions.decisions')} lines={read.decisions} />
          <Lines {...props} title={t('actions.actionItems')} lines={read.actions} />
          {read.people.length > 0 && (
            <section>
              <h2>{t('publish.results.people')}</h2>
              <dl lang={read.language}>
                {read.people.map(([label, names]) => (
                  <div key={label}>
                    <dt>{label}</dt>
                    <dd>{names}</dd>
                  </div>
                ))}
              </dl>
            </section>
          )}
        </>
      )}
    </div>
  );
}

function State({ published }: { readonly published: Published | null }): ReactNode {
  const times = useTimeFormat();
  if (!published) return <p>{t('publish.results.unpublished')}</p>;
  const { name: version, publication, isAmended } = published;
  // Of a version that an early release published, only some of the text can be compared.
  const isKnown = isAmended || publication.frozen !== undefined;
  return (
    <p>
      <b>{t('publish.version', { version })}</b> · {byline(publication, times)}.{' '}
      {isKnown && (
        <span className={isAmended ? styles.changed : undefined}>
          {t(isAmended ? 'publish.results.changed' : 'publish.results.unchanged')}
        </span>
      )}
    </p>
  );
}

function Lines(
  props: ResultsProps & { readonly title: string; readonly lines: readonly ResultLine[] },
): ReactNode {
  const { id: meeting } = useOpenMeeting();
  const [, navigate] = useLocation();
  const followed = useStore(use(FollowUpContext), ({ lines }) => lines);
  if (props.lines.length === 0) return null;
  // Back then returns to this list, and a line that the address names already is led to again.
  const leaveFromTop = (): void => flushSync(() => navigate(props.topPath, { replace: true }));
  return (
    <section>
      <h2>{props.title}</h2>
      <ul>
        {props.lines.map(({ id, item, number, text, itemTitle }) => (
          <li key={number}>
            <a href={props.lineHref(meeting, item, id)} onClick={leaveFromTop}>
              <b>{number}</b>{' '}
              <span dir="auto">
                {text} <small>{itemTitle}</small>
              </span>
              {followed?.get(id)?.label && <Chip>{followed.get(id)?.label}</Chip>}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
