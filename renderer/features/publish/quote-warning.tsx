import { type ReactNode, use, useMemo } from 'react';
import { confidentialQuotes } from '../../../shared/domain/files/confidential-quotes.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Checkbox } from '../../ui/controls/checkbox.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import styles from './old-lines.module.css';
import type { Outgoing } from './outgoing.ts';
import { QuotesContext } from './use-quotes.ts';

/** Lists the public lines that are left out because they may repeat confidential talk, and lets the user release each. */
export function QuoteWarning(props: {
  readonly outgoing: Outgoing;
  readonly itemPath: ((item: ItemId) => string) | undefined;
}): ReactNode {
  const { record, today = record } = props.outgoing;
  const choice = use(QuotesContext);
  const cues = choice?.cues;
  const quotes = useMemo(
    () => (cues ? confidentialQuotes(today, record.days, cues) : []),
    [today, record, cues],
  );
  if (!choice || quotes.length === 0) return null;
  return (
    <Strip tone="warn" boxed role="status" className={styles.lines}>
      {t('attachments.transcript.printed')}
      <ul translate="no">
        {quotes.map(({ item, title, text }) => (
          <li key={item + text} dir="auto">
            {props.itemPath && title ? <a href={props.itemPath(item)}>{title}</a> : title} ·{' '}
            {text.replace(/(?<=^.{120}).+/su, '…')}
            <fieldset aria-label={text} className={styles.release}>
              <Checkbox
                label={t('attachments.transcript.release')}
                checked={choice.released.includes(text)}
                onChange={(isOn) => choice.release(text, isOn)}
              />
            </fieldset>
          </li>
        ))}
      </ul>
    </Strip>
  );
}
