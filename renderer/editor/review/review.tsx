// Conflicts and likely duplicates of one text. They stand below it, so nothing moves under the caret when one appears.

import type { Editor } from '@tiptap/core';
import { type ReactNode, useEffect, useState } from 'react';
import { ownClients } from '../../../shared/doc/own-clients.ts';
import { writersOf } from '../../../shared/doc/schema.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf, layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { Button } from '../../ui/button.tsx';
import { cx } from '../../ui/cx.ts';
import { announce } from '../../ui/live-region.tsx';
import { toPosition } from '../binding/shown.ts';
import { syncKey } from '../binding/sync-state.ts';
import { asOneStep } from '../undo.ts';
import { type Choice, type Finding, findFindings } from './findings.ts';
import styles from './review.module.css';

/** Throttles the search while people type, in milliseconds. */
const THROTTLE = 400;

export function Review({ editor, text }: { readonly editor: Editor; readonly text: SharedText }): ReactNode {
  const findings = useFindings(editor, text);
  /** What is on screen may be a moment old. */
  const current = ({ key }: Finding): Finding | undefined =>
    findFindings(text).find((found) => found.key === key);
  const choose = (choice: Choice | undefined): void => {
    if (!choice) return;
    asOneStep(editor.state, () => text.doc?.transact(choice.apply, syncKey));
    editor.view.focus();
    announce(t('editor.review.resolved'));
  };
  const showLine = (finding: Finding | undefined): void => {
    const shown = { layout: layoutOf(text), doc: editor.state.doc };
    if (finding) editor.commands.focus(toPosition(shown, { line: finding.line, offset: 0 }));
  };
  const own = ownClients(indexOf(text).doc);
  return findings.map((finding) => (
    <fieldset key={finding.key} className={cx(styles.finding, finding.isConflict && styles.conflict)}>
      <legend>{finding.title}</legend>
      {finding.versions.map(({ name, client, parts, choice }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two versions can have the same name and text
        <div key={i} className={styles.version}>
          <b>{name === t('common.somebody') && own.includes(client) ? t('editor.review.you') : name}</b>
          <span dir="auto">
            {parts[0]}
            {parts[1] && <mark>{parts[1]}</mark>}
            {parts[2]}
            {parts.join('') === '' && <i>{t('editor.review.lineDeleted')}</i>}
          </span>
          {finding.isConflict && i === 0 && <i>{t('editor.review.shown')}</i>}
          {choice && (
            <Button
              size="sm"
              aria-label={`${choice.label}: ${name}`}
              onPress={() => choose(current(finding)?.versions[i]?.choice)}
            >
              {choice.label}
            </Button>
          )}
        </div>
      ))}
      <div className={styles.choices}>
        {finding.choices.map(({ label }, i) => (
          <Button key={label} size="sm" onPress={() => choose(current(finding)?.choices[i])}>
            {label}
          </Button>
        ))}
        <Button size="sm" variant="quiet" onPress={() => showLine(current(finding))}>
          {t('editor.review.goToLine')}
        </Button>
      </div>
    </fieldset>
  ));
}

function useFindings(editor: Editor, text: SharedText): readonly Finding[] {
  const [findings, setFindings] = useState<readonly Finding[]>([]);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let known = 0;
    const look = (): void => {
      timer = undefined;
      if (editor.isDestroyed) return;
      const found = findFindings(text);
      const conflicts = found.filter(({ isConflict }) => isConflict).length;
      if (conflicts > known) announce(t('editor.review.hint'));
      else if (conflicts < known) announce(t('editor.review.resolved'));
      known = conflicts;
      setFindings((old) => (old.length + found.length === 0 ? old : found));
    };
    const soon = (): void => {
      timer ??= setTimeout(look, THROTTLE);
    };
    const watched = [text, writersOf(indexOf(text).doc)];
    for (const type of watched) type.observeDeep(soon);
    look();
    return () => {
      for (const type of watched) type.unobserveDeep(soon);
      clearTimeout(timer);
    };
  }, [editor, text]);
  return findings;
}
