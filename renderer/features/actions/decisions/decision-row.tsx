import type { DecisionId } from '../../../../shared/domain/ids.ts';
import { decisionLabel } from '../../../../shared/domain/registers/register-lines.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { ComboBox } from '../../../ui/controls/combo-box.tsx';
import { cx } from '../../../ui/cx.ts';
import { InPlace } from '../../../ui/editing/in-place.tsx';
import { rich } from '../../../ui/rich-message.ts';
import { ConfidentialMark } from '../details/confidential-mark.tsx';
import { FromLink } from '../details/from-link.tsx';
import { LineText } from '../details/task-tickets.tsx';
import { meetingTitle } from '../model/action-entry.ts';
import {
  type DecisionEntry,
  type Decisions,
  decisionAttendance,
  decisionName,
  decisionVote,
  earlierThan,
} from '../model/decision-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from '../table/register-table.module.css';

interface Props {
  readonly entry: DecisionEntry;
  readonly decisions: Decisions;
  readonly onReplace: (replaces: DecisionId | null) => void;
}

export function DecisionRow(props: Props) {
  const { entry, decisions } = props;
  const { readOnly } = useRegister();
  const reader = useServices();
  const listed = useListedDays();
  const { replaces } = entry;
  const by = decisions.replacedBy.get(entry.id);
  const old = replaces === null ? null : decisions.byId.get(replaces);
  return (
    <>
      <td>
        <div className={cx(styles.text, styles.decision)}>{decisionLabel(entry)}</div>
      </td>
      <td>
        <div className={styles.text}>
          <span className={styles.words}>
            <LineText of={entry.of} text={entry.text || t('actions.untitled')} />
          </span>
          <ConfidentialMark of={entry} />
        </div>
        {by && (
          <span className={styles.aside}>
            {rich('actions.decision.replacedByNamed', { decision: <DecisionLink entry={by} from={entry} /> })}
          </span>
        )}
        {replaces !== null && (
          <span className={styles.aside}>
            {old
              ? rich('actions.decision.replacesNamed', {
                  decision: <DecisionLink entry={old} from={entry} />,
                })
              : t('actions.decision.replacesUnknown')}
          </span>
        )}
        {entry.motion && <span className={styles.aside}>{decisionVote(entry)}</span>}
        {entry.room && <span className={styles.aside}>{decisionAttendance(entry, reader)}</span>}
      </td>
      <td>
        {readOnly || entry.motion ? old && decisionLabel(old) : <ReplacesCell {...props} old={old ?? null} />}
      </td>
      <td>
        <div className={styles.text}>
          {entry.of.firstDay && listed(entry.of.meeting, entry.day).date('medium')}
        </div>
      </td>
      <td>
        <FromLink entry={entry} />
      </td>
    </>
  );
}

function DecisionLink(props: { readonly entry: DecisionEntry; readonly from: DecisionEntry }) {
  const { lineHref } = useRegister();
  const { id, of, item, text } = props.entry;
  return (
    <a href={lineHref(of.meeting, item, id)} title={text} className={styles.link}>
      {decisionName(props.entry, props.from.of)}
    </a>
  );
}

/** Lets one choose the earlier decision that no longer holds. */
function ReplacesCell(props: Props & { readonly old: DecisionEntry | null }) {
  const { entry, old, decisions, onReplace } = props;
  const words =
    entry.replaces === null
      ? t('actions.decision.none')
      : old
        ? decisionLabel(old)
        : t('actions.decision.unknown');
  return (
    <InPlace
      label={t('actions.decision.choose', { name: decisionLabel(entry) })}
      name={t('actions.decision.replacesValue', { name: decisionLabel(entry), value: words })}
      value={<span className={cx(entry.replaces === null && styles.nobody)}>{words}</span>}
    >
      {(close) => <EarlierChoice entry={entry} decisions={decisions} onReplace={onReplace} onClose={close} />}
    </InPlace>
  );
}

function EarlierChoice(props: Props & { readonly onClose: () => void }) {
  const { entry, decisions, onClose } = props;
  const listed = useListedDays();
  const earlier = earlierThan(entry, decisions);
  const choose = (replaces: DecisionId | null) => {
    props.onReplace(replaces);
    onClose();
  };
  if (earlier.length === 0 && entry.replaces === null) {
    return t('actions.decision.noEarlier');
  }
  return (
    <div className={styles.earlier}>
      <ComboBox
        label={t('actions.decision.replaces')}
        autoFocus
        placeholder={t('actions.decision.findEarlier')}
        items={earlier.map((old) => ({
          id: old.id,
          label: `${decisionLabel(old)} ${old.text}`,
          description: `${meetingTitle(old.of)}, ${listed(old.of.meeting, old.day).date('long')}`,
        }))}
        value={null}
        onChange={(id) => id !== null && choose(id)}
      />
      {entry.replaces !== null && (
        <Button size="sm" onPress={() => choose(null)}>
          {t('actions.decision.unlink')}
        </Button>
      )}
    </div>
  );
}
