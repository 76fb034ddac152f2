// What stands where a register shows no action item: why, and what to do.

import { CircleUserRound, SquareCheck } from 'lucide-react';
import { Button } from '../../ui/button.tsx';
import { ComboBox } from '../../ui/combo-box.tsx';
import { Empty } from '../../ui/empty.tsx';
import { isOpen } from './action-entry.ts';
import type { Show } from './find-actions.ts';
import { type Look, NO_FILTER } from './look.ts';
import { useRegister } from './register-context.ts';
import type { ActionsState } from './use-actions.ts';

type Words = readonly [title: string, text: string];

const NONE_AT_ALL: Words = [
  'No action items yet',
  'Write one in the minutes of an item: Ctrl Shift A, or type a: at the start of a line. It is listed here.',
];
const NONE_OF: Readonly<Record<Show, Words>> = {
  open: ['Looking good, no incomplete action items', 'All of them are done, deferred or cancelled.'],
  overdue: ['Nothing is overdue', 'No open action item is past its due date.'],
  done: ['Nothing done yet', 'Tick an action item here or in the minutes when it is done.'],
  deferred: ['Nothing deferred', 'An action item that waits for another meeting is listed here.'],
  all: NONE_AT_ALL,
};

export function NothingShown(props: {
  readonly state: ActionsState;
  readonly look: Look;
  readonly onLook: (change: Partial<Look>) => void;
  readonly missing?: number;
}) {
  const { entries, found } = props.state;
  const { show } = props.look;
  const icon = <SquareCheck size={20} />;
  if (props.missing)
    return <Empty icon={icon} title="Nothing found so far" text="Some meetings are still being read." />;
  const isPart = found.length < entries.length;
  if (!isPart) {
    const [title, text] = entries.length === 0 ? NONE_AT_ALL : NONE_OF[show];
    return <Empty icon={icon} title={title} text={text} />;
  }
  // Of a part, "looking good" would say more than is true.
  const others = show === 'open' && entries.some(isOpen) ? 'open action items' : 'action items';
  return (
    <Empty
      icon={icon}
      title={show === 'open' || show === 'overdue' ? `Nothing ${show} here` : 'Nothing found'}
      text={`There are other ${others}: the filters leave them out.`}
      action={<Button onPress={() => props.onLook(NO_FILTER)}>Clear filters</Button>}
    />
  );
}

/** Asked where no meeting knows the name of the person who sits here. */
export function WhoAmI() {
  const { people, sayWho } = useRegister();
  const names = [...people.names].map(([id, label]) => ({ id, label }));
  return (
    <Empty
      icon={<CircleUserRound size={20} />}
      title="Which of these people are you?"
      text="Your name in Settings is not one of them. Quorum remembers this on this computer."
      action={
        <ComboBox
          label="You"
          hideLabel
          placeholder="Find your name"
          items={names}
          value={null}
          onChange={(key) => key !== null && sayWho(people.names.get(key) ?? '')}
        />
      }
    />
  );
}
