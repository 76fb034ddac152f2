import { useState } from 'react';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Finding } from '../../../shared/import/report/fidelity-report.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { ZoneBox } from '../../ui/controls/zone-box.tsx';
import { Question } from './date-questions.tsx';
import { findingText } from './finding-text.ts';
import styles from './import-view.module.css';

/** Asks for the zone of the times. Nothing is chosen beforehand: a wrong zone is worse than none. */
export function ZoneQuestion(props: {
  readonly finding: Finding | undefined;
  readonly zone: TimeZone | null;
  readonly onZone: (zone: TimeZone | null) => void;
}) {
  const { finding, zone, onZone } = props;
  const { now } = useServices();
  const [later, setLater] = useState(false);
  return (
    <Question title={t('import.askZone')} isAnswered={zone !== null}>
      <p className={styles.message}>{finding ? findingText(finding) : t('import.finding.noZone')}</p>
      <ZoneBox
        label={t('import.meetingZone')}
        hideLabel
        value={zone}
        at={now()}
        onZone={(chosen) => {
          setLater(false);
          onZone(chosen);
        }}
      />
      {later ? (
        <p className={styles.message}>{t('import.zoneLaterHint')}</p>
      ) : (
        zone === null && (
          <div>
            <Button size="sm" onPress={() => setLater(true)}>
              {t('import.decideLater')}
            </Button>
          </div>
        )
      )}
    </Question>
  );
}
