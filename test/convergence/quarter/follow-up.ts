// Changes action items through the hook that all their lists use.

import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import {
  type ActionEntry,
  actionEntries,
  reviewEntry,
} from '../../../renderer/features/actions/model/action-entry.ts';
import { type Edit, useEditing } from '../../../renderer/features/actions/use-editing.ts';
import { MeetingContext } from '../../../renderer/session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../../renderer/session/meeting/open-meeting.ts';
import { todayIn } from '../../../renderer/session/series/series-services.ts';
import { type Services, ServicesContext } from '../../../renderer/session/services.tsx';
import { ToastContext, type Toasts } from '../../../renderer/ui/overlays/toast.tsx';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { addDays } from '../../../shared/domain/calendar/zones.ts';
import { type ActionChange, toStatus } from '../../../shared/domain/follow-up/route-change.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { isPast } from '../../../shared/domain/run/meeting-over.ts';
import { reviewOf } from '../../../shared/domain/series/review.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import { between, pick } from './chance.ts';
import type { Device } from './device.ts';
import { ANY, asParticipant, type Oracle } from './oracle.ts';

interface Quarter {
  readonly oracle: Oracle;
  word(): string;
  tell(device: Device, what: string, open?: OpenMeeting): void;
}

const TOASTS = { show: () => {}, drop: () => {} } as unknown as Toasts;

function List(props: {
  readonly entries: readonly ActionEntry[];
  readonly reviewing: MeetingRegister | undefined;
  readonly onEdit: (edit: Edit) => void;
}): null {
  props.onEdit(useEditing(props.entries, props.reviewing).edit);
  return null;
}

function editIn(
  { services, shown }: Device,
  entries: readonly ActionEntry[],
  reviewing?: MeetingRegister,
): Edit {
  let edit: Edit = () => {};
  const onEdit = (given: Edit) => {
    edit = given;
  };
  const page = createElement(
    MeetingContext,
    { value: shown },
    createElement(List, { entries, reviewing, onEdit }),
  );
  const toasts = createElement(ToastContext, { value: TOASTS }, page);
  renderToString(createElement(ServicesContext, { value: services as unknown as Services }, toasts));
  return edit;
}

function someChange(quarter: Quarter, device: Device, entry: ActionEntry, hasNotes: boolean) {
  const due = addDays(todayIn(device.services, null), between(1, 30));
  const assignees = [pick(entry.of.people)?.id ?? []].flat();
  const [verb, change] = pick<readonly [string, ActionChange]>([
    ['ticks', toStatus(entry, entry.status === 'done' ? 'open' : 'done')],
    ['postpones', { entry, patch: { due } }],
    ['hands over', { entry, patch: { assignees } }],
    ...(hasNotes
      ? [['comments on', { entry, note: { date: null, by: null, text: quarter.word() } }] as const]
      : []),
  ]) as readonly [string, ActionChange];
  return { told: `${verb} "${entry.text}"`, change, isProgress: verb === 'ticks' || verb === 'comments on' };
}

/** Home, the report and the series' page list all meetings, and have none open. */
export async function followUpInList(quarter: Quarter, device: Device): Promise<void> {
  if (device.shown) quarter.tell(device, 'goes Home');
  await device.goHome();
  const entries = actionEntries(device.registers().registers);
  const entry = pick(entries);
  if (!entry) return;
  const { told, change } = someChange(quarter, device, entry, true);
  quarter.tell(device, `${told} on Home`);
  editIn(device, entries)([change], told);
}

export function followUpInActions(quarter: Quarter, device: Device, open: OpenMeeting): void {
  const { registers } = device.registers();
  const listed = registers.find(({ meeting }) => meeting === open.id);
  const own = { ...listed, ...readRegister(open.id, open.doc) };
  const entries = actionEntries(
    [own],
    registers.filter((each) => each !== listed),
  );
  const entry = pick(entries);
  if (!entry) return;
  const { told, change, isProgress } = someChange(quarter, device, entry, true);
  quarter.tell(device, `${told} in Actions`, open);
  const act = () => editIn(device, entries)([change], told);
  // Progress belongs to the minutes until the meeting is past; a date or an assignee, until they are published or reviewed.
  const isSettled = own.isPublished || registers.some(({ review }) => review?.[entry.id]);
  if (isSettled || (isProgress && isPast(own, todayIn(device.services, null)))) act();
  else
    quarter.oracle.edit(
      open,
      { [`task ${entry.item} ${entry.id}`]: ANY, [`item ${entry.item}`]: ANY, [`review ${entry.id}`]: ANY },
      act,
    );
}

export function followUpInReview(quarter: Quarter, device: Device, open: OpenMeeting): void {
  const own = readRegister(open.id, open.doc);
  const series = seriesOfMeeting(device.registers(), open.id, own.seriesId);
  const entries = series ? reviewOf(own, series).tasks.map(reviewEntry) : [];
  const entry = pick(entries);
  if (!entry) return;
  const { told, change } = someChange(quarter, device, entry, false);
  quarter.tell(device, `${told} in the review`, open);
  quarter.oracle.edit(open, { ...asParticipant(device, open), [`review ${entry.id}`]: ANY }, () =>
    editIn(device, entries, own)([change], told),
  );
}
