// Finds words in the texts on screen, says how often they stand in the whole meeting, and replaces them. Esc goes back to
// where one was; Alt Enter goes on writing at what was found.

import { CaseSensitive, ChevronDown, ChevronRight, ChevronUp, WholeWord, X } from 'lucide-react';
import {
  type KeyboardEvent,
  type RefObject,
  useDeferredValue,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import { createFinder, type Finder, type FindQuery } from '../../../shared/domain/search/find-words.ts';
import { exactFinder } from '../../../shared/domain/search/replace-words.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button, IconButton } from '../../ui/controls/button.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { cx } from '../../ui/cx.ts';
import { KEYS } from '../../ui/keyboard/shortcuts.ts';
import { useMayTakeFocus } from '../../ui/late-focus.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { MenuButton } from '../../ui/overlays/menu.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import styles from './find-bar.module.css';
import { countReplaceable, replacedWords, replaceHit, replaceHits } from './replace-hits.ts';
import { useHits } from './use-hits.ts';
import { type FoundItem, useSteps } from './use-steps.ts';
import { useWayBack } from './use-way-back.ts';
import { goBack, selectHit, type Whereabouts } from './where-one-was.ts';

export interface FindBarProps {
  /** Holds the bar and, marked `data-findable`, the texts. */
  readonly scroller: RefObject<HTMLElement | null>;
  /** The selected agenda item. Others are on screen too. */
  readonly item: string;
  /** How often the words stand in each item of the agenda, in its order. */
  readonly count: (find: Finder) => readonly FoundItem[];
  readonly show: (item: string) => void;
  readonly query: FindQuery;
  readonly onQuery: (query: FindQuery) => void;
  /** Changes when the field is to take the focus. */
  readonly asked: number;
  readonly replacing: boolean;
  readonly onReplacing: (replacing: boolean) => void;
  /** `null` while the meeting cannot be edited. */
  readonly replaceEverywhere: ((find: Finder, words: string) => void) | null;
  readonly onEnd: () => void;
}

const OPTIONS = [
  { id: 'matchCase', label: 'editor.find.matchCase', sign: <CaseSensitive size={18} /> },
  { id: 'wholeWord', label: 'editor.find.wholeWords', sign: <WholeWord size={18} /> },
  { id: 'matchAccents', label: 'editor.find.matchAccents', sign: 'é' },
] as const;

const sum = (items: readonly FoundItem[]): number => items.reduce((all, { count }) => all + count, 0);

export function FindBar(props: FindBarProps) {
  const { scroller, item, count, show, query, asked, replacing, replaceEverywhere, onEnd } = props;
  const bar = useRef<HTMLDivElement>(null);
  const wayBack = useWayBack(scroller, bar, item);
  const setQuery = props.onQuery;
  const findAny = useMemo(() => createFinder(query), [query]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: chosen once, or replacing the last "Ann" would lead on to "announce"
  const find = useMemo(() => {
    const exact = findAny && replacing ? exactFinder(findAny) : null;
    return exact && sum(count(exact)) > 0 ? exact : findAny;
  }, [findAny, replacing]);
  const { hits, onScreen, lookNow } = useHits(scroller, find, item);
  const [replacements, setReplacements] = useState(0);
  // The whole meeting is counted once the field has shown what was typed, and again when the texts here have changed.
  const counted = useDeferredValue(find);
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above
  const known = useMemo(
    () => (counted ? count(counted) : []),
    [counted, count, onScreen.length, replacements],
  );
  const items = known.map((each) =>
    each.id === item && !each.isFolded ? { ...each, count: hits.length } : each,
  );
  const place = items.findIndex(({ id }) => id === item);
  const countNow = () => (find ? count(find) : []);
  const { at, step, goTo, goOn } = useSteps({
    scroller,
    bar,
    hits,
    onScreen,
    query,
    item,
    count: countNow,
    show,
  });
  const mayTakeFocus = useMayTakeFocus();
  const current = hits[at];
  const part = current ? sum(items.slice(0, place)) + at + 1 : 0;

  // biome-ignore lint/correctness/useExhaustiveDependencies: each time one asks for it
  useEffect(() => {
    if (!mayTakeFocus()) return;
    const field = bar.current?.querySelector('input');
    field?.focus({ preventScroll: true });
    field?.select();
  }, [asked]);

  const focusField = (at: 0 | 1): void => bar.current?.querySelectorAll('input')[at]?.focus();
  const toggleReplacing = (): void => {
    flushSync(() => props.onReplacing(!replacing));
    focusField(find && !replacing ? 1 : 0);
  };
  const leaveFor = (where: Whereabouts | null): void => {
    // Without the bar the texts stand where they stood.
    flushSync(onEnd);
    if (!where) return;
    if (where.item !== item) flushSync(() => show(where.item));
    if (scroller.current) goBack(where, scroller.current);
  };
  const close = (): void => leaveFor(wayBack());
  const writeAt = (hit: Range): void => leaveFor(scroller.current && selectHit(item, scroller.current, hit));
  /** The search whose first match is to be written at, once its item is on screen. */
  const awaited = useRef<Finder | null>(null);
  const onMatch = useEffectEvent((hit: Range): void => {
    // React cannot flush inside an effect.
    if (awaited.current === find) queueMicrotask(() => writeAt(hit));
    awaited.current = null;
  });
  useEffect(() => current && onMatch(current), [current]);
  const goToMatch = (): void => {
    if (current) writeAt(current);
    else if (countNow().some((found) => found.count > 0)) {
      awaited.current = find;
      step(1);
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape') close();
    else if (event.key === 'F3') step(event.shiftKey ? -1 : 1);
    else if (event.key === 'Enter' && event.altKey) goToMatch();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <search ref={bar} aria-label={t('editor.find.title')} className={styles.bar} onKeyDown={onKeyDown}>
      <div className={styles.row}>
        <IconButton
          size="sm"
          label={replacing ? t('editor.find.findOnly') : t('editor.find.replace')}
          shortcut={KEYS.replace}
          icon={replacing ? <ChevronDown size={16} /> : <ChevronRight size={16} />}
          aria-expanded={replacing}
          onPress={toggleReplacing}
        />
        <div className={styles.field}>
          <TextField
            label={t('editor.find.find')}
            hideLabel
            placeholder={t('editor.find.find')}
            value={query.words}
            onChange={(words) => setQuery({ ...query, words })}
            onKeyDown={(event) => {
              if (event.key !== 'Enter' || event.altKey) return;
              event.preventDefault();
              step(event.shiftKey ? -1 : 1);
            }}
          />
          <output className={styles.count}>{find && t('common.partOf', { part, total: sum(items) })}</output>
        </div>
        {replacing && (
          <ReplaceRow
            find={find}
            hits={hits}
            current={current}
            onNext={(after) => (after ? goOn(after, lookNow()) : step(1))}
            onEverywhere={
              replaceEverywhere &&
              ((words) => {
                // Similar words are counted as skipped while exact ones are left.
                const counted = sum(countNow()) > 0 ? findAny : find;
                if (counted) replaceEverywhere(counted, words);
                setReplacements(replacements + 1);
              })
            }
          />
        )}
        <IconButton
          size="sm"
          label={t('editor.find.previous')}
          shortcut="Shift ↵"
          icon={<ChevronUp size={16} />}
          onPress={() => step(-1)}
        />
        <IconButton
          size="sm"
          label={t('editor.find.next')}
          shortcut="↵"
          icon={<ChevronDown size={16} />}
          onPress={() => step(1)}
        />
        {OPTIONS.map(({ id, label, sign }) => (
          <button
            key={id}
            type="button"
            aria-label={t(label)}
            aria-pressed={query[id]}
            title={t(label)}
            className={styles.option}
            onClick={({ detail }) => {
              setQuery({ ...query, [id]: !query[id] });
              // Words that follow a click are for the search, and would otherwise go to the minutes.
              if (detail > 0) focusField(0);
            }}
          >
            {sign}
          </button>
        ))}
        {find && <Elsewhere found={items.filter((each) => each.count > 0)} goTo={goTo} />}
        <IconButton
          size="sm"
          className={styles.close}
          label={t('common.close')}
          shortcut="Esc"
          icon={<X size={16} />}
          onPress={close}
        />
      </div>
    </search>
  );
}

/** The items that have matches. */
function Elsewhere(props: { readonly found: readonly FoundItem[]; readonly goTo: (item: string) => void }) {
  const { found, goTo } = props;
  if (found.length === 0) return <span className={styles.none}>{t('editor.find.none')}</span>;
  return (
    <MenuButton
      size="sm"
      variant="quiet"
      label={t('editor.find.inItems', { items: found.length })}
      items={found.map(({ id, title, count }) => ({
        id,
        label: title,
        shortcut: String(count),
        onAction: () => goTo(id),
      }))}
    />
  );
}

function ReplaceRow(props: {
  readonly find: Finder | null;
  readonly hits: readonly Range[];
  readonly current: Range | undefined;
  /** `after` is the place behind the words that were put in, if any. */
  readonly onNext: (after: Range | null) => void;
  readonly onEverywhere: ((words: string) => void) | null;
}) {
  const { find, hits, current, onNext, onEverywhere } = props;
  const [words, setWords] = useState('');
  const toasts = useToasts();
  const one = (): void => {
    const after = find && current ? replaceHit(current, find, words) : null;
    announce(after ? t('editor.find.replaced', { count: 1 }) : t('editor.find.nothingToReplace'));
    onNext(after);
  };
  const all = (): void => {
    if (!find) return;
    const counts = replaceHits(hits, find, words);
    const { replaced, ...skipped } = counts;
    if (Object.values(skipped).some(Boolean)) toasts.show({ text: replacedWords(counts) });
    else if (replaced > 0) announce(replacedWords(counts));
    else {
      announce(t('editor.find.nothingToReplace'));
      onNext(null);
    }
  };
  const count = find ? countReplaceable(hits, find, words) : 0;
  return (
    <div className={cx(styles.row, styles.indent)}>
      <div className={styles.field}>
        <TextField
          label={t('editor.find.replaceWith')}
          hideLabel
          placeholder={t('editor.find.replaceWith')}
          value={words}
          onChange={setWords}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' || event.altKey) return;
            event.preventDefault();
            one();
          }}
        />
      </div>
      <Button size="sm" onPress={one}>
        {t('editor.find.replace')}
      </Button>
      <Button size="sm" onPress={all}>
        {count > 1 ? t('editor.find.replaceCount', { count }) : t('editor.find.replaceAll')}
      </Button>
      {onEverywhere && (
        <Button size="sm" onPress={() => onEverywhere(words)}>
          {t('editor.find.replaceEverywhere')}
        </Button>
      )}
    </div>
  );
}
