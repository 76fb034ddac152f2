// Whoever writes "@me" before they have given a name is listed under that word, until their name can replace it.

import { editPerson, mergePeople } from '../../../../shared/doc/commands/people.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { ownPersonId } from '../../../../shared/domain/people/claims.ts';
import { findByName, meansWriter } from '../../../../shared/domain/people/person-search.ts';
import type { Registers } from '../../../../shared/domain/series/series-registers.ts';
import { cleanName } from '../../identity.ts';
import { type EditServices, editStored } from '../../library/edit-stored.ts';

/** In past meetings too, but approved minutes stay as they are. Where the name is listed already, the two become one. */
export async function nameOwnEntries(
  services: EditServices,
  { registers, series }: Registers,
): Promise<void> {
  const [own, name] = [ownPersonId(services.me.user), cleanName(services.me.name)];
  if (name === '' || meansWriter(name)) return;
  for (const { meeting, people } of [...series, ...registers]) {
    if (!people.some((person) => person.id === own && meansWriter(person.name))) continue;
    await editStored(services)(meeting, (doc) => {
      const listed = findByName(readMeeting(doc).people, name);
      return listed ? mergePeople(doc, own, listed.id) : editPerson(doc, own, { name });
    });
  }
}
