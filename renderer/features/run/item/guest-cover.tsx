// Stands in for a confidential item on a guest's page, until they ask for it. It is a courtesy and no protection.

import { Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { guestStateOf } from '../../../session/meeting/people/guests.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Empty } from '../../../ui/display/empty.tsx';

export function GuestCover(props: {
  readonly item: ItemId;
  readonly isWithheld: boolean;
  /** The cover is all that the page shows, so it carries the page's heading. */
  readonly isPage?: boolean;
  readonly children: ReactNode;
}): ReactNode {
  const { item } = props;
  const store = guestStateOf(useOpenMeeting());
  const isOpened = useStore(store, ({ opened }) => opened.includes(item));
  if (!props.isWithheld || isOpened) return props.children;
  const open = (): void => {
    store.setState(({ opened }) => ({ opened: [...opened, item] }));
    requestCaret('change');
  };
  return (
    <>
      {props.isPage && <h1 className="visually-hidden">{t('common.minutes')}</h1>}
      <Empty
        icon={<Lock size={20} />}
        title={t('people.guests.cover.title')}
        text={t('people.guests.cover.text')}
        action={<Button onPress={open}>{t('people.guests.cover.open')}</Button>}
      />
    </>
  );
}
