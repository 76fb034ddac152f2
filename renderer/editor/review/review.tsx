// Conflicts, likely duplicates and moved lines of one text. Each stands in the margin beside its line.

import type { Editor } from '@tiptap/core';
import { Selection } from '@tiptap/pm/state';
import { Copy, CornerDownRight, TriangleAlert } from 'lucide-react';
import { type ReactNode, use, useState } from 'react';
import { useLocation } from 'wouter';
import { ownClients } from '../../../shared/doc/own-clients.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf, layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { Button } from '../../ui/controls/button.tsx';
import { cx } from '../../ui/cx.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { findLine, type Shown, toPosition } from '../binding/shown.ts';
import { syncKey } from '../binding/sync-state.ts';
import { MarginNote } from '../margin/margin-note.tsx';
import { asOneStep } from '../undo.ts';
import { type Choice, type Finding, findFindings } from './findings.ts';
import { LineOriginsContext } from './line-origins.ts';
import styles from './review.module.css';
import { useFindings } from './use-findings.ts';

function iconOf({ isConflict, isOrigin }: Finding): ReactNode {
  if (isConflict) return <TriangleAlert size={14} className={styles.warning} />;
  return isOrigin ? <CornerDownRight size={14} /> : <Copy size={14} />;
}

export function Review(props: {
  readonly editor: Editor;
  readonly text: SharedText;
  readonly frame: HTMLElement;
}): ReactNode {
  const { editor, text, frame } = props;
  const origins = use(LineOriginsContext);
  const { open, cut, forgetCut } = useFindings(editor, text, origins);
  const [path] = useLocation();
  // Only once: a conflict that arrives later must not take the focus.
  const [asked] = useState(
    () => path.endsWith('/conflicts') && findFindings(text).find(({ isConflict }) => isConflict),
  );
  /** What is on screen may be a moment old. */
  const current = ({ key }: Finding): Finding | undefined =>
    findFindings(text, origins).find((found) => found.key === key);
  const choose = (finding: Finding, choice: Choice | undefined): void => {
    if (!choice) return;
    showLine(finding);
    if (choice.isCommand) choice.apply();
    else asOneStep(editor.state, () => text.doc?.transact(choice.apply, syncKey));
    if (!finding.isOrigin) announce(t('editor.review.resolved'));
  };
  const shown = (): Shown => ({ layout: layoutOf(text), doc: editor.state.doc });
  const showLine = (finding: Finding): void => {
    const { line } = current(finding) ?? finding;
    const pos = toPosition(shown(), { line, offset: 0 });
    if (pos !== null)
      editor.view.dispatch(editor.state.tr.setSelection(Selection.near(editor.state.doc.resolve(pos))));
    editor.view.focus();
  };
  /** Found once for each finding, whose line's number is soon out of date. */
  const wordsOf = (finding: Finding): (() => Range[]) => {
    const found = findLine(shown(), finding.line);
    const line = found && editor.view.nodeDOM(found.pos);
    return () => {
      if (!(line instanceof Element) || !line.isConnected) return [];
      const range = new Range();
      range.selectNode(line.querySelector('[data-disputed]') ?? line);
      return [range];
    };
  };
  const own = ownClients(indexOf(text).doc);
  const close = (): void => {
    forgetCut();
    editor.view.focus();
  };
  return [...open, ...cut].map((finding) => (
    <MarginNote
      key={finding.key}
      frame={frame}
      words={wordsOf(finding)}
      label={finding.title}
      startsOpen={asked ? asked.key === finding.key : false}
      icon={iconOf(finding)}
      onLeave={() => showLine(finding)}
    >
      <fieldset className={cx(styles.finding, finding.isConflict && styles.conflict)}>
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
                onPress={() => choose(finding, current(finding)?.versions[i]?.choice)}
              >
                {choice.label}
              </Button>
            )}
          </div>
        ))}
        <div className={styles.choices}>
          {finding.choices.map(({ label }, i) => (
            <Button key={label} size="sm" onPress={() => choose(finding, current(finding)?.choices[i])}>
              {label}
            </Button>
          ))}
          {cut.includes(finding) && (
            <Button size="sm" variant="quiet" onPress={close}>
              {t('common.close')}
            </Button>
          )}
        </div>
      </fieldset>
    </MarginNote>
  ));
}
