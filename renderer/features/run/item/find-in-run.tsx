// Finding words in the item on screen and in all others: the keys, and the bar above the texts.

import { type ReactNode, type RefObject, useEffect, useState } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { EMPTY_QUERY } from '../../../../shared/domain/search/find-words.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { IsFinding } from '../../../editor/find/is-finding.ts';
import { whenIdle } from '../../../session/when-idle.ts';
import { bindKeys } from '../../../ui/keyboard/bind-keys.ts';
import { KEYS, toBinding } from '../../../ui/keyboard/shortcuts.ts';
import { useOffered } from '../../../ui/keyboard/view-commands.tsx';
import { LazyView, lazyCode } from '../../../ui/lazy-view.tsx';
import { useRun } from '../run-context.tsx';

const BAR = lazyCode(async () => (await import('./run-find-bar.tsx')).RunFindBar);

/** In `scroller`, above the texts that it scrolls. */
export function FindInRun(props: {
  readonly scroller: RefObject<HTMLElement | null>;
  readonly item: ItemId;
  readonly children: ReactNode;
}) {
  const { scroller, item } = props;
  const { show, readOnly } = useRun();
  const [finding, setFinding] = useState<{ readonly asked: number; readonly replacing: boolean } | null>(
    null,
  );
  const [query, setQuery] = useState(EMPTY_QUERY);

  useEffect(() => whenIdle(BAR.preload), []);
  useEffect(() => {
    const open = (replacing: boolean) => (event: KeyboardEvent) => {
      const target = event.target instanceof Element ? event.target : null;
      const isInBar = target?.closest('search') != null;
      if (event.defaultPrevented || target?.closest('[role="dialog"]')) return;
      // Once more, and the browser looks through the whole page.
      if (isInBar && !replacing) return;
      event.preventDefault();
      const words = isInBar ? '' : (getSelection()?.toString() ?? '');
      if (words !== '' && !words.includes('\n')) setQuery((last) => ({ ...last, words }));
      setFinding((now) => ({ replacing, asked: (now?.asked ?? 0) + 1 }));
    };
    const keys = { [toBinding(KEYS.find)]: open(false), [toBinding(KEYS.replace)]: open(true) };
    return bindKeys(keys);
  }, []);

  const replace = (): void => setFinding((now) => ({ replacing: true, asked: (now?.asked ?? 0) + 1 }));
  const label = t('editor.find.replaceEverywhere');
  useOffered(readOnly ? [] : [{ id: 'run-replace', label, keys: KEYS.replace, isRare: true, run: replace }]);

  const bar = finding && {
    scroller,
    item,
    show: (found: string) => show(found as ItemId),
    ...finding,
    query,
    onQuery: setQuery,
    onReplacing: (replacing: boolean) => setFinding({ ...finding, replacing }),
    onEnd: () => setFinding(null),
  };
  return (
    <>
      {bar && <LazyView code={BAR} props={bar} waiting={null} expectsTyping onCancel={bar.onEnd} />}
      <IsFinding value={finding !== null}>{props.children}</IsFinding>
    </>
  );
}
