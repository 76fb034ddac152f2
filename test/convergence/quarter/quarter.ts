// A team meets every third week, from January to March. Each step is one thing that one person does.

import { vi } from 'vitest';
import { outgoingOf } from '../../../renderer/features/publish/outgoing.ts';
import { storeVersion } from '../../../renderer/features/publish/store-version.ts';
import { deleteMeeting, restoreMeeting } from '../../../renderer/session/library/delete-meeting.ts';
import type { OpenMeeting } from '../../../renderer/session/meeting/open-meeting.ts';
import { joinByInvite } from '../../../renderer/session/meeting/room/join-meeting.ts';
import { takeUp } from '../../../renderer/session/meeting/run/change-day.ts';
import { hasMinutes } from '../../../renderer/session/meeting/run/has-minutes.ts';
import { appendPress, makeMove, skipLive } from '../../../renderer/session/meeting/run/press.ts';
import { skipMeeting } from '../../../renderer/session/series/edit-series.ts';
import { keepUpdates } from '../../../renderer/session/series/follow-up.ts';
import { keepMarks } from '../../../renderer/session/series/keep-marks.ts';
import { setRepeat } from '../../../renderer/session/series/repeat.ts';
import { todayIn } from '../../../renderer/session/series/series-services.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { addDays, instantOf } from '../../../shared/domain/calendar/zones.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { occurrenceId } from '../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../shared/domain/series/recurrence.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import type { Invite } from '../../../shared/invite/invite.ts';
import { installRelay } from '../../doubles/relay-in-memory.ts';
import { date, weekly, ZONE } from '../../renderer/session/series/desk.ts';
import { present } from '../../shared/doc/peers.ts';
import { at, day, item, person } from '../../shared/publish/sample-record.ts';
import { between, chance, pick } from './chance.ts';
import { during, pass } from './clock.ts';
import { type Device, settle, startDevice } from './device.ts';
import { assign, CORRECTING, type Editor, PLANNING, PREPARED, reword, takeNote } from './edits.ts';
import { MINUTES } from './facts.ts';
import { followUpInActions, followUpInList, followUpInReview } from './follow-up.ts';
import { ANY, asParticipant, Oracle } from './oracle.ts';

const DATES = Array.from({ length: 6 }, (_, index) => addDays(date('2027-01-05'), 21 * index));
/** The meetings after these are only planned. */
const HELD = 4;
const ITEMS = ['news', PREPARED, 'budget', 'hiring'] as ItemId[];
export const BEGINNING = instantOf(present(DATES[0]), 8 * 60, ZONE);

export class Quarter {
  readonly story: string[] = [];
  readonly devices: Device[] = [];
  readonly #meetings: MeetingId[] = [];
  readonly oracle = new Oracle(this.#meetings, this.story);
  readonly #relay = installRelay();
  #series = '' as MeetingId;
  #invite: Invite | null = null;
  /** The index of the meeting that is held next, or now. */
  #next = 0;
  #words = 0;

  word = (): string => `w${++this.#words}`;

  tell({ name, isOnline, services }: Device, what: string, open?: OpenMeeting): void {
    const index = open ? this.#meetings.indexOf(open.id) : null;
    const place = index === null ? '' : index < 0 ? ' in the series' : ` in meeting ${index + 1}`;
    const who = `${name}${isOnline ? '' : ' (offline)'}${place}`;
    this.story.push(`${this.story.length + 1}. ${todayIn(services, ZONE).slice(5)} ${who} ${what}`);
  }

  async play(): Promise<void> {
    await this.#found();
    for (const name of ['Ben', 'Cleo']) await this.#join(name);
    const joining = between(1, HELD - 1);
    for (; this.#next < HELD; this.#next += 1) {
      const today = present(DATES[this.#next]);
      for (const daysBefore of this.#next === 0 ? [] : [between(11, 20), between(1, 10)]) {
        await this.#wake(instantOf(addDays(today, -daysBefore), 10 * 60, ZONE));
        if (this.#next >= joining && this.devices.length < 4) await this.#join('Dev');
        for (let count = 0; count < 3; count += 1) await this.#step(() => this.#anything(this.#somebody()));
      }
      await this.#wake(instantOf(today, 9 * 60, ZONE));
      await this.#hold();
    }
    await this.#step(async () => {
      for (const device of this.devices) {
        this.tell(device, 'goes online and Home, and restores what was deleted');
        device.setNetwork(true);
        await device.goHome();
        for (const { id, deletedAt } of device.listed)
          if (deletedAt) await restoreMeeting(device.services, id);
      }
    });
    // A round of background sync that failed is repeated after a minute.
    await pass(70_000);
    await this.#check();
    await during(this.oracle.checkAgreement(this.devices));
  }

  async #step(act: () => Promise<unknown>): Promise<void> {
    const told = this.story.length;
    await during(act());
    if (this.story.length === told) return;
    await settle();
    await this.#check();
  }

  async #check(): Promise<void> {
    for (const device of this.devices) await during(this.oracle.check(device));
  }

  #somebody = (): Device => present(pick(this.devices));

  async #found(): Promise<void> {
    const ana = await during(startDevice('Ana'));
    this.devices.push(ana);
    const first = present(DATES[0]);
    const record = {
      ...weekly(first, { title: 'Team' }),
      people: ['Ana', 'Ben', 'Marco', 'Olga'].map((name) => person(name.toLowerCase(), name)),
      days: [
        day(
          'd',
          first,
          ITEMS.map((id, index) => item(id, { duration: '10', start: index ? null : at(9) })),
        ),
      ],
    };
    await this.#step(async () => {
      const open = present(await ana.open(await ana.library.create((doc) => writeRecord(doc, record))));
      this.#series = await setRepeat(
        ana.services,
        open,
        parseRecurrence(`${first}/weekly/3`),
        new Set(ITEMS),
      );
      this.#meetings.push(open.id, ...DATES.slice(1).map((each) => occurrenceId(this.#series, each)));
      await open.sync.share(['ws://relay.test/signal']);
      this.#invite = await open.sync.inviteFor({ role: 'edit', scope: 'series' });
      await this.#rewordStanding(ana);
    });
  }

  /** The last to join may lose the network while past meetings are downloading, and looks at one. */
  async #join(name: string): Promise<void> {
    const device = await during(startDevice(name));
    this.devices.push(device);
    let left = this.#next > 0 && chance(70) ? between(5, 60) : -1;
    this.#relay.onDeliver = (host) => {
      if (host === name.toLowerCase() && left-- === 0) queueMicrotask(() => device.setNetwork(false));
    };
    await this.#step(async () => {
      this.tell(device, left < 0 ? 'joins' : `joins, and loses the network after ${left} messages`);
      await joinByInvite(device.services, present(this.#invite));
      await device.open(present(this.#invite).meeting);
    });
    this.#relay.onDeliver = () => {};
    if (this.#next > 0) await this.#step(() => this.#look(device, this.#past()));
  }

  /** Days later, some have come back and some have gone offline. */
  async #wake(time: number): Promise<void> {
    vi.setSystemTime(time);
    const changed = this.devices.filter(() => this.#next > 0 && chance(35));
    if (changed.length === 0) return;
    await this.#step(async () => {
      for (const device of changed) {
        this.tell(device, device.isOnline ? 'goes offline' : 'comes back');
        device.setNetwork(!device.isOnline);
      }
    });
  }

  #past = (): MeetingId =>
    present(this.#meetings[between(Math.max(0, this.#next - 3), Math.max(0, this.#next - 1))]);
  #coming = (): MeetingId => present(this.#meetings[this.#next + (chance(70) ? 0 : 1)]);

  /** Gives the meeting if it can be edited. */
  async #look(device: Device, id: MeetingId): Promise<OpenMeeting | null> {
    if (device.shown?.id !== id) this.tell(device, `opens meeting ${this.#meetings.indexOf(id) + 1}`);
    const open = await device.open(id);
    return open?.access.getState().kind === 'edit' ? open : null;
  }

  async #anything(device: Device): Promise<void> {
    const inMeeting = async (id: MeetingId, act: (open: OpenMeeting) => unknown) => {
      const open = await this.#look(device, id);
      if (open) await act(open);
      if (chance(45)) return;
      this.tell(device, 'goes Home');
      await device.goHome();
    };
    const roll = between(0, 99);
    if (roll < 46)
      return inMeeting(this.#coming(), async (open) => {
        for (let count = between(1, 3); count > 0; count -= 1)
          await this.#edit(device, open, present(pick(PLANNING)));
      });
    if (roll < 58) return inMeeting(chance(50) ? this.#past() : this.#coming(), () => {});
    if (roll < 66) return followUpInList(this, device);
    if (roll < 73) return inMeeting(this.#past(), (open) => followUpInActions(this, device, open));
    if (roll < 77) return inMeeting(this.#coming(), (open) => followUpInReview(this, device, open));
    if (roll < 81)
      return inMeeting(this.#past(), (open) => this.#edit(device, open, present(pick(CORRECTING))));
    if (roll < 85) return inMeeting(this.#past(), (open) => this.#publish(device, open));
    if (roll < 90) return this.#rewordStanding(present(this.devices[0]));
    if (roll < 96) return this.#deleteOrRestore(device);
    if (roll < 98) {
      const name = `${device.name} ${this.word()}`;
      this.tell(device, `takes the name "${name}"`);
      return device.rename(name);
    }
    if (!device.registers().series.length) return;
    this.tell(device, `skips meeting ${this.#next + 1}`);
    await skipMeeting(device.services, this.#series, present(DATES[this.#next]));
  }

  /** Makes a change, and answers the offer to make it in the following meetings too. */
  async #edit(device: Device, open: OpenMeeting, editor: Editor): Promise<void> {
    const change = editor(open, this.word());
    if (!change) return;
    this.tell(device, change.told, open);
    const writer = [takeNote, assign].includes(editor) ? asParticipant(device, open) : {};
    this.oracle.edit(open, { ...writer, ...change.values }, change.act);
    await new Promise((resolve) => setTimeout(resolve, 50));
    const spreads = open.repeats.offer.getState().parts.length > 0 && chance(45);
    // While the series is being set up, its first meeting needs no offer.
    if (spreads || open.id === this.#meetings[0])
      for (const item of change.moved ?? []) this.oracle.movedInSeries.add(item);
    if (!spreads) return open.repeats.keepHere();
    this.story.push(`${this.story.pop()}, for this and following`);
    await open.repeats.applyToFollowing();
  }

  async #rewordStanding(device: Device): Promise<void> {
    const open = present(await device.open(this.#series));
    const change = reword(open, this.word());
    if (change) this.tell(device, change.told, open);
    if (change) change.act();
    await device.goHome();
  }

  async #deleteOrRestore(device: Device): Promise<void> {
    const { services, listed } = device;
    const deleted = listed.find(({ deletedAt }) => deletedAt !== null);
    const id = deleted?.id ?? this.#past();
    if (!listed.some((each) => each.id === id)) return;
    this.tell(device, `${deleted ? 'restores' : 'deletes'} meeting ${this.#meetings.indexOf(id) + 1}`);
    await device.goHome();
    if (deleted) return void (await restoreMeeting(services, id));
    await keepUpdates(services, id);
    await keepMarks(services, id);
    await deleteMeeting(services, id);
  }

  #publish(device: Device, open: OpenMeeting): void {
    if (deriveRun(open.meeting.getState().run).phase !== 'ended') return;
    const record = readRecord(open.doc);
    const series = seriesOfMeeting(device.registers(), open.id, record.meta.seriesId);
    const outgoing = outgoingOf(open, record, series, todayIn(device.services, ZONE));
    this.tell(device, 'publishes', open);
    this.oracle.edit(open, { versions: ANY }, () =>
      storeVersion(open.doc, device.services, outgoing, MINUTES),
    );
  }

  /** One person runs the timer, online or not. Colleagues join in, or go on with something else. */
  async #hold(): Promise<void> {
    const [chair, id] = [this.#somebody(), present(this.#meetings[this.#next])];
    const { services } = chair;
    const plan = chair.registers().series[0]?.plan;
    if (!plan || plan.skipped.includes(present(DATES[this.#next]))) return;
    const first = await during(this.#look(chair, id));
    if (!first) return;
    let open = first;
    const items = () => agendaItems(open.meeting.getState().days).map((each) => each.id);
    const live = () => present(deriveRun(open.meeting.getState().run).item);
    const press = (told: string, minutes: number, act: () => unknown) => {
      vi.setSystemTime(Date.now() + minutes * 60_000);
      this.tell(chair, told, open);
      this.oracle.edit(open, {}, act);
    };
    await this.#step(async () => {
      const item = present(items()[0]);
      const start = () => appendPress(open, services, { type: 'start', item });
      press('starts', 0, () => takeUp(open, services, { item, zone: ZONE, goesOn: false, press: start }));
      if (chance(60)) followUpInReview(this, chair, open);
      await this.#edit(chair, open, assign);
    });
    const colleague = present(pick(this.devices.filter((each) => each !== chair)));
    await this.#step(async () => {
      if (chance(30) && this.#next > 0) return this.#anything(colleague);
      const theirs = await this.#look(colleague, id);
      if (theirs && chance(70)) await this.#edit(colleague, theirs, chance(50) ? takeNote : assign);
    });
    await this.#step(async () => {
      // The chair may have left to reword the standing agenda.
      open = present(await this.#look(chair, id));
      for (const to of items().slice(items().indexOf(live()) + 1, between(2, 5))) {
        const from = live();
        if (chance(25) && !hasMinutes(open.doc, from))
          press(`skips ${from}`, 1, () => skipLive(open, services, { to, isAfterGap: false }));
        else press(`goes on to ${to}`, 8, () => makeMove(open, services, from, { type: 'next', to }));
      }
      press('ends', 8, () => makeMove(open, services, live(), { type: 'end' }));
      await this.oracle.ended(chair, id);
      if (chance(30)) this.#publish(chair, open);
      if (chance(60)) await chair.goHome();
    });
  }
}
