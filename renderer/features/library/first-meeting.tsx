import { ArrowDownToLine, LayoutTemplate, Link2, Play, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/button.tsx';
import { cx } from '../../ui/cx.ts';
import { Kbd } from '../../ui/kbd.tsx';
import { KEYS } from '../../ui/shortcuts.ts';
import styles from './first-meeting.module.css';
import type { LibraryActs } from './use-library-acts.ts';

/** Home of an empty library: the ways to a first meeting. */
export function FirstMeeting(props: { readonly acts: LibraryActs; readonly aside: ReactNode }) {
  const { acts, aside } = props;
  const { host } = useServices();
  return (
    <main className={styles.page}>
      <div className={styles.box}>
        <h1>Plan your first meeting</h1>
        <p className={styles.lead}>
          Agenda, clock and minutes in one place, on your computer. Invite others when you like; it works
          without a network too.
        </p>
        <Way
          name="Start now"
          text="Start the timer and take notes"
          icon={<Play size={20} />}
          first
          onPress={acts.startNow}
        />
        <Way
          name="New meeting"
          text="Write an agenda first"
          keys={KEYS.newMeeting}
          icon={<Plus size={20} />}
          onPress={acts.newMeeting}
        />
        <Way
          name="Start from a template"
          text="A weekly hour, days across time zones, a board, a retrospective"
          icon={<LayoutTemplate size={20} />}
          onPress={acts.showTemplates}
        />
        <Way
          name="Import a page"
          text="An agenda or minutes you have: choose, drop or paste a wiki page, Markdown, or a Quorum file"
          keys={KEYS.import}
          icon={<ArrowDownToLine size={20} />}
          onPress={acts.importFile}
        />
        <Way
          name="Join with an invite"
          text={
            host.kind === 'browser'
              ? 'Paste the link or code anywhere here, or open the link in this browser'
              : 'Paste the link or code anywhere here'
          }
          keys="Ctrl V"
          icon={<Link2 size={20} />}
          onPress={acts.join}
        />
        <p className={styles.sample}>
          Or{' '}
          <Button variant="quiet" onPress={acts.openSample}>
            {t('library.openSample')}
          </Button>
          , three days with everything in it.
        </p>
        {aside && <p className={styles.sample}>{aside}</p>}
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
