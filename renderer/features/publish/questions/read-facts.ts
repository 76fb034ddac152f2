import { idOfType } from '../../../../shared/crdt/internals.ts';
import { listedUser } from '../../../../shared/doc/people/implied-presence.ts';
import { readClaims } from '../../../../shared/doc/people/read-claims.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRunSteps } from '../../../../shared/doc/runners.ts';
import { entityOf, rootOf } from '../../../../shared/doc/schema.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { writerOfField } from '../../../../shared/doc/values.ts';
import { readWriters } from '../../../../shared/doc/writers.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { User } from '../../../../shared/domain/people/known-people.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { lastingConflicts } from '../../../session/meeting/lasting-conflicts.ts';
import type { OpenMeeting } from '../../../session/meeting/open-meeting.ts';
import type { Facts } from './question.ts';

/** Reads who used the timer, who typed minutes, who took attendance, and where edits conflict. A record holds none of these. */
export function readFacts(doc: OpenMeeting['doc'], me: User): Facts {
  const { people, days } = readMeeting(doc);
  const personOf = (user: string | null, name: string): PersonId | undefined =>
    listedUser(doc, people, user === me.user ? me : { user: user ?? '', name })?.id;
  const writers = readWriters(doc);
  const items = agendaItems(days).map(({ id }) => id);
  const ticks = [...rootOf(doc, 'attendance').keys()].flatMap((id) => {
    const span = entityOf(doc, 'attendance', id);
    const made = span && !span.has('seenAt') && idOfType(span);
    return made ? { id, client: made.client, entry: span.get('person') } : [];
  });
  const byClient = Map.groupBy(ticks, ({ client }) => client);
  return {
    ticks: new Map(
      ticks.map(({ id, client, entry }) => {
        const { user = null, name = '' } = writers.get(client) ?? {};
        const isOnlyOwn = byClient.get(client)?.length === 1 && personOf(user, name) === entry;
        return [id, { client, name, entry, isOnlyOwn }];
      }),
    ),
    kindWriters: new Map(people.map(({ id }) => [id, writerOfField(entityOf(doc, 'people', id), 'kind')])),
    me: personOf(me.user, me.name),
    joined: Object.entries(readClaims(doc)).flatMap(([user, { name, visitedOn }]) =>
      visitedOn ? [] : (personOf(user, name) ?? []),
    ),
    presses: readRunSteps(doc).flatMap(({ user, by, at, presses }) => {
      const person =
        presses.some(({ type }) => ['start', 'next', 'end'].includes(type)) && personOf(user, by);
      return person ? { person, at } : [];
    }),
    writers: items.flatMap((item) => {
      const text = itemText(doc, item, 'minutes');
      const spans = text?.length ? layoutOf(text).lines.flatMap((line) => line.spans) : [];
      return [...new Set(spans.map(({ client }) => client))].flatMap((client) => {
        const writer = writers.get(client);
        return writer ? { item, person: personOf(writer.user, writer.name) ?? null } : [];
      });
    }),
    conflicts: lastingConflicts(doc, items),
  };
}
