import { t } from '../../../../shared/i18n/translate.ts';
import { useIsOffline, usePeopleDetails } from '../../../session/meeting/meeting-context.tsx';
import { markOf, useSeconds } from '../../../session/meeting/people/use-people.ts';
import { useServices } from '../../../session/services.tsx';
import { PersonRow } from './person-row.tsx';

/** Oneself, then everybody who is or was here: how they are connected and what they have. */
export function PeopleRows() {
  const people = usePeopleDetails();
  const isCutOff = useIsOffline();
  const { me } = useServices();
  const now = useSeconds(true);
  return (
    <ul>
      <PersonRow
        name={me.name || t('common.you')}
        words={me.name ? t('share.person.self') : t('share.thisDevice')}
      />
      {people.map((person) => (
        <PersonRow
          key={person.user}
          name={person.name}
          person={person}
          now={now}
          isCutOff={isCutOff}
          mark={markOf(people, person.user)}
        />
      ))}
    </ul>
  );
}
