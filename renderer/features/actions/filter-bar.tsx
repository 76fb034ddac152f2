// Filters that combine, groups, and the ways out of the table, in a line above it.

import { Search } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { Button } from '../../ui/button.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { type Choice, Select } from '../../ui/select.tsx';
import { TextField, type TextFieldProps } from '../../ui/text-field.tsx';
import { itemWords, meetingTitle, NO_DATE } from './action-entry.ts';
import type { GroupBy } from './arrange-actions.ts';
import styles from './filter-bar.module.css';
import { type Due, ME, NOBODY, placeOf } from './find-actions.ts';
import { type Look, NO_FILTER } from './look.ts';
import { useRegister } from './register-context.ts';

const DUES: readonly Choice<Due>[] = [
  { id: 'any', label: 'Any due date' },
  { id: 'week', label: 'Due within a week' },
  { id: 'month', label: 'Due within a month' },
  { id: 'none', label: NO_DATE },
];

/** Of all meetings: whose action items most people want to see. Those of `one` are chosen by name. */
type Whose = 'mine' | 'everyone' | 'one';
const WHOSE = [
  { id: 'mine', label: 'Mine' },
  { id: 'everyone', label: 'Everyone' },
] as const;

export function FilterBar(props: {
  readonly look: Look;
  readonly onChange: (change: Partial<Look>) => void;
  readonly places: readonly Choice[];
  readonly groups: readonly Choice<GroupBy>[];
  /** Further ways, at the end. */
  readonly children: ReactNode;
}) {
  const { look, onChange } = props;
  const { people, me, isReport } = useRegister();
  const persons = useMemo(() => {
    const mine = me === null ? 'Me' : `Me, ${people.names.get(me) ?? ''}`;
    const start = isReport
      ? [{ id: '', label: 'By name' }]
      : [
          { id: '', label: 'Anyone' },
          { id: ME, label: mine },
        ];
    return [
      ...start,
      { id: NOBODY, label: 'Assigned to nobody' },
      ...[...people.names].map(([id, label]) => ({ id, label })),
    ];
  }, [people, me, isReport]);
  const isFiltered = look.text !== '' || look.who !== '' || look.place !== '' || look.due !== 'any';
  return (
    <div className={styles.bar} role="toolbar" aria-label="Filters and groups">
      <FindField label="Find an action item" value={look.text} onChange={(text) => onChange({ text })} />
      {isReport && (
        <Segmented<Whose>
          label="Whose"
          options={WHOSE}
          value={look.who === ME ? 'mine' : look.who === '' ? 'everyone' : 'one'}
          onChange={(whose) => onChange({ who: whose === 'mine' ? ME : '' })}
        />
      )}
      <Select
        label="Assigned to"
        hideLabel
        items={persons}
        value={isReport && look.who === ME ? '' : look.who}
        onChange={(who) => onChange({ who })}
        className={styles.choice}
      />
      <Select
        label="From"
        hideLabel
        items={props.places}
        value={look.place}
        onChange={(place) => onChange({ place })}
        className={styles.choice}
      />
      <Select
        label="Due"
        hideLabel
        items={DUES}
        value={look.due}
        onChange={(due) => onChange({ due })}
        className={styles.choice}
      />
      {isFiltered && (
        <Button variant="quiet" onPress={() => onChange(NO_FILTER)}>
          Clear filters
        </Button>
      )}
      <span className={styles.ways}>
        <Select
          label="Group by"
          hideLabel
          items={props.groups}
          value={look.group}
          onChange={(group) => onChange({ group })}
          className={styles.choice}
        />
        {props.children}
      </span>
    </div>
  );
}

export function FindField(props: Pick<TextFieldProps, 'label' | 'value' | 'onChange'>) {
  return (
    <span className={styles.search}>
      <Search size={14} />
      <TextField {...props} hideLabel placeholder="Find" />
    </span>
  );
}

/** The items of one meeting that have a line in its register. */
export function itemPlaces(
  lines: MeetingRegister['actions'] | MeetingRegister['decisions'],
): readonly Choice[] {
  const items = new Map(lines.map((entry) => [placeOf('item', entry.item), itemWords(entry)]));
  return [{ id: '', label: 'All items' }, ...[...items].map(([id, label]) => ({ id, label }))];
}

/** Series first, then the meetings. */
export function meetingPlaces(registers: readonly MeetingRegister[]): readonly Choice[] {
  const series = [...new Set(registers.map((of) => of.series).filter(Boolean))].sort();
  return [
    { id: '', label: 'All meetings' },
    ...series.map((name) => ({ id: placeOf('series', name), label: name, description: 'Series' })),
    ...registers.map((of) => ({
      id: placeOf('meeting', of.meeting),
      label: meetingTitle(of),
      ...(of.firstDay && { description: of.firstDay }),
    })),
  ];
}
