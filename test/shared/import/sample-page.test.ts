// An invented three-day page with the quirks of a wiki export: misspelt names, user names, ticket placeholders, untimed rows.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatClock, planDay } from '../../../shared/domain/plan/plan-times.ts';
import { checkRichDoc } from '../../../shared/text/rich-text-check.ts';
import { accountedWords, missingWords, surplus, visibleWords } from './accounting.ts';
import {
  actionLines,
  allItems,
  importFixture,
  importText,
  itemNamed,
  namesOf,
  outline,
  WIKI_PAGE,
} from './import-fixture.ts';

describe('fleet-council.md', () => {
  const { record, report } = importFixture('fleet-council.md');
  const found = (kind: string) => report.findings.filter((finding) => finding.kind === kind);

  test('gives the title, no time zone, and asks for one', () => {
    expect(record.meta.title).toBe('Harbour Ferries Fleet Council, Online Meeting, 2025-10-21 to 23');
    expect(record.meta.timeZone).toBeNull();
    expect(found('time-zone')).toMatchObject([{ line: 52, text: 'CST' }]);
  });

  test('counts what a careful reader counts', () => {
    expect(report.counts).toEqual({
      days: 3,
      blocks: 7,
      items: 15,
      breaks: 4,
      closes: 3,
      cancelled: 1,
      actions: 17,
      decisions: 0,
      attendees: 10,
      apologies: 1,
      people: 15,
      proposals: 7,
      attachments: 6,
      waysToJoin: 6,
      nextMeetings: 3,
    });
  });

  test('gives the ways to join, the place and the policy on slides', () => {
    expect(record.logistics.map(({ kind, label, value, details }) => [kind, label, value, details])).toEqual([
      ['place', 'Location', 'We meet by video, so that the boats keep their crews.', ''],
      ['place', 'Location', 'The chart room at Northquay is free for anybody on shore.', ''],
      ['link', 'Browser', 'https://video.example.org/550123987/', ''],
      [
        'room',
        'Room System',
        'Dial: 203.0.113.44 or rooms.example',
        'Type meeting ID 550123987 on the panel',
      ],
      [
        'phone',
        'Phone Dial-in',
        '+1 202 555 0143',
        'Numbers to call:\n+1 202 555 0177 (free of charge)\nMeeting ID: 550123987',
      ],
      [
        'slides',
        'Slides',
        'Attach your slides to this page the evening before (the link on board is slow).',
        '',
      ],
    ]);
  });

  test('gives attendees with their remarks, the apology, the guest and who is only named', () => {
    const ofKind = (kind: string) => record.people.filter((person) => person.kind === kind);
    expect(ofKind('attendee').map((person) => person.name)).toEqual([
      'Bastian Keel',
      'Kai-Wen Sorrel',
      'Unknown User (hgarrow)',
      'Ilse Marchetti-Voss',
      "Orla O'Dwyer",
      'Nuno Tavira',
      'Unknown User (tfenwick)',
      'Viggo Aske',
      'Selma Roux',
      'Petra Quill',
    ]);
    expect(
      record.people.filter((person) => person.remark !== '').map(({ name, remark }) => [name, remark]),
    ).toEqual([['Viggo Aske', 'between crossings']]);
    expect(
      record.people.filter((person) => person.apology !== null).map(({ name, apology }) => [name, apology]),
    ).toEqual([
      [
        "Orla O'Dwyer",
        'sea trial on Oct 23 moved to 10:30 CST( not 15:00) so i will call in from the bridge',
      ],
    ]);
    expect(ofKind('guest').map(({ name, organisation, guestOf }) => [name, organisation, guestOf])).toEqual([
      ['Marit Solheim', 'Coastguard', [itemNamed(record, 'Gangway').id]],
    ]);
    expect(ofKind('named').map((person) => person.name)).toEqual([
      'Petra Quil',
      'Ruben Achterberg',
      'Tor Ekdal',
      'Dag Renner',
    ]);
  });

  test('gives days, blocks, moderators and items with planned times, lengths and presenters', () => {
    const rows = record.days.map((day) => {
      const { slots } = planDay(day, null);
      return [
        day.date,
        ...day.blocks.map((block) => [
          namesOf(record, block.moderators).join(', '),
          ...block.items.map((item) => {
            const start = slots.get(item.id)?.start ?? null;
            const clock = start === null ? '' : formatClock(start);
            return `${clock} ${item.duration} ${item.kind}: ${item.title} / ${namesOf(record, item.presenters).join(', ')}`;
          }),
        ]),
      ];
    });
    expect(rows).toEqual([
      [
        '2025-10-21',
        [
          'Petra Quill',
          "09:00 10 topic: Opening / Orla O'Dwyer",
          "09:10 20 topic: Summer figures / Orla O'Dwyer",
          '09:30 60 topic: Battery ferry trial / Nuno Tavira',
          '10:30 30 break: Break / ',
        ],
        [
          "Orla O'Dwyer",
          "11:00 60 topic: Gangway cameras at unstaffed piers / Orla O'Dwyer",
          '12:00 30 topic: Who keeps the tide tables? / Bastian Keel',
          '12:30 30 break: Break / ',
        ],
        [
          'Bastian Keel',
          '13:00 60 topic: A simpler ticket for day trippers / Nuno Tavira, Kai-Wen Sorrel',
          '14:00  close: Close / ',
        ],
      ],
      [
        '2025-10-22',
        [
          'Nuno Tavira',
          '09:00 30 topic: Logbook format update / Ilse Marchetti-Voss',
          '09:30 60 topic: Dry dock calendar / Selma Roux',
          '10:30 30 break: Break / ',
        ],
        [
          'Kai-Wen Sorrel',
          '11:00 30 topic: Radio Coverage and Masts / Viggo Aske',
          '11:30 30 topic: Hull paint update / Ruben Achterberg',
          '12:00 30 topic: Lifeboat drills / Nuno Tavira',
          '12:30 30 break: Break / ',
        ],
        [
          'Selma Roux',
          '13:00 30 topic: Progress on Galley supplies / Kai-Wen Sorrel',
          '13:30 60 topic: Can we berth at Skärholm in an easterly gale? / Dag Renner',
          '14:30  close: Close / ',
        ],
      ],
      [
        '2025-10-23',
        [
          'Ilse Marchetti-Voss',
          '09:00  topic: Winter plans of the crews / Bastian Keel',
          "09:00  topic: Summing up / Orla O'Dwyer",
          '11:00  close: Close / ',
        ],
      ],
    ]);
  });

  test('pins only the starts that lengths do not lead to', () => {
    const pinned = allItems(record).filter((item) => item.start !== null);
    expect(pinned.map((item) => [item.title, item.start])).toEqual([
      ['Opening', 540],
      ['Logbook format update', 540],
      ['Close', 870],
      ['Winter plans of the crews', 540],
      ['Close', 660],
    ]);
    expect(found('untimed').map(({ line, text }) => [line, text])).toEqual([
      [97, 'Winter plans of the crews'],
      [98, 'Summing up'],
    ]);
  });

  test('keeps the cancelled item with its reason, the remark on a presenter, and the tickets', () => {
    expect(itemNamed(record, 'Can we berth').cancelled).toBe('Dag Renner is at sea that day.');
    expect(itemNamed(record, 'Summing up').presenterNote).toBe('If the trial is over');
    expect(itemNamed(record, 'Logbook').tickets).toEqual(['FLT-3181', 'FLT-3140', 'FLT-3162']);
    expect(itemNamed(record, 'Dry dock').tickets).toEqual(['DOCK-77']);
    expect(outline(itemNamed(record, 'Dry dock').minutes.content)[0]).toBe('- Compare the DOCK-77 ticket');
  });

  test('gives all action items with assignees, text, due date, state and remarks', () => {
    expect(actionLines(record)).toEqual([
      'done Selma Roux: ask the printer whether "large" costs more. | 2025-10-27',
      'done Nuno Tavira: write down what FLT-OPS-4 (winter range) & FLT-OPS-5 (spare boat) require. | 2025-11-10 | first draft on the Winter Running page.',
      'done Ilse Marchetti-Voss, Bastian Keel: collect what the mates say about night crossings (a list will do). | 2025-11-10',
      "done Orla O'Dwyer: get Kai-Wen Sorrel a key to the pier huts before the 4 November survey. | 2025-10-27",
      'done Petra Quill: Weigh up buying the tables ready-made. | 2025-11-26 | Scheduled for Fleet Council, Online Meeting, 2026-01-20/22',
      'done Kai-Wen Sorrel: fare proposal for the county. | 2025-11-03',
      'done Petra Quil: sketch one form for all five boats. FLT-3181 | 2025-12-15',
      'done Ruben Achterberg: find a keeper for the old books. | 2025-12-01 | Lene Ostrow assigned',
      'done Selma Roux: check that signatures are accepted. | 2025-12-01 | In progress on FLT-3140',
      "done Orla O'Dwyer: describe how corrections are made FLT-3162. | 2025-12-01",
      'done Unknown User (hgarrow), Kai-Wen Sorrel: list the yards that can lift 400 tonnes, under any “marine” name. | 2026-01-09',
      'done Ruben Achterberg: show the council the fouling photographs. | 2025-11-17 | Report deferred to next council due to a lack of divers.',
      "done Orla O'Dwyer (with Tor Ekdal): settle a date for Drill #2 with the rescue station. | 2025-11-10",
      "done Orla O'Dwyer: write to the insurer about night drills. | 2025-11-24 | Done ... NOTE-31",
      "done Orla O'Dwyer, Bastian Keel, Petra Quill: find out who pays for (unsold?) bread. | 2025-11-10",
      'done Petra Quill: talk to Kai-Wen Sorrel about relief crews w.r.t the holidays. | 2025-11-10',
      "done Orla O'Dwyer: fix the days of the July 2026 council. | 2025-11-03",
    ]);
  });

  test('doubts ticked action items whose remark puts them off, and suggests where to', () => {
    expect(found('action').map(({ line, suggestion }) => [line, suggestion])).toEqual([
      [66, 'deferred to Fleet Council, Online Meeting, 2026-01-20/22'],
      [83, 'deferred to next council'],
    ]);
  });

  test('keeps a misspelt name as written and suggests the attendee', () => {
    expect(found('look-alike')).toMatchObject([{ line: 76, text: 'Petra Quil', suggestion: 'Petra Quill' }]);
    expect(found('person').map((finding) => finding.text)).toEqual([
      'Ruben Achterberg',
      'Tor Ekdal',
      'Dag Renner',
    ]);
    expect(found('user-name').map((finding) => finding.line)).toEqual([41, 45]);
  });

  test('tells preparation from minutes, by a rule or two pieces, and says where the page does neither', () => {
    const texts = allItems(record).filter((item) => item.kind === 'topic');
    const has = (doc: (typeof texts)[number]['prep']) => outline(doc.content).join('') !== '';
    expect(texts.filter((item) => has(item.prep) && has(item.minutes))).toHaveLength(10);
    expect(found('preparation').map(({ line, suggestion }) => [line, suggestion])).toEqual([
      [59, 'minutes'],
      [76, 'preparation'],
      [97, 'preparation'],
      [98, 'preparation'],
    ]);
    const { prep, minutes } = itemNamed(record, 'Progress on Galley');
    expect(outline(prep.content)).toEqual(['Slides']);
    expect(outline(minutes.content)[0]).toBe('- Read NOTE-12, NOTE-19.');
  });

  test('keeps lists at their depth, without doubled bullets, and marks', () => {
    const { prep, minutes } = itemNamed(record, 'Gangway');
    const lines = outline(prep.content);
    expect(lines[0]).toBe('- Marit Solheim (Coastguard) will join');
    expect(lines).toContain('    - It fogs up before eight in the morning.');
    expect(outline(minutes.content).filter((line) => line.startsWith('[] '))).toHaveLength(2);
    expect(JSON.stringify(record)).not.toMatch(/[•◦▪✓]/);
    expect(JSON.stringify(itemNamed(record, 'Summing up').minutes)).toContain('"marks":[{"type":"bold"}]');
    expect(JSON.stringify(itemNamed(record, 'Hull paint').minutes)).toContain(
      '"href":"https://data.example.org/hull/2025"',
    );
  });

  test('gives the attached files with kind, label, author and date', () => {
    const rows = record.attachments.map(({ type, name, label, author, date }) =>
      [type, name, label, author, date].join(' | '),
    );
    expect(rows).toEqual([
      'PDF File | 2025-10-21 — Council — Keel — Tide Tables.pdf |  | Bastian Keel | 2025-10-21',
      'PDF File | Tavira_Battery_Trial_251021.pdf |  | Nuno Tavira | 2025-10-21',
      'Microsoft Powerpoint Presentation | piers in winter .pptx |  | hgarrow | 2025-10-23',
      'PDF File | council_oct.pdf | Catering W25 | Selma Roux | 2025-10-23',
      'PDF File | piers in winter .pdf |  | hgarrow | 2025-10-23',
      'PDF File | Oct 2025 Council - Dock Slots.pdf |  | Ilse Marchetti-Voss | 2026-02-03',
    ]);
  });

  test('gives all proposals with requesters, estimates as written, and what became of them', () => {
    const rows = record.proposals.map((proposal) => {
      const item = allItems(record).find(({ id }) => id === proposal.item)?.title ?? '';
      return [
        proposal.title,
        namesOf(record, proposal.requestedBy).join(', '),
        proposal.requestNote,
        proposal.estimate,
        proposal.state,
        item,
      ];
    });
    expect(rows).toEqual([
      ['Battery Ferry Trial', '', 'by request of the county', '1 hour?', 'scheduled', 'Battery ferry trial'],
      ['Choosing a yard for 2027', 'Ruben Achterberg, Petra Quill', '', '60 minutes', 'open', ''],
      ['Logbook Format Update', 'Petra Quill', '', '', 'scheduled', 'Logbook format update'],
      ['Demo of the queue display', 'Petra Quill', '', '30 mins+', 'open', ''],
      ['Gangway cameras', 'Petra Quill', '', '15 mins+', 'open', ''],
      ['Lifeboat drills', 'Bastian Keel, Nuno Tavira', '', '30 minutes', 'scheduled', 'Lifeboat drills'],
      [
        'Hull Paint Update',
        'Ruben Achterberg',
        'by request of the county',
        '30 mins?',
        'scheduled',
        'Hull paint update',
      ],
    ]);
    expect(outline(record.proposals[1]?.notes.content ?? [])).toHaveLength(3);
    expect(found('proposal').filter(({ suggestion }) => suggestion === 'declined')).toMatchObject([
      { line: 129 },
    ]);
  });

  test('gives the next meetings, which the wrap-up mentions', () => {
    expect(record.next.map(({ title, dates, mode, note }) => [title, dates, mode, note])).toEqual([
      [
        'Northquay',
        '2026-01-20/22',
        'in person',
        'We will be in person this time. Night crews can listen in.',
      ],
      ['Virtual', '2026-04-14/17', 'virtual', 'After Easter, not before.'],
      ['Eastwick', '2026-07-06/09', '', 'Boathouse reserved - the regatta is a week later'],
    ]);
  });

  test('leaves out only the contents, buttons and placeholders of the wiki, and says so', () => {
    expect(found('contents')).toMatchObject([{ line: 4 }]);
    expect(new Set(found('furniture').map((finding) => finding.text))).toEqual(
      new Set(['- Getting issue details...', 'STATUS', 'Download All', 'Looking good, no incomplete tasks.']),
    );
    expect(found('leftover')).toEqual([]);
  });
});

describe('that page, or the one that QUORUM_PAGE names', () => {
  const source = readFileSync(WIKI_PAGE, 'utf8');
  const { record, report } = importText('page.md', source);

  test('loses no visible word', () => {
    const seen = visibleWords(source, 'markdown');
    const accounted = accountedWords({ record, report });
    expect(missingWords(seen, accounted)).toEqual([]);
    expect(surplus(seen, accounted)).toBeLessThan(40);
  });

  test('gives texts that the schema takes as they are', () => {
    const docs = [
      ...allItems(record).flatMap((item) => [item.prep, item.minutes]),
      ...record.proposals.map(({ notes }) => notes),
    ];
    for (const doc of docs) expect(checkRichDoc(doc)).toEqual({ ok: true, value: doc });
  });
});
