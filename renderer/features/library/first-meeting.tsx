import { ArrowDownToLine, LayoutTemplate, Link2, Play, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { cx } from '../../ui/cx.ts';
import { Kbd } from '../../ui/keyboard/kbd.tsx';
import { KEYS } from '../../ui/keyboard/shortcuts.ts';
import styles from './first-meeting.module.css';
import type { LibraryActs } from './use-library-acts.ts';

/** Home of an empty library: the ways to a first meeting. */
export function FirstMeeting(props: {
  readonly acts: LibraryActs;
  readonly offer: ReactNode;
  readonly aside: ReactNode;
  readonly tasks: ReactNode;
}) {
  const { acts, offer, aside } = props;
  const { host } = useServices();
  return (
    <main className={styles.page}>
      <div className={styles.box}>
        {offer && <div className={styles.offer}>{offer}</div>}
        <h1>{t('library.first.title')}</h1>
        <p className={styles.lead}>{t('library.first.lead')}</p>
        <Way
          name={t('library.startNow')}
          text={t('library.first.startNowHint')}
          icon={<Play size={20} />}
          first
          onPress={acts.startNow}
        />
        <Way
          name={t('library.newMeeting')}
          text={t('library.first.newMeetingHint')}
          keys={KEYS.newMeeting}
          icon={<Plus size={20} />}
          onPress={acts.newMeeting}
        />
        <Way
          name={t('library.first.template')}
          text={t('library.first.templateHint')}
          icon={<LayoutTemplate size={20} />}
          onPress={acts.showTemplates}
        />
        <Way
          name={t('library.first.import')}
          text={t('library.first.importHint')}
          keys={KEYS.import}
          icon={<ArrowDownToLine size={20} />}
          onPress={acts.importFile}
        />
        <Way
          name={t('library.join')}
          text={host.kind === 'browser' ? t('library.first.joinHintBrowser') : t('library.first.joinHint')}
          keys="Ctrl V"
          icon={<Link2 size={20} />}
          onPress={acts.join}
        />
        <p className={styles.sample}>
          {t('library.first.sampleHint')}{' '}
          <Button variant="quiet" onPress={acts.openWeeklySample}>
            {t('library.openWeeklySample')}
          </Button>
        </p>
        <p className={cx(styles.sample, styles.second)}>
          {t('library.first.sampleLongHint')}{' '}
          <Button variant="quiet" onPress={acts.openSample}>
            {t('library.openSample')}
          </Button>
        </p>
        {aside && <p className={styles.sample}>{aside}</p>}
        {props.tasks}
      </div>
    </main>
  );
}

function Way(props: {
  readonly name: string;
  readonly text: string;
  readonly keys?: string | undefined;
  readonly icon: ReactNode;
  readonly first?: boolean | undefined;
  readonly onPress: () => void;
}) {
  return (
    <Button className={cx(styles.way, props.first && styles.first)} icon={props.icon} onPress={props.onPress}>
      <span>
        <span className={styles.name}>{props.name}</span>
        <span className={styles.text}>{props.text}</span>
      </span>
      {props.keys && <Kbd keys={props.keys} />}
    </Button>
  );
}
