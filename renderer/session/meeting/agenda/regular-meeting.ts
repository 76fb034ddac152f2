// Gives a team that has met without a rhythm a regular meeting, in the same series.

import { addItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { removePerson } from '../../../../shared/doc/commands/people.ts';
import { IMPORTED } from '../../../../shared/doc/origins.ts';
import { joinLists } from '../../../../shared/doc/people/join-lists.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { setStandingAgenda, setStandingItems } from '../../../../shared/doc/series/agenda.ts';
import { setInboxSince, setMembership } from '../../../../shared/doc/series/plan.ts';
import { readRules, setRule, setRules } from '../../../../shared/doc/series/rules.ts';
import { BLANK_BLOCK, BLANK_DAY, BLANK_RECORD_ITEM } from '../../../../shared/domain/fields/tables.ts';
import type { BlockId, DayId, ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import type { RecordItem } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { wasStarted } from '../../../../shared/domain/run/run-log.ts';
import type { Recurrence } from '../../../../shared/domain/series/recurrence.ts';
import type { RegularMeeting } from '../../../../shared/domain/series/series-plan.ts';
import { REVIEW_ID, REVIEW_TITLES, reviewItemOf } from '../../../../shared/domain/series/standing.ts';
import { shownLanguage } from '../../../../shared/i18n/translate.ts';
import type { Revert } from '../../series/change-following.ts';
import { storedPeople } from '../../series/merge-series.ts';
import { type Held, setRepeat } from '../../series/repeat.ts';
import { editDocument, type SeriesServices } from '../../series/series-services.ts';
import { splitLength } from './quick-entry.ts';

/** The series keeps its people, except guests, and gets a new standing agenda. Its meetings keep theirs. */
export async function addRegularMeeting(
  services: SeriesServices,
  series: MeetingId,
  { title, date, start, rule, agenda }: RegularMeeting,
): Promise<Revert> {
  const { newId } = services;
  const before = await services.library.read(series);
  const language = before.meta.language ?? before.meta.seriesLanguage ?? shownLanguage();
  const typed = agenda
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line): RecordItem => ({ id: newId() as ItemId, ...BLANK_RECORD_ITEM, ...splitLength(line) }));
  const review: RecordItem = { id: REVIEW_ID, ...BLANK_RECORD_ITEM, title: REVIEW_TITLES[language] };
  const items = (reviewItemOf(typed) ? typed : [review, ...typed]).map((item, at) =>
    at === 0 ? { ...item, start } : item,
  );
  const day = { id: newId() as DayId, ...BLANK_DAY, date };
  const days = [{ ...day, blocks: [{ id: newId() as BlockId, ...BLANK_BLOCK, items }] }];
  let rules: ReturnType<typeof readRules>['rules'] = [];
  await editDocument(services, series, (doc) => {
    rules = readRules(doc).rules;
    const record = readRecord(doc);
    for (const { id, kind } of record.people) if (kind === 'guest') removePerson(doc, id);
    setStandingItems(doc, { ...record, meta: { ...record.meta, title }, logistics: [], days });
    return setRule(doc, date, rule);
  });
  return () =>
    editDocument(services, series, (doc) => setStandingAgenda(doc, before) && setRules(doc, rules));
}

/**
 * Makes a meeting repeat for a team that has met before, and gives it their people and a review. `team` is a series without
 * a rule, or a meeting without a series.
 */
export async function repeatForTeam(
  services: SeriesServices,
  meeting: Held,
  team: MeetingRegister,
  rule: Recurrence,
  standing: ReadonlySet<ItemId>,
): Promise<void> {
  const { doc, id } = meeting;
  joinLists(doc, await storedPeople(services, team.meeting), true);
  const { days, run, meta, publications } = readRecord(doc);
  const block = days[0]?.blocks[0];
  if (block && !wasStarted(run) && !reviewItemOf(agendaItems(days))) {
    const title = REVIEW_TITLES[meta.language ?? shownLanguage()];
    addItem(doc, () => REVIEW_ID, block.id, { title }, block.items[0]?.start == null ? 0 : 1);
  }
  if (team.kind) {
    await editDocument(services, team.meeting, (to) => setMembership(to, [id], true));
    // Exports show the series' name, and published minutes must read as published.
    const named = { seriesId: team.meeting, ...(publications.length === 0 && { series: team.series }) };
    doc.transact(() => editMeta(doc, named), IMPORTED);
  }
  const series = await setRepeat(services, meeting, rule, standing);
  const since = [team.firstDay, days[0]?.date].sort()[0];
  if (!team.kind)
    await editDocument(
      services,
      series,
      (to) => setMembership(to, [team.meeting], true) && (!since || setInboxSince(to, since)),
    );
}
