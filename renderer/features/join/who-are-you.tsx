// Asks a newcomer which of the listed people they are. A strip, which takes no focus: they may be typing already.

import { CircleUserRound } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import type { PersonId } from '../../../shared/domain/ids.ts';
import type { Question } from '../../../shared/domain/people/candidates.ts';
import { distinctName } from '../../../shared/domain/people/namesakes.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { followPeople, identify, identifyAlso } from '../../session/meeting/people/follow-people.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';
import { announce, useAnnouncement } from '../../ui/overlays/live-region.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import styles from './who-are-you.module.css';

/** No id has a colon. */
const NOT_LISTED = ':none';

/**
 * Asks the user which of the meeting's people they are. With `isInline`, the question stands where it is rendered, and not among
 * the meeting's notices. With `isHidden` it asks nothing, but still puts the user on the list of people.
 */
export function WhoAreYou(props: { readonly isInline?: boolean; readonly isHidden?: boolean }): ReactNode {
  const { isInline = false, isHidden } = props;
  const [services, open] = [useServices(), useOpenMeeting()];
  const [question, setQuestion] = useState<Question | null>(null);
  useEffect(() => followPeople(services, open, setQuestion), [services, open]);
  return question && !isHidden && <Choice question={question} isInline={isInline} />;
}

function Choice({
  question,
  isInline,
}: {
  readonly question: Question;
  readonly isInline: boolean;
}): ReactNode {
  const { candidates, likely } = question;
  const also = question.isFollowUp && likely;
  const [services, open, toasts] = [useServices(), useOpenMeeting(), useToasts()];
  const [picked, setPicked] = useState<PersonId | typeof NOT_LISTED | null>(null);
  const [isBusy, setBusy] = useState(false);
  useAnnouncement(t('people.who.spoken'));
  const items = [
    ...candidates.map((each) => ({
      id: each.id,
      label: distinctName(candidates, each),
      description: each.isClaimed ? t('people.who.claimed') : undefined,
    })),
    { id: NOT_LISTED, label: t('people.who.notListed') } as const,
  ];
  const value = items.find(({ id }) => id === picked)?.id ?? likely?.id ?? NOT_LISTED;
  const taken = candidates.find(({ id, isClaimed }) => id === value && isClaimed);
  const save = (answer: Promise<void>): void => {
    setBusy(true);
    answer
      .then(
        () => announce(t('people.who.done')),
        (error: unknown) => toasts.show({ text: errorText(error) }),
      )
      .finally(() => setBusy(false));
  };
  const confirm = (): void => save(identify(services, open, value === NOT_LISTED ? null : value));
  const label = also ? t('people.who.also', { name: also.name }) : t('people.who.question');
  const strip = (
    <Strip
      boxed={isInline}
      tone="accent"
      icon={<CircleUserRound />}
      actions={
        also ? (
          <>
            <Button
              size="sm"
              variant="primary"
              isDisabled={isBusy}
              onPress={() => save(identifyAlso(services, open, also, true))}
            >
              {t('people.who.me')}
            </Button>
            <Button
              size="sm"
              isDisabled={isBusy}
              onPress={() => save(identifyAlso(services, open, also, false))}
            >
              {t('people.who.notMe')}
            </Button>
          </>
        ) : (
          <>
            <Select
              label={t('people.who.question')}
              hideLabel
              size="sm"
              items={items}
              value={value}
              onChange={setPicked}
              className={styles.choice}
            />
            <Button size="sm" variant="primary" isDisabled={isBusy} onPress={confirm}>
              {t('people.who.confirm')}
            </Button>
          </>
        )
      }
    >
      <strong>{label}</strong>{' '}
      <span className={taken ? undefined : styles.hint}>
        {taken ? t('people.who.hintClaimed', { name: taken.name }) : t('people.who.hint')}
      </span>
    </Strip>
  );
  if (isInline) return <section aria-label={label}>{strip}</section>;
  return (
    <Notice kind="who-are-you" label={label}>
      {strip}
    </Notice>
  );
}
