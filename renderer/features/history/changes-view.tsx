// What changed between two states, readable as text: by shape as well as by colour, with who wrote it in the margin. Steps
// with [ and ].

import { ChevronLeft, ChevronRight, Copy } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import type { AuthoredChanges } from '../../../shared/doc/changes-between.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { shownName } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { copyRichText, copyText } from '../../platform/copy-text.ts';
import { nameList } from '../../session/meeting/people/people-words.ts';
import { Button, IconButton } from '../../ui/controls/button.tsx';
import { cx } from '../../ui/cx.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { useSteps } from '../../ui/keyboard/use-steps.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { rich } from '../../ui/rich-message.ts';
import { ChangedWords } from '../../ui/text/changed-words.tsx';
import { type ChangeEntry, changeGroups, type Entry } from './change-entries.ts';
import styles from './changes-view.module.css';

export interface ChangesViewProps {
  readonly changes: readonly AuthoredChanges[];
  /** `null` for an item that is not on the agenda now. */
  readonly itemHref: (item: ItemId) => string | null;
  /** `label` says which version an item goes back to, `from` which of the two it is; `null` where nothing can be. */
  readonly restoreItem: {
    readonly label: string;
    readonly from: 'before' | 'after';
    readonly run: (item: ItemId, name: string) => void;
  } | null;
}

export function ChangesView({ changes, itemHref, restoreItem }: ChangesViewProps) {
  const { groups, count } = useMemo(() => changeGroups(changes), [changes]);
  const { at, step } = useSteps(count);
  const page = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (at >= 0) page.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'center' });
  }, [at]);
  if (count === 0) return <Empty title={t('history.noChanges')} text={t('history.noChangesHint')} />;
  const hasRemoved = groups.some(({ entries }) => entries.some(({ kind }) => kind === 'removed'));
  return (
    <div ref={page} className={styles.page}>
      <div className={styles.bar}>
        <span role="status">
          {at >= 0 ? t('common.partOf', { part: at + 1, total: count }) : t('history.changeCount', { count })}
        </span>
        <IconButton
          label={t('history.previousChange')}
          shortcut="["
          size="sm"
          icon={<ChevronLeft />}
          onPress={() => step(-1)}
        />
        <IconButton
          label={t('history.nextChange')}
          shortcut="]"
          size="sm"
          icon={<ChevronRight />}
          onPress={() => step(1)}
        />
      </div>
      {groups.map(({ key, place, item, isIn, entries }) => {
        const href = item && itemHref(item);
        return (
          <section key={key} aria-label={place} className={styles.group}>
            <div className={styles.head}>
              <h2>{place}</h2>
              {href && <a href={href}>{t('history.openItem')}</a>}
              {item && restoreItem && (isIn === 'both' || isIn === restoreItem.from) && (
                <Button
                  size="sm"
                  variant="quiet"
                  aria-label={t('history.restore.itemFrom', { title: place, version: restoreItem.label })}
                  onPress={() => restoreItem.run(item, place)}
                >
                  {t('history.restore.item')}
                </Button>
              )}
            </div>
            <ul>
              {entries.map((entry, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: made anew as a whole, nothing in it moves
                <EntryLine key={index} entry={entry} isCurrent={'step' in entry && entry.step === at} />
              ))}
            </ul>
          </section>
        );
      })}
      {hasRemoved && <p className={styles.note}>{t('history.deletionsNote')}</p>}
    </div>
  );
}

function EntryLine({ entry, isCurrent }: { readonly entry: Entry; readonly isCurrent: boolean }) {
  switch (entry.kind) {
    case 'heading':
      return <li className={styles.heading}>{entry.text}</li>;
    case 'same':
      return <li className={styles.same}>{entry.text}</li>;
    case 'folded':
      return <Folded lines={entry.lines} />;
    default:
      return <ChangeLine change={entry} isCurrent={isCurrent} />;
  }
}

/** The button stays above what it shows: who pressed it by key goes on from there. */
function Folded({ lines }: { readonly lines: readonly string[] }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <li>
        <Button
          size="sm"
          variant="quiet"
          className={styles.fold}
          aria-expanded={isOpen}
          onPress={() => setOpen(!isOpen)}
        >
          {t('history.unchangedLines', { count: lines.length })}
        </Button>
      </li>
      {isOpen &&
        lines.map((text, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: as above
          <li key={index} className={styles.same}>
            {text}
          </li>
        ))}
    </>
  );
}

const SIGNS = { added: '+', removed: '−', changed: '~', moved: '↕' } as const;

function ChangeLine({ change, isCurrent }: { readonly change: ChangeEntry; readonly isCurrent: boolean }) {
  const { kind, before, after, by, state } = change;
  return (
    <li aria-current={isCurrent || undefined} className={cx(styles.change, styles[kind])}>
      <span className={styles.sign} title={t(`history.change.${kind}`)} aria-hidden>
        {SIGNS[kind]}
      </span>
      <span>
        <span className="visually-hidden">{t(`history.change.${kind}`)}: </span>
        {state && (
          <Chip tone="accent" className={styles.state}>
            {t(`common.status.${state[0]}`)} → {t(`common.status.${state[1]}`)}
          </Chip>
        )}
        <ChangedWords before={before} after={after} />
      </span>
      {kind === 'removed' && <CopyLine change={change} />}
      {by.length > 0 && (
        <span className={styles.by}>
          {rich('history.changedBy', {
            names: nameList(by.map(shownName)),
            hidden: (text) => <span className="visually-hidden">{text}</span>,
          })}
        </span>
      )}
    </li>
  );
}

/** Marks a picture as the editor's own copy does. The slice is open at its end, where the caret goes. */
const OWN_PICTURE = { image: '', quorumCopy: '', pmSlice: '0 1 []' };

/** Brings one line back by way of the clipboard. */
function CopyLine({ change: { before, picture } }: { readonly change: ChangeEntry }) {
  const { show } = useToasts();
  const copy = async () => {
    const figure = Object.assign(document.createElement('figure'), { textContent: before });
    for (const [name, value] of Object.entries({ ...OWN_PICTURE, ...picture }))
      figure.dataset[name] = `${value ?? ''}`;
    if (await (picture ? copyRichText(`${figure.outerHTML}<p></p>`, before) : copyText(before)))
      show({ text: t('history.lineCopied') });
    else show({ text: t('history.copyBlocked'), tone: 'warn' });
  };
  return (
    <IconButton
      label={t('history.copyLine')}
      size="sm"
      icon={<Copy size={14} />}
      onPress={() => void copy()}
    />
  );
}
