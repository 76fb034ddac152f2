// The text under the meeting's title. It is no item's minutes, so it never takes blind typing.

import { type ReactNode, useState } from 'react';
import { overviewOf } from '../../../shared/doc/schema.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { TextEditor } from '../../editor/text-editor.tsx';
import type { TextEditorProps } from '../../editor/text-editor-props.ts';
import { useIsEmpty } from '../../editor/use-is-empty.ts';
import { useLocked, useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useTextServices } from '../../session/meeting/text/use-text-services.ts';
import styles from './overview.module.css';

export function OverviewText(): ReactNode {
  const text = overviewOf(useOpenMeeting().doc);
  const [isEmpty, isLocked] = [useIsEmpty(text), useLocked()];
  const isTemplate = useMeeting(({ meta }) => meta.template);
  const [isAdded, setAdded] = useState(false);
  // The editor stays for whoever has been in it, also when its last word is deleted.
  const [wasEntered, setEntered] = useState(false);
  // A template or a standing agenda passes no overview on, so it offers none.
  if (isEmpty && (isLocked || isTemplate)) return null;
  return (
    <div data-overview className={styles.overview}>
      {isEmpty && !isAdded && !wasEntered ? (
        <button type="button" className={styles.add} onClick={() => setAdded(true)}>
          {t('plan.overview.add')}
        </button>
      ) : (
        <div onFocusCapture={() => setEntered(true)}>
          <Text text={text} readOnly={isLocked} autoFocus={isAdded} />
        </div>
      )}
    </div>
  );
}

function Text(props: Pick<TextEditorProps, 'text' | 'readOnly' | 'autoFocus'>): ReactNode {
  return (
    <TextEditor
      {...props}
      {...useTextServices()}
      people={useMeeting(({ people }) => people)}
      label={t('common.overview')}
      placeholder={t('plan.overview.hint')}
      isPlain
    />
  );
}
