// Who an entry is: the user's own, or the same person as another entry.

import { mergedEntries, mergePeople, separatePerson } from '../../../../shared/doc/commands/people.ts';
import { entriesGivenUp, personOfUser } from '../../../../shared/doc/people/read-claims.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { ownPersonId } from '../../../../shared/domain/people/claims.ts';
import { distinctName, pickerHint } from '../../../../shared/domain/people/namesakes.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { identify } from '../../../session/meeting/people/follow-people.ts';
import { useClaims } from '../../../session/meeting/people/use-claims.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { usePlan, usePlanPeople } from '../plan-context.tsx';
import styles from './people.module.css';

export function PersonIdentity({ person }: { readonly person: Person }) {
  const { doc, undoable } = usePlan();
  const { list, byId } = usePlanPeople();
  const [services, open, toasts] = [useServices(), useOpenMeeting(), useToasts()];
  const givenUp = entriesGivenUp(useClaims());
  const isMe = personOfUser(doc, list, services.me.user)?.id === person.id;
  const name = distinctName(list, person);
  const others = list.filter(({ id }) => id !== person.id);
  const merge = (id: PersonId): void => {
    const into = byId.get(id);
    if (into)
      undoable(t('people.merge.done', { name, into: distinctName(list, into) }), () =>
        mergePeople(doc, person.id, id),
      );
  };
  const toggleMe = (): void => {
    identify(services, open, isMe ? null : person.id).catch((error: unknown) =>
      toasts.show({ text: errorText(error) }),
    );
  };
  return (
    <div className={styles.identity}>
      {person.id === ownPersonId(services.me.user) && isMe ? null : (
        <Button size="sm" onPress={toggleMe}>
          {t(isMe ? 'people.who.notMe' : 'people.who.me')}
        </Button>
      )}
      {others.length > 0 && (
        <Select
          label={t('people.merge.label', { name })}
          hideLabel
          size="sm"
          placeholder={t('people.merge.into')}
          items={others.map((each) => ({
            id: each.id,
            label: each.name,
            description: pickerHint(list, each),
          }))}
          value={null}
          onChange={merge}
          className={styles.merge}
        />
      )}
      {mergedEntries(doc, person)
        .filter(({ id }) => !givenUp.has(id))
        .map(({ id, name }) => (
          <Button
            key={id}
            size="sm"
            onPress={() => undoable(t('people.merge.separated', { name }), () => separatePerson(doc, id))}
          >
            {t('people.merge.separate', { name })}
          </Button>
        ))}
    </div>
  );
}
