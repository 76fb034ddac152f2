// The decisions of one meeting or of all: what was decided, when, who was in the room, what it replaced.

import { Diamond } from 'lucide-react';
import { useMemo } from 'react';
import { replaceDecision } from '../../../shared/doc/commands/actions.ts';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import type { DecisionId, MeetingId } from '../../../shared/domain/ids.ts';
import type { EditMeeting } from '../../session/edit-stored.ts';
import { Empty } from '../../ui/empty.tsx';
import { type Choice, Select } from '../../ui/select.tsx';
import { itemWords, meetingTitle } from './action-entry.ts';
import { type DecisionEntry, type Decisions, findDecisions } from './decision-entry.ts';
import { DecisionRow } from './decision-row.tsx';
import { ExportMenu } from './export-menu.tsx';
import bar from './filter-bar.module.css';
import { FindField } from './filter-bar.tsx';
import type { Look } from './look.ts';
import { useRegister } from './register-context.ts';
import table from './register-table.module.css';
import { RegisterTable } from './register-table.tsx';
import { useLineEdit } from './use-line-edit.ts';

export function DecisionsPane(props: {
  readonly decisions: Decisions;
  /** Only those of this meeting are listed; `null` for all. */
  readonly only: MeetingId | null;
  readonly write: EditMeeting;
  readonly look: Pick<Look, 'text' | 'place'>;
  readonly onLook: (change: Partial<Pick<Look, 'text' | 'place'>>) => void;
  readonly places: readonly Choice[];
  readonly name: string;
}) {
  const { decisions, only, look, onLook } = props;
  const { isReport } = useRegister();
  const edit = useLineEdit(props.write);
  const own = useMemo(
    () => decisions.entries.filter(({ of }) => only === null || of.meeting === only),
    [decisions, only],
  );
  const { text, place } = look;
  const shown = useMemo(() => findDecisions(own, { text, place }), [own, text, place]);
  const replace = (entry: DecisionEntry, replaces: DecisionId | null): void => {
    if (replaces === entry.replaces) return;
    const words = replaces === null ? 'replaces nothing now' : 'replaces an earlier decision';
    void edit(
      entry,
      `D${entry.number} ${words}`,
      (doc) => replaceDecision(doc, entry.item, entry.id, replaces),
      (doc) => replaceDecision(doc, entry.item, entry.id, entry.replaces),
    );
  };
  return (
    <>
      <div className={bar.bar} role="toolbar" aria-label="Filters">
        <FindField label="Find a decision" value={text} onChange={(next) => onLook({ text: next })} />
        <Select
          label="From"
          hideLabel
          items={props.places}
          value={place}
          onChange={(next) => onLook({ place: next })}
          className={bar.choice}
        />
        <span className={bar.ways}>
          <ExportMenu name={props.name} rows={() => shown} cells={(rows) => decisionCells(rows, decisions)} />
        </span>
      </div>
      <RegisterTable
        rows={shown}
        heads={[
          { name: 'No.', width: table.short },
          { name: 'Decision' },
          { name: 'Replaces', width: table.when },
          { name: 'Date', width: table.when },
          { name: isReport ? 'Meeting' : 'From', width: table.place },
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
    <Empty icon={<Diamond size={20} />} title="Nothing found" text="No decision says that." />
  ) : (
    <Empty
      icon={<Diamond size={20} />}
      title="No decisions yet"
      text="Write one in the minutes of an item: Ctrl Shift D, or type d: at the start of a line. It is listed here."
    />
  );
}

function decisionCells(shown: readonly DecisionEntry[], { byId, replacedBy }: Decisions) {
  const nameOf = (entry: DecisionEntry | undefined) =>
    entry ? `D${entry.number}, ${formatDate(entry.day, 'long')}` : '';
  return [
    ['No.', 'Decision', 'Date', 'Item', 'Meeting', 'In the room', 'Replaces', 'Replaced by'],
    ...shown.map((entry) => [
      ...[`D${entry.number}`, entry.text, entry.day, itemWords(entry), meetingTitle(entry.of), entry.room],
      nameOf(entry.replaces === null ? undefined : byId.get(entry.replaces)),
      nameOf(replacedBy.get(entry.id)),
    ]),
  ];
}
