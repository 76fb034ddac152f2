import { editItem } from '../../../../shared/doc/commands/items.ts';
import { command } from '../../../../shared/doc/entity.ts';
import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { message, UserError } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { Services } from '../../services.tsx';
import { addAfter } from '../agenda/add-after.ts';
import { splitLength } from '../agenda/quick-entry.ts';
import type { OpenMeeting } from '../open-meeting.ts';
import { orThrow } from './or-throw.ts';
import { homeOf, type OwnSession } from './use-closed.ts';

/** Adds an item for the readers of `session`. It is closed while it has no title, so the open meeting never holds a word of it. */
export async function addClosedAfter(
  open: OpenMeeting,
  services: Services,
  {
    after,
    times,
    session,
  }: { readonly after: ItemId; readonly times: TimeFormat; readonly session: OwnSession },
  line: string,
): Promise<ItemId> {
  const { title, duration } = splitLength(line);
  const place = { after, now: open.sync.clock.now(), isConfidential: true };
  const item = command(open.doc, () => {
    const added = addAfter(open.doc, { ...services, times }, place, t('closed.session'));
    const id = added.ok ? added.value : null;
    if (id) editItem(open.doc, id, { title: '', duration });
    return id;
  });
  if (!item) throw new UserError(message('closed.refused.gone'));
  await orThrow(
    open.closed.close(
      item,
      [...session.readers, ...session.awaited].map(({ id }) => id),
    ),
  );
  const home = homeOf(open, item);
  if (!home || home === open) throw new UserError(message('closed.refused.not-saved'));
  editItem(home.doc, item, { title });
  return item;
}
