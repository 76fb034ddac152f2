// What keeps action items moving between meetings: emails, "by next meeting" and mentions in notes.

import PostalMime from 'postal-mime';
import { describe, expect, test } from 'vitest';
import { noteMentions } from '../../../../renderer/features/actions/model/note-mentions.ts';
import { readTask } from '../../../../renderer/features/actions/model/read-task.ts';
import { setSkipped } from '../../../../shared/doc/series/plan.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ListedUpdate } from '../../../../shared/domain/follow-up/updates.ts';
import type { ActionId, ItemId } from '../../../../shared/domain/ids.ts';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import { tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { meetingAfter } from '../../../../shared/domain/series/meeting-after.ts';
import { emlOf, mailtoOf } from '../../../../shared/publish/mail/draft.ts';
import { writeBody } from '../../../../shared/publish/mail/mail-body.ts';
import { editsAfterChoice, writeReminder } from '../../../../shared/publish/mail/reminder.ts';
import { summarize } from '../../../../shared/publish/mail/summary.ts';
import { writeEml } from '../../../../shared/publish/mail/write-mail.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { redact } from '../../../../shared/publish/redact.ts';
import { date, newId, present } from '../../../shared/doc/peers.ts';
import {
  action,
  day,
  doc,
  emptyRecord,
  ids,
  item,
  NOW,
  person,
} from '../../../shared/publish/sample-record.ts';
import { docOf, FIRST, weeklySeries } from '../../../shared/publish/sample-series.ts';
import { addBlocks } from '../../../shared/text/edit.ts';

const LINK = 'https://meet.example.org/#/open/0123456789abcdef';
const due = date('2026-02-05');

function team() {
  const people = [
    person('marco', 'Marco Rossi', { email: 'marco@example.org' }),
    person('ana', 'Ana Lind', { email: 'ana@example.org' }),
    person('sam', 'Sam'),
    person('zed', 'Zed', { email: 'zed@example.org' }),
  ];
  const open = doc(
    action('pay', 'Pay the rent', { assignees: ids('marco', 'ana'), due }),
    action('call', 'Call the bank', { assignees: ids('marco'), due: date('2026-02-03') }),
    action('keys', 'Cut keys', { assignees: ids('sam'), due }),
    action('nobody', 'Sweep', { due }),
    action('old', 'Buy chairs', { status: 'done' }),
  );
  const secret = doc(action('fire', 'ZZsecret', { assignees: ids('zed'), due }));
  const items = [
    item('money', { title: 'Money', minutes: open }),
    item('staff', { title: 'Staff', confidential: true, minutes: secret }),
  ];
  return weeklySeries(
    docOf(emptyRecord({ people, days: [day('d', '2026-02-02', items)] })),
    ({ id }) => id === 'money',
  );
}

describe('an email', () => {
  test('of minutes starts with today’s action items, before older ones and the attendees', () => {
    const series = team();
    const [id, second] = series.open('2026-02-09');
    addBlocks(present(itemText(second, 'money' as ItemId, 'minutes')), action('new', 'Paint the hall'));
    const { text } = summarize(redact(series.exported(id), defaultPublishOptions('minutes', NOW)));
    expect(text.split('\n\n')[1]).toMatch(/^Action items\n- A1 Paint the hall$/);
    expect(text).toMatch(
      /Still open from earlier meetings\n- 2 Feb A1 .*Pay the rent.*\n\nAttendees: Marco/s,
    );
    expect(text.match(/Pay the rent/g)).toHaveLength(1);
  });

  test.each(['agenda', 'minutes'] as const)('of the %s ends with the link', async (what) => {
    const copy = redact(team().exported(FIRST), { ...defaultPublishOptions(what, NOW), mailLink: LINK });
    const mail = await PostalMime.parse(writeEml(copy, { name: 'a.pdf', bytes: new Uint8Array(1) }));
    expect(mail.text?.trim().split('\n').at(-1)).toBe(LINK);
    expect(mail.html).toContain(`<a href="${LINK}">`);
  });

  test('keeps its link when it is shortened, unless the sender deleted the link', () => {
    const text = 'A long line of minutes\n'.repeat(200);
    const draft = { ...writeBody([], 'en', null), to: [], subject: '', language: 'en', link: LINK } as const;
    const { href, isShortened } = mailtoOf({ ...draft, text: text + LINK });
    expect([isShortened, href.length <= 2_000]).toEqual([true, true]);
    expect(decodeURIComponent(href).endsWith(`[…]\r\n\r\n${LINK}`)).toBe(true);
    expect(decodeURIComponent(mailtoOf({ ...draft, text }).href)).not.toContain(LINK);
  });
});

describe('a reminder', () => {
  const { all } = team().read();
  const how = { name: 'Weekly', language: 'en', link: LINK } as const;

  test('lists the action items by person, and neither names nor goes to the assignee of a confidential one', async () => {
    const { lines, people, ...head } = writeReminder(tasksOf(all), all, how);
    expect(people.map(({ name }) => name)).toEqual(['Ana Lind', 'Marco Rossi', 'Sam']);
    expect(head).toEqual({
      to: ['ana@example.org', 'marco@example.org'],
      unreachable: ['Sam'],
      removed: [],
      subject: 'Overdue action items: Weekly',
    });
    const body = writeBody(lines, 'en', null);
    expect(body.text.split('\n\n')).toEqual([
      'These action items are overdue.',
      'Ana Lind\n- Pay the rent (due 5 February 2026)',
      'Marco Rossi\n- Call the bank (due 3 February 2026)\n- Pay the rent (due 5 February 2026)',
      'Sam\n- Cut keys (due 5 February 2026)',
      `Open in Quorum, if you have joined:\n${LINK}`,
    ]);
    const mail = await PostalMime.parse(emlOf({ ...body, ...head, language: 'en' }, NOW));
    expect([mail.subject, mail.to?.length, mail.attachments]).toEqual([head.subject, 2, []]);
  });

  test('leaves out its sender, also where an action item is shared', () => {
    const ana = all.flatMap(({ people }) => people).find(({ name }) => name === 'Ana Lind');
    const reminder = writeReminder(tasksOf(all), all, { ...how, isSender: (_, id) => id === ana?.id });
    expect(reminder.to).toEqual(['marco@example.org']);
    expect(reminder.people.map(({ name }) => name)).toEqual(['Marco Rossi', 'Sam']);
    expect(writeBody(reminder.lines, 'en', null).text).not.toContain('Ana');
  });

  test('goes only to those who are chosen, and keeps what the sender has typed when the choice changes', () => {
    const full = writeReminder(tasksOf(all), all, how);
    const some = writeReminder(tasksOf(all), all, { ...how, leftOut: [present(full.people[1]).key] });
    expect([some.to, some.people]).toEqual([['ana@example.org'], full.people]);
    const textOf = ({ lines }: typeof full) => `Dear all\n\n${writeBody(lines, 'en', null).text}\n\nThanks`;
    const edits = { to: 'cy@example.org, ana@example.org, marco@example.org', text: textOf(full) };
    const fewer = editsAfterChoice(edits, full, some, 'en');
    expect(fewer).toEqual({ to: 'cy@example.org, ana@example.org', text: textOf(some) });
    expect(fewer.text).not.toMatch(/Marco|bank/);
    expect(editsAfterChoice(fewer, some, full, 'en')).toEqual(edits);
  });

  test('has nothing from a closed session', () => {
    const closed = all.map((of) => ({ ...of, kind: 'closed' as const }));
    const { to, lines } = writeReminder(tasksOf(closed), closed, { ...how, link: undefined });
    expect([to, writeBody(lines, 'en', null).text]).toEqual([[], 'These action items are overdue.']);
  });
});

describe('the next meeting', () => {
  const [today, next] = [date('2026-02-02'), date('2026-02-09')];

  test('is the series’ first date after this meeting that is not skipped', () => {
    const series = team();
    expect(meetingAfter(series.read(), [today])).toBe(next);
    expect(meetingAfter(series.read(), [date('2026-01-30'), today])).toBe(next);
    setSkipped(series.document, next, true);
    expect(meetingAfter(series.read(), [today])).toBe('2026-02-16');
  });

  test.each([
    'by next meeting',
    'by the next meeting.',
    'before our next meeting',
    'by next time',
    'bis zur nächsten Sitzung',
    'bis zum nächsten Meeting',
    'pour la prochaine réunion',
    'd’ici la prochaine séance',
    'para la próxima reunión',
  ])('is the due date of an action item that ends with "%s"', (words) => {
    const line = `book the hall ${words}`;
    const read = (on: typeof next | null) => readTask(line, [], today, newId, undefined, () => on);
    expect(read(next)).toMatchObject({ text: 'book the hall', due: next });
    expect(read(null)).toMatchObject({ text: line, due: null });
  });

  test.each(['plan the next meeting', 'postpone the vote until next meeting', 'stand by next meeting room'])(
    'is no due date in "%s"',
    (line) => expect(readTask(line, [], today, newId, undefined, () => next).due).toBeNull(),
  );
});

describe('a progress note', () => {
  const [document, first] = team().read().all;

  function reaches(name: string, note: string, more: Partial<ListedUpdate> = {}, today = due): boolean {
    const update = {
      ...{ id: 'u', task: 'pay' as ActionId, meeting: FIRST, field: 'note', to: note },
      ...{ by: 'Marco Rossi', date: due, at: NOW, replaces: [], ...more },
    } as ListedUpdate;
    const all = { series: [present(document)], registers: [{ ...present(first), updates: [update] }] };
    const people = knowPeople([...all.registers, ...all.series]);
    return noteMentions(all, { people, me: people.keyOfName(name), ownName: name }, today).length > 0;
  }

  test.each([
    ['@ana can you sign?', true],
    ['Waiting for @Ana.', true],
    ['It is @Ana’s turn', true],
    ['Ana Lind has the form', true],
    ['@Sam has the form', false],
    ['Write to bank@ana.example', false],
    ['Ana Lindqvist from the bank called', false],
  ])('"%s" reaches Ana Lind: %s', (note, expected) => expect(reaches('Ana Lind', note)).toBe(expected));

  test('does not reach its own writer', () => {
    expect(reaches('Ana Lind', '@Ana', { by: 'Ana Lind' })).toBe(false);
  });

  test('on a finished action item is news for two weeks', () => {
    const task = 'old' as ActionId;
    expect(reaches('Sam', '@sam thanks', { task }, date('2026-02-19'))).toBe(true);
    expect(reaches('Sam', '@sam thanks', { task }, date('2026-02-20'))).toBe(false);
  });
});
