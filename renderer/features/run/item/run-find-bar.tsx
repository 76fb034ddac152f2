import type { ReactNode } from 'react';
import { FindBar, type FindBarProps } from '../../../editor/find/find-bar.tsx';
import { useCountWords } from './use-count-words.ts';
import { useReplaceEverywhere } from './use-replace-everywhere.ts';

/** Counting reads the series' review, so it is mounted only while the bar is open. */
export function RunFindBar(props: Omit<FindBarProps, 'count' | 'replaceEverywhere'>): ReactNode {
  return <FindBar {...props} count={useCountWords()} replaceEverywhere={useReplaceEverywhere()} />;
}
