// The first time a meeting is shared: where the computers are to meet. Known by itself where the page's own server is a
// relay or Settings name one; else the ways to a sync server are offered.

import { Server } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { useSync } from '../../session/meeting-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Strip } from '../../ui/strip.tsx';
import { HostingWays } from './hosting-ways.tsx';
import styles from './share-dialog.module.css';
import type { MeetingPoint } from './use-meeting-point.ts';
import { Way } from './way.tsx';

export function FirstShare(props: {
  readonly point: MeetingPoint;
  /** The relay set in Settings; '' when there is none. */
  readonly relay: string;
  readonly settingsHref: string;
}) {
  const { point, relay } = props;
  const sync = useSync();
  const [problem, setProblem] = useState('');
  const begun = useRef(false);
  const share = async (relays: readonly string[]) => {
    setProblem('');
    try {
      await sync.share(relays);
    } catch (error) {
      setProblem(error instanceof Error ? error.message : String(error));
    }
  };
  const own = point.ownState === 'answers' && point.own ? [point.own.relay] : [];
  const known = [...new Set([...own, ...(relay ? [relay] : [])])];
  const isAsking = point.ownState === 'asking';
  const isKnown = !isAsking && known.length > 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, as soon as it is known where to meet
  useEffect(() => {
    if (!isKnown || begun.current) return;
    begun.current = true;
    void share(known);
  }, [isKnown]);

  if (problem) {
    return (
      <Strip
        boxed
        tone="warn"
        actions={
          <Button size="sm" onPress={() => void share(known)}>
            Try again
          </Button>
        }
      >
        <strong>The invite could not be made.</strong> {problem}
      </Strip>
    );
  }
  if (isAsking || isKnown) {
    return (
      <p className={styles.making} role="status">
        Making an invite...
      </p>
    );
  }
  return <Choices {...props} onShare={(relays) => sync.share(relays)} />;
}

function Choices(props: {
  readonly point: MeetingPoint;
  readonly settingsHref: string;
  readonly onShare: (relays: readonly string[]) => Promise<unknown>;
}) {
  return (
    <div className={styles.first}>
      <p className={styles.lead}>How should people connect? Every option is end-to-end encrypted.</p>
      <ul className={styles.ways}>
        <HostingWays relays={[]} onAdd={props.onShare} />
        <Way
          icon={<Server />}
          name="Your team’s sync server"
          text="Keeps syncing while this computer is off."
        >
          <a href={props.settingsHref} className={styles.settings}>
            Set a sync server...
          </a>
        </Way>
      </ul>
      {props.point.ownState === 'no-relay' && (
        <p className={styles.note}>This website isn’t a sync server.</p>
      )}
      {props.point.ownState === 'no-word' && (
        <p className={styles.note}>
          This website’s sync server needs a token. Ask its administrator for the address that ends with
          ?token=, and enter it in Settings.
        </p>
      )}
    </div>
  );
}
