import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { startWithoutAgenda } from '../../../shared/doc/commands/quick-start.ts';
import { useOpenMeeting } from '../../session/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/button.tsx';
import { Empty } from '../../ui/empty.tsx';
import { useRun } from './run-context.tsx';
import styles from './run-view.module.css';

export function NoAgenda(): ReactNode {
  const { doc, sync } = useOpenMeeting();
  const { newId, me } = useServices();
  const { zone, readOnly, focusMinutes } = useRun();
  const start = (): void => {
    startWithoutAgenda(doc, newId, { at: sync.clock.now(), by: me.name, zone });
    focusMinutes(true);
  };
  return (
    <main className={styles.nothing} aria-label="Minutes">
      <h1 className="visually-hidden">Minutes</h1>
      <Empty
        title="No agenda yet"
        text={
          readOnly ? undefined : 'Start taking notes now and add items as you go, or write an agenda in Plan.'
        }
        action={
          !readOnly && (
            <Button variant="primary" icon={<Play />} onPress={start}>
              Start meeting
            </Button>
          )
        }
      />
    </main>
  );
}
