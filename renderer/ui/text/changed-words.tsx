import { useMemo } from 'react';
import { changedParts } from '../../../shared/domain/compare/compare-words.ts';
import styles from './changed-words.module.css';

const TAGS = { same: 'span', removed: 'del', added: 'ins' } as const;

/** A line before and after, as one: what went is struck, what came is underlined. '' is no such line. */
export function ChangedWords({ before, after }: { readonly before: string; readonly after: string }) {
  const parts = useMemo(() => changedParts(before, after), [before, after]);
  return (
    <span className={styles.words} data-prose>
      {parts.map(({ kind, text }, index) => {
        const Tag = TAGS[kind];
        // biome-ignore lint/suspicious/noArrayIndexKey: a line's parts have no other name, and never move
        return <Tag key={index}>{text}</Tag>;
      })}
    </span>
  );
}
