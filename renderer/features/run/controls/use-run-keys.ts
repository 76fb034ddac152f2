// The keys of the Run view. They work while the minutes have the focus, so they are taken before the editor sees them;
// an open dialog and a comment's field keep their keys.

import { useEffect } from 'react';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { finishLine } from '../../../editor/open-minutes.ts';
import { bindKeys } from '../../../ui/keyboard/bind-keys.ts';
import { KEYS, toBinding } from '../../../ui/keyboard/shortcuts.ts';
import { canSkip } from '../rail/rail-menu.tsx';
import { useRun } from '../run-context.tsx';
import type { Columns } from '../use-columns.ts';

export function useRunKeys(columns: Columns): void {
  const run = useRun();

  useEffect(() => {
    const { controls, next, shown, days, show } = run;
    const step = (by: 1 | -1) => {
      const lines = agendaItems(days);
      const at = lines.findIndex(({ id }) => id === shown?.item.id);
      const next = lines[at + by];
      if (!next) return;
      finishLine();
      show(next.id);
    };
    const skip = () => {
      const isOnScreen = shown !== null && canSkip(run, shown.item.id);
      const item = isOnScreen ? shown.item.id : next?.item.id;
      if (item) controls.skip(item);
    };
    const key = (act: () => void) => (event: KeyboardEvent) => {
      const inDialog =
        event.target instanceof Element &&
        event.target.closest('[role="dialog"], [role="alertdialog"], [data-own-keys]');
      if (event.defaultPrevented || event.repeat || inDialog) return;
      event.preventDefault();
      event.stopPropagation();
      act();
    };
    return bindKeys(
      {
        [toBinding(KEYS.next)]: key(controls.next),
        [toBinding(KEYS.back)]: key(controls.back),
        [toBinding(KEYS.skip)]: key(skip),
        [toBinding(KEYS.pause)]: key(controls.pauseOrResume),
        [toBinding(KEYS.addFive)]: key(() => controls.extend(5)),
        [toBinding(KEYS.takeFive)]: key(() => controls.extend(-5)),
        [toBinding(KEYS.addOne)]: key(() => controls.extend(1)),
        [toBinding(KEYS.takeOne)]: key(() => controls.extend(-1)),
        [toBinding(KEYS.liveItem)]: key(controls.goToCurrent),
        [toBinding(KEYS.itemAbove)]: key(() => step(-1)),
        [toBinding(KEYS.itemBelow)]: key(() => step(1)),
        [toBinding(KEYS.leftColumn)]: key(() => columns.toggle('rail')),
        [toBinding(KEYS.rightColumn)]: key(() => columns.toggle('side')),
      },
      { capture: true },
    );
  }, [run, columns]);
}
