// A command in a meeting that is not open here: the task report writes into the minutes this way. The meeting is opened for
// as long as it takes. Other windows in which it is open get the change from the disk, and send it on if they are in its room.

import type * as Y from 'yjs';
import { LimitError } from '../../../shared/base/limit-error.ts';
import { fail, ok, type Result } from '../../../shared/base/result.ts';
import { erasuresOf } from '../../../shared/doc/schema.ts';
import { checkVersion, upgrade } from '../../../shared/doc/upgrade.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { t, translate } from '../../../shared/i18n/translate.ts';
import { derive } from '../../storage/lists/derived.ts';
import { storageError } from '../../storage/log/open-error.ts';
import type { Services } from '../services.tsx';
import { type Clock, changesRecord, EXCEPTIONS, type Exception, needsWholeCopy } from './gate.ts';
import { describeDamage } from './health.ts';
import { type Act, breaksLock } from './lock.ts';
import { noteOwnWriting } from './note-writer.ts';
import { isArriving, isReadOnly } from './rooms/room-memory.ts';
import { readMemory } from './rooms/shared-meetings.ts';
import { BOOKKEEPING } from './rooms/unsent.ts';

export type EditServices = Pick<Services, 'library' | 'newId' | 'me'> & Clock;

export interface StoredEdit {
  /** Others have the meeting too; they get the change through background sync. */
  readonly shared: boolean;
}

/**
 * Runs `act` in a meeting, unless it is deleted or `act` would change minutes that are locked or on record. Only a named
 * `exception` passes the gate. Fails with a reason for the user.
 */
export type EditMeeting = (
  meeting: MeetingId,
  act: Act,
  exception?: Exception,
) => Promise<Result<StoredEdit, string>>;

/** The same for a person's own edit in the page of the open meeting, which only the lock stops. Its session saves and sends. */
export function editOpen(doc: Y.Doc): EditMeeting {
  return async (_, act) => {
    if (breaksLock(doc, act)) return fail(t('app.edit.locked'));
    return act(doc) ? ok({ shared: false }) : fail(t('app.edit.gone'));
  };
}

/** One after the other: each then sees, and keeps in the registers, what the one before it did. */
let last: Promise<unknown> = Promise.resolve();

/**
 * The same in a meeting that is not open here; resolves when the change is on the disk. Where the disk refuses, it is kept in
 * memory and tried again; every other failure leaves the meeting as it was.
 */
export function editStored(services: EditServices): EditMeeting {
  return (id, act, exception) => {
    const edit = last.then(() => openAndEdit(services, id, act, exception));
    last = edit.catch(() => undefined);
    return edit;
  };
}

/** Edits any meeting from the page of `open`, if there is one. An undo that outlives that meeting's session goes to the disk. */
export function editFrom(
  services: EditServices,
  open: { readonly id: MeetingId; readonly doc: Y.Doc; mayEdit(): boolean } | null,
): EditMeeting {
  return (id, act, exception) => {
    const edit = id === open?.id && open.mayEdit() ? editOpen(open.doc) : editStored(services);
    return edit(id, act, id === open?.id ? 'correction' : exception);
  };
}

async function openAndEdit(
  services: EditServices,
  id: MeetingId,
  act: Act,
  exception: Exception | undefined,
): Promise<Result<StoredEdit, string>> {
  const passesLock = exception !== undefined && EXCEPTIONS[exception].passesLock;
  const opened = await services.library.open(id);
  if (!opened.ok) {
    const { code, reason } = opened.error;
    return fail(code === 'damaged' ? t('app.open.recoverFirst') : translate(reason));
  }
  const stored = opened.value;
  const { doc } = stored;
  try {
    const memory = await readMemory(services.library, id);
    await stored.catchUp();
    if (isReadOnly(memory.room)) return fail(t('app.edit.viewOnly'));
    if (!passesLock && (await services.library.isDeleted(id))) return fail(t('app.readOnly.meeting-deleted'));
    const refusal = refusalOf(doc);
    if (refusal) return fail(refusal);
    if (!exception && needsWholeCopy(doc, isArriving(memory), act)) return fail(t('app.open.notSynced'));
    upgrade(doc);
    if (!passesLock && breaksLock(doc, act)) return fail(t('app.edit.locked'));
    if (!exception && changesRecord(services, doc, act)) return fail(t('app.edit.onRecord'));
    const offWriting = noteOwnWriting(doc, () => services.me);
    let hasWork = false;
    const onUpdate = (_: Uint8Array, origin: unknown): void => {
      hasWork ||= !BOOKKEEPING.has(origin);
    };
    doc.on('update', onUpdate);
    const erasures = erasuresOf(doc).length;
    const found = act(doc);
    doc.off('update', onUpdate);
    offWriting();
    if (!found) return fail(t('app.edit.gone'));
    const { problem } = await stored.settled();
    if (problem) return fail(t('app.edit.retrying', { problem: t(`app.save.problem.${problem.code}`) }));
    // Background sync may have written to it meanwhile.
    await stored.catchUp();
    await stored.putDerived(derive(id, doc, services.now()));
    const shared = await noteUnsent(services, id, hasWork);
    if (erasuresOf(doc).length > erasures && !(await stored.erased()))
      return fail(t('history.erase.notStored'));
    return ok({ shared });
  } catch (error) {
    if (error instanceof LimitError) return fail(translate(error.reason));
    console.error(error);
    return fail(translate(storageError(error).reason));
  } finally {
    await stored.close();
  }
}

/** Why nothing may be written into the document; '' where nothing speaks against it. */
function refusalOf(doc: Y.Doc): string {
  switch (checkVersion(doc)) {
    case 'newer':
      return t('app.readOnly.newer-version');
    case 'empty':
      return t('app.open.notSynced');
    default: {
      const wrong = describeDamage(doc);
      return wrong && t('app.edit.repairFirst', { problem: wrong });
    }
  }
}

/** Counts work as a change that nobody else has, until the meeting has been connected. Whether it is shared at all. */
async function noteUnsent(
  { library, newId }: EditServices,
  id: MeetingId,
  hasWork: boolean,
): Promise<boolean> {
  if (!(await readMemory(library, id)).room) return false;
  if (!hasWork) return true;
  await library.settings.update(`room:${id}`, (memory) =>
    memory.room ? { ...memory, unsent: { ...memory.unsent, [newId()]: 1 } } : memory,
  );
  return true;
}
