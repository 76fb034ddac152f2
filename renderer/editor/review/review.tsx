// Conflicts and likely duplicates of one text. They stand below it, so nothing moves under the caret when one appears.

import type { Editor } from '@tiptap/core';
import type { ReactNode } from 'react';
import { ownClients } from '../../../shared/doc/own-clients.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf, layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { Button } from '../../ui/controls/button.tsx';
import { cx } from '../../ui/cx.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { toPosition } from '../binding/shown.ts';
import { syncKey } from '../binding/sync-state.ts';
import { asOneStep } from '../undo.ts';
import { type Choice, type Finding, findFindings } from './findings.ts';
import styles from './review.module.css';
import { useFindings } from './use-findings.ts';

export function Review({ editor, text }: { readonly editor: Editor; readonly text: SharedText }): ReactNode {
  const { open, cut, forgetCut } = useFindings(editor, text);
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
  const close = (): void => {
    forgetCut();
    editor.view.focus();
  };
  return [...open, ...cut].map((finding) => (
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
        {cut.includes(finding) ? (
          <Button size="sm" variant="quiet" onPress={close}>
            {t('common.close')}
          </Button>
        ) : (
          <Button size="sm" variant="quiet" onPress={() => showLine(current(finding))}>
            {t('editor.review.goToLine')}
          </Button>
        )}
      </div>
    </fieldset>
  ));
}
