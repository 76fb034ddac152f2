// Questions that wait for an answer and topics that were parked, of one meeting or of all.

import { MessageCircleQuestionMark } from 'lucide-react';
import { useMemo, useState } from 'react';
import { settleRemark } from '../../../../shared/doc/commands/actions.ts';
import { numberText } from '../../../../shared/domain/registers/line-numbers.ts';
import type { MeetingRegister, RemarkLine } from '../../../../shared/domain/registers/register-lines.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { LINE_KINDS, needsFollowUp } from '../../../../shared/text/line-kinds.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { Tick } from '../../../ui/controls/tick.tsx';
import { Empty } from '../../../ui/display/empty.tsx';
import { settledLabel } from '../../../ui/text/line-looks.ts';
import { ConfidentialMark } from '../details/confidential-mark.tsx';
import { FromLink } from '../details/from-link.tsx';
import { LineText } from '../details/task-tickets.tsx';
import { itemWords } from '../model/action-entry.ts';
import { holdsAll, wordsOf } from '../model/find-actions.ts';
import { useRegister } from '../register-context.ts';
import bar from '../table/filter-bar.module.css';
import { FindField } from '../table/filter-bar.tsx';
import table from '../table/register-table.module.css';
import { RegisterTable } from '../table/register-table.tsx';
import { useSentRows } from '../table/use-sent-rows.ts';
import { useLineEdit } from './use-line-edit.ts';

interface RemarkEntry extends RemarkLine {
  readonly key: string;
  readonly of: MeetingRegister;
}

/** Open ones first. Information waits for nothing. */
export function remarkEntries(registers: readonly MeetingRegister[]): readonly RemarkEntry[] {
  return registers
    .flatMap((of) => of.remarks.map((line) => ({ ...line, key: `${of.meeting}/${line.id}`, of })))
    .filter(({ kind }) => needsFollowUp(kind))
    .sort((a, b) => Number(a.settled) - Number(b.settled));
}

function saidOf(entry: RemarkEntry): string {
  return `${entry.text} ${itemWords(entry)} ${entry.of.title}`;
}

export function RemarksPane(props: { readonly entries: readonly RemarkEntry[] }) {
  const { entries } = props;
  const { isReport } = useRegister();
  const edit = useLineEdit();
  const [text, setText] = useState('');
  const shown = useMemo(() => {
    const words = wordsOf(text);
    return entries.filter((entry) => holdsAll(entry, words, saidOf));
  }, [entries, text]);
  useSentRows(() => shown);
  const settle = (entry: RemarkEntry, settled: boolean): void => {
    const { item, id, kind } = entry;
    const state = settled ? settledLabel(kind) : t('actions.remarks.reopened');
    void edit(
      entry,
      t('actions.labelled', { label: state, text: entry.text }),
      (doc) => settleRemark(doc, item, id, settled),
      (doc) => settleRemark(doc, item, id, !settled),
    );
  };
  return (
    <>
      <div className={bar.bar}>
        <FindField label={t('actions.remarks.find')} value={text} onChange={setText} />
      </div>
      <RegisterTable
        rows={shown}
        heads={[
          { name: t('actions.remarks.resolved'), width: table.box, isHidden: true },
          { name: t('actions.remarks.column') },
          { name: t('actions.remarks.type'), width: table.state },
          { name: t('common.date'), width: table.when },
          { name: isReport ? t('common.meeting') : t('actions.from'), width: table.place },
        ]}
        empty={
          <Empty
            icon={<MessageCircleQuestionMark size={20} />}
            title={entries.length > 0 ? t('common.nothingFound') : t('actions.remarks.empty')}
            text={t('actions.remarks.emptyHint')}
          />
        }
        isOver={({ settled }) => settled}
      >
        {(entry) => <RemarkRow entry={entry} onSettle={(settled) => settle(entry, settled)} />}
      </RegisterTable>
    </>
  );
}

function RemarkRow(props: { readonly entry: RemarkEntry; readonly onSettle: (settled: boolean) => void }) {
  const listed = useListedDays();
  const { entry } = props;
  const { readOnly } = useRegister();
  const { kind, settled, text } = entry;
  const { letter } = LINE_KINDS[kind];
  const done = settledLabel(kind);
  return (
    <>
      <td>
        <Tick
          label={t('actions.labelled', { label: done, text })}
          checked={settled}
          isDisabled={readOnly}
          onChange={props.onSettle}
        />
      </td>
      <td>
        <div className={table.text}>
          <span className={table.number}>
            {letter}
            {numberText(entry)}
          </span>
          <span className={table.words}>
            <LineText of={entry.of} text={text || t('actions.untitled')} />
          </span>
          <ConfidentialMark of={entry} />
        </div>
      </td>
      <td>
        <div className={table.text}>{t(`editor.kind.${kind}`)}</div>
        {settled && <span className={table.aside}>{done}</span>}
      </td>
      <td>
        <div className={table.text}>
          {entry.of.firstDay && listed(entry.of.meeting, entry.day).date('medium')}
        </div>
      </td>
      <td>
        <FromLink entry={entry} />
      </td>
    </>
  );
}
