import { type ReactNode, useCallback, useState } from 'react';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { useWhenIdle } from '../use-when-idle.ts';
import { commentHref, lineHref, REPORT } from './paths.ts';

const TASKS = lazyCode(async () => (await import('../../features/actions/lists/my-tasks.tsx')).MyTasks);

/** The first time, its code and the registers are loaded after Home has been painted. */
export function HomeTasks(): ReactNode {
  const [isDue, setDue] = useState(TASKS.loaded !== null);
  useWhenIdle(useCallback(() => setDue(true), []));
  return (
    isDue && (
      <LazyView code={TASKS} props={{ lineHref, commentHref, reportHref: `#${REPORT}` }} waiting={null} />
    )
  );
}
