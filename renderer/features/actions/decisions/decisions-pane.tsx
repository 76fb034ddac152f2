// The decisions of one meeting or of all: what was decided, when, who was in the room, what it replaced.

import { Diamond } from 'lucide-react';
import { useMemo } from 'react';
import { replaceDecision } from '../../../../shared/doc/commands/actions.ts';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import type { DecisionId, MeetingId } from '../../../../shared/domain/ids.ts';
import { decisionLabel } from '../../../../shared/domain/registers/register-lines.ts';
import { statedIn } from '../../../../shared/domain/run/held-dates.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type Choice, Select } from '../../../ui/controls/select.tsx';
import { Empty } from '../../../ui/display/empty.tsx';
import { isTouchScreen, keyNames } from '../../../ui/keyboard/kbd.tsx';
import { itemWords, meetingTitle } from '../model/action-entry.ts';
import {
  type DecisionEntry,
  type Decisions,
  decisionAttendance,
  decisionVote,
  findDecisions,
} from '../model/decision-entry.ts';
import { useRegister } from '../register-context.ts';
import { ExportMenu } from '../table/export-menu.tsx';
import bar from '../table/filter-bar.module.css';
import { FindField } from '../table/filter-bar.tsx';
import table from '../table/register-table.module.css';
import { RegisterTable } from '../table/register-table.tsx';
import type { Look } from '../table/use-filters.ts';
import { DecisionRow } from './decision-row.tsx';
import { useLineEdit } from './use-line-edit.ts';

export function DecisionsPane(props: {
  readonly decisions: Decisions;
  /** Only those of this meeting are listed; `null` for all. */
  readonly only: MeetingId | null;
  readonly look: Pick<Look, 'text' | 'place'>;
  readonly onLook: (change: Partial<Pick<Look, 'text' | 'place'>>) => void;
  readonly places: readonly Choice[];
  readonly name: string;
}) {
  const { decisions, only, look, onLook } = props;
  const { isReport } = useRegister();
  const edit = useLineEdit();
  const own = useMemo(
    () => decisions.entries.filter(({ of }) => only === null || of.meeting === only),
    [decisions, only],
  );
  const { text, place } = look;
  const shown = useMemo(() => findDecisions(own, { text, place }), [own, text, place]);
  const replace = (entry: DecisionEntry, replaces: DecisionId | null): void => {
    if (replaces === entry.replaces) return;
    const name = decisionLabel(entry);
    const words =
      replaces === null ? t('actions.decision.unlinked', { name }) : t('actions.decision.linked', { name });
    void edit(
      entry,
      words,
      (doc) => replaceDecision(doc, entry.item, entry.id, replaces),
      (doc) => replaceDecision(doc, entry.item, entry.id, entry.replaces),
    );
  };
  return (
    <>
      <div className={bar.bar} role="toolbar" aria-label={t('actions.filters')}>
        <FindField
          label={t('actions.decision.find')}
          value={text}
          onChange={(next) => onLook({ text: next })}
        />
        <Select
          label={t('actions.from')}
          hideLabel
          items={props.places}
          value={place}
          onChange={(next) => onLook({ place: next })}
          className={bar.choice}
        />
        <span className={bar.ways}>
          <ExportMenu
            table="decisions"
            name={props.name}
            rows={() => shown}
            cells={(rows) => decisionCells(rows, decisions)}
          />
        </span>
      </div>
      <RegisterTable
        rows={shown}
        heads={[
          { name: t('actions.number'), width: table.short },
          { name: t('common.decision') },
          { name: t('actions.decision.replaces'), width: table.when },
          { name: t('common.date'), width: table.when },
          { name: isReport ? t('common.meeting') : t('actions.from'), width: table.place },
        ]}
        empty={<NoDecisions isFiltered={own.length > 0} />}
        isOver={({ id }) => decisions.replacedBy.has(id)}
      >
        {(entry) => (
          <DecisionRow
            entry={entry}
            decisions={decisions}
            onReplace={(replaces) => replace(entry, replaces)}
          />
        )}
      </RegisterTable>
    </>
  );
}

function NoDecisions({ isFiltered }: { readonly isFiltered: boolean }) {
  return isFiltered ? (
    <Empty
      icon={<Diamond size={20} />}
      title={t('common.nothingFound')}
      text={t('actions.decision.noMatch')}
    />
  ) : (
    <Empty
      icon={<Diamond size={20} />}
      title={t('actions.decision.empty')}
      text={
        isTouchScreen()
          ? t('actions.decision.emptyHintTouch')
          : t('actions.decision.emptyHint', { keys: keyNames('Ctrl Shift D') })
      }
    />
  );
}

function decisionCells(shown: readonly DecisionEntry[], { byId, replacedBy }: Decisions) {
  const nameOf = (entry: DecisionEntry | undefined) =>
    entry
      ? `${decisionLabel(entry)}, ${statedIn(entry.of, entry.day) ? formatDate(entry.day, 'long') : t('actions.noDate')}`
      : '';
  return [
    [
      t('actions.number'),
      t('common.decision'),
      t('common.date'),
      t('run.item'),
      t('common.meeting'),
      t('people.inRoom'),
      t('actions.decision.replaces'),
      t('actions.decision.replacedBy'),
    ],
    ...shown.map((entry) => [
      ...[
        decisionLabel(entry),
        [entry.text, decisionVote(entry, true)].filter(Boolean).join(' · '),
        entry.of.firstDay && statedIn(entry.of, entry.day),
        itemWords(entry),
        meetingTitle(entry.of),
        decisionAttendance(entry, null),
      ],
      nameOf(entry.replaces === null ? undefined : byId.get(entry.replaces)),
      nameOf(replacedBy.get(entry.id)),
    ]),
  ];
}
