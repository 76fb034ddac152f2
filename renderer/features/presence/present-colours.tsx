import { type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import { listedName } from '../../../shared/doc/people/read-claims.ts';
import type { PeerColour } from '../../../shared/domain/people/peer-colour.ts';
import { useMeeting, useOpenMeeting, usePeopleHere } from '../../session/meeting/meeting-context.tsx';
import { isPresent } from '../../session/meeting/people/use-people.ts';
import { useServices } from '../../session/services.tsx';
import { PresentColours } from '../../ui/display/avatar.tsx';

/** Gives every avatar of somebody who is present the colour of their caret, also as a presenter or an assignee. */
export function PresentColoursProvider({ children }: { readonly children: ReactNode }): ReactNode {
  const { doc, sync } = useOpenMeeting();
  const { me } = useServices();
  const listed = useMeeting(({ people }) => people);
  const own = useStore(sync.people, ({ ownColour }) => ownColour);
  const present = [...usePeopleHere().filter(isPresent), { user: me.user, name: me.name, colour: own }];
  // As text, so that avatars render again only when a colour changes.
  const entries = JSON.stringify(
    present.flatMap((person) =>
      person.colour
        ? [person.name, listedName(doc, listed, person)].map((name) => [name, person.colour])
        : [],
    ),
  );
  const colours = useMemo(() => new Map<string, PeerColour>(JSON.parse(entries)), [entries]);
  return <PresentColours value={colours}>{children}</PresentColours>;
}
