// A version that a release published states the facts that it stated then. The expected lines are from exports by 0.9.0,
// which still printed each version in the layout of its own release.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { openVersion } from '../../../shared/publish/versions/open-version.ts';
import { present } from '../doc/peers.ts';
import { exportedText, reopen } from './export-samples.ts';

/** Lines with a time, people's attendance, a quorum, a vote, a day or an item that is left out or was not reached. */
const FACT =
  /\d\d:\d\d|^- \*\*(?:Date|Present|Attendees|Guests|Absent|No roll call|Quorum):|^## Day|in the room|^\*\*(?:Carried|Lost|Not reached)|Confidential item/;

const VERSIONS = [
  {
    file: '881e2861/meeting.json',
    revision: 1,
    facts: [
      'Date: 21 December 2026',
      'Time: 10:00–10:03 (planned 10:00–10:30) Berlin, CET (UTC+1)',
      'Present: Marit Solberg, Tomas Reyes',
      // 0.3.0 wrote "Quorum present:" for "Met,".
      'Quorum: Met, 2 of 2 voting members, 2 needed',
      '10:00 (planned 10:00–10:05)',
      '10:00–10:01 (planned 10:05–10:20)',
      '2 in the room',
      '10:01–10:03 (planned 10:20–10:30)',
      'Carried: 2 for, 0 against, 0 abstentions (2 needed: two thirds of the votes cast)',
      'The meeting closed at 10:03 on 21 December 2026.',
    ],
  },
  {
    file: 'd6bd50ea/meeting.json',
    revision: 2,
    // This meeting was edited after it was published.
    isAmended: true,
    facts: [
      'Date: 29 December 2026',
      'Time: 21:04–21:06 (planned 21:00–21:20) Berlin, CET (UTC+1)',
      'Present: Ilse Varga, Bruno Okafor, Nuria Lind',
      'Quorum: Met, 25 of 40 voting members (7 by proxy), 21 needed',
      '21:04–21:05 (planned 21:00–21:10)',
      '21:05–21:06 (planned 21:10–21:20)',
      'Lost: 15 for, 9 against, 1 abstention (16 needed: two thirds of the votes cast)',
      'The meeting closed at 21:06 on 29 December 2026.',
    ],
  },
  {
    file: 'd4c33b5c/week-1.json',
    revision: 3,
    facts: [
      'Date: 1 December 2026',
      'Time: 18:00–18:10 Berlin, CET (UTC+1)',
      'Present: Ilse Varga (IVA), Bruno Okafor (BOK), Tove Brandt',
      '18:00–18:10',
      'The meeting closed at 18:10 on 1 December 2026.',
    ],
  },
  {
    file: '2e3fbcd7/week-1.json',
    revision: 4,
    facts: [
      'Date: 1 December 2026',
      'Time: 10:00–10:28 (planned 10:00–10:30) Berlin, CET (UTC+1)',
      'Present: Ilse Varga, Bruno Okafor, Tove Brandt',
      '10:00–10:07 (planned 10:00–10:10)',
      '10:07–10:21 (planned 10:10–10:20)',
      '3. Confidential item',
      'The meeting closed at 10:28 on 1 December 2026.',
    ],
  },
  {
    file: 'b22b09d0/meeting.json',
    revision: 5,
    facts: [
      'Date: 28–30 Dec 2026',
      'Attendees: Ilse Varga, Bruno Okafor, Tove Brandt (not Mon)',
      'Guests: Noor Aziz (item 2.1)',
      'No roll call: Wed',
      'Day 1, Monday 28 December',
      '09:00–09:58 (planned 09:00–10:00)',
      '09:00–09:25 (planned 09:00–09:20)',
      '09:25–09:58 (planned 09:20–09:40)',
      'Day 2, Tuesday 29 December',
      '09:00–09:55 (planned 09:00–09:40)',
      '09:00–09:20',
      '2.2 Confidential item',
      '09:40–09:55',
      'Day 3, Wednesday 30 December',
      '09:00–09:25 (planned 09:00–09:20)',
      '09:00–09:25 (planned 09:00–09:20)',
      'Not reached',
      'The meeting closed at 09:25 on 30 December 2026.',
    ],
  },
  {
    file: 'e2220fb7/meeting.json',
    revision: 6,
    facts: [
      'Date: 4 January 2027',
      'Time: 16:12–16:13 Berlin, CET (UTC+1)',
      'Attendees: Tove Brandt, Noor Aziz',
      '16:12',
      '16:12–16:13',
      '16:13',
      'The meeting closed at 16:13 on 4 January 2027.',
    ],
  },
  {
    file: '37cee029/week-1.json',
    revision: 7,
    facts: [
      'Date: 5 January 2027',
      'Time: 11:37–11:38 Berlin, CET (UTC+1)',
      'Present: Ilse Marten, Tove Brandt, Nils Ek',
      'Not reached · Nils Ek',
      '11:37',
      '11:37–11:38',
      'The meeting closed at 11:38 on 5 January 2027.',
    ],
  },
];

test.for(VERSIONS)('the version in $file states the same facts', async (version) => {
  const { file, revision, facts, isAmended = false } = version;
  const bytes = readFileSync(new URL(`../../fixtures/released-${file}`, import.meta.url));
  const today = reopen(file, bytes).record;
  const opened = openVersion(today, present(versionsOf(today.publications)[0]));
  if (!opened.ok) throw new Error(opened.error.key);
  const { record, options } = opened.value;
  const lines = (await exportedText('readable', record, options))
    .split('\n')
    .filter((line) => FACT.test(line));
  expect(lines.map((line) => line.replace(/^(?:-|#+) |[*_]/g, '').replace(/\s/g, ' '))).toEqual(facts);
  expect([record.asVersion?.revision, latestPublished(today)?.isAmended]).toEqual([revision, isAmended]);
});
