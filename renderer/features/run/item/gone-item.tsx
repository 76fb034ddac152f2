// In place of an item that somebody removed while one was in it. Nothing else is shown by itself: the next words would be
// written there. They bring the item back instead, as they would if the removal had arrived a moment later.

import { CalendarX2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import { bringBackItem } from '../../../../shared/doc/commands/items.ts';
import { type ItemFate, readItemFate } from '../../../../shared/doc/item-fate.ts';
import { shownName, shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { isOver } from '../../../session/meeting/run/moment-words.ts';
import { toWrite } from '../../../session/meeting/run/to-write.ts';
import { useListen } from '../../../stores/listen.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Empty } from '../../../ui/display/empty.tsx';
import { holdTyping } from '../../../ui/hold-typing.ts';
import { isShortcut } from '../../../ui/keyboard/replay-key.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { useRun } from '../run-context.tsx';
import { useVisit } from '../visit.ts';

export function GoneItem({ fate }: { readonly fate: ItemFate }) {
  const { item, own } = fate;
  const { id, doc } = useOpenMeeting();
  const run = useRun();
  const { readOnly } = run;
  const [, navigate] = useLocation();
  const [by, setBy] = useState(fate.by);
  useEffect(() => {
    const look = () => setBy(readItemFate(doc, item)?.by ?? '');
    doc.on('update', look);
    return () => doc.off('update', look);
  }, [doc, item]);
  const words = t('run.removed.title', { own, name: shownName(by), title: shownTitle(fate) });
  useEffect(() => announce(`${words}.`), [words]);
  const bringBack = () => {
    navigate(`/m/${id}/run/${item}`, { replace: true, state: toWrite(item) });
    bringBackItem(doc, item);
  };
  const visit = useVisit();
  useListen(readOnly || own ? null : window, {
    keydown: (event) => {
      const typedIn = visit.typedIn.getState();
      // A sentence goes on with any sign. Elsewhere, Space may be meant to scroll.
      const keys = typedIn.has(item) ? /^(?:.|Process|Dead)$/u : /^(?:[\p{L}\p{N}]|Process|Dead)$/u;
      const isFree = (visit.hasWritten || !isOver(run)) && document.activeElement?.matches('body, main');
      if (!isFree || isShortcut(event) || !keys.test(event.key)) return;
      if (typedIn.has(item)) visit.caretIn = item;
      holdTyping({ changesView: true });
      bringBack();
    },
  });
  return (
    <Empty
      icon={<CalendarX2 size={20} />}
      title={words}
      text={t('run.removed.hint')}
      action={
        !readOnly && (
          <Button variant="primary" onPress={bringBack}>
            {t('run.removed.restore')}
          </Button>
        )
      }
    />
  );
}
