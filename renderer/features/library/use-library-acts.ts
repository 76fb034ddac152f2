// What a person can do in the library, each ending in an open meeting, a question or an undo. Shared by Home, keys and
// menus.

import { useMemo } from 'react';
import { createMeeting } from '../../../shared/doc/commands/meeting.ts';
import { addEmptyDay, startWithoutAgenda } from '../../../shared/doc/commands/quick-start.ts';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { deleteMeeting } from '../../session/delete-meeting.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/toast.tsx';
import type { LibraryQuestion, TemplateSource } from './library-question.ts';

export interface LibraryActs {
  /** Creates a meeting and starts it. */
  readonly startNow: () => void;
  readonly newMeeting: () => void;
  /** Asks when it is to be. */
  readonly newFrom: (source: TemplateSource) => void;
  readonly showTemplates: () => void;
  readonly importFile: () => void;
  readonly join: () => void;
  readonly openSample: () => void;
  /** Asks when the copy is to be, and what it takes along. */
  readonly duplicate: (id: MeetingId) => void;
  /** Creates the meeting after this one, with its agenda and open actions. */
  readonly planNext: (id: MeetingId) => void;
  readonly saveAsTemplate: (id: MeetingId) => void;
  /** A copy of a template as one's own, open to be changed. */
  readonly adaptTemplate: (source: TemplateSource) => void;
  readonly remove: (id: MeetingId, title: string) => void;
  /** Brings back a deleted one. */
  readonly restore: (id: MeetingId, title: string) => void;
}

export interface LibraryActsDeps {
  /** Opens the plan of a meeting that has just been made. */
  readonly onMade: (id: MeetingId) => void;
  readonly onStarted: (id: MeetingId, item: ItemId) => void;
  readonly onAsk: (question: LibraryQuestion) => void;
  readonly onTemplates: () => void;
  readonly onImport: (source: OpenedFile) => void;
  readonly onJoin: () => void;
}

export function useLibraryActs(deps: LibraryActsDeps): LibraryActs {
  const { onMade, onStarted, onAsk, onTemplates, onImport, onJoin } = deps;
  const services = useServices();
  const { show } = useToasts();
  return useMemo(() => {
    const { library, host, now, ownZone, newId, me } = services;
    const told = (act: () => Promise<void>, failed: string) => () => {
      act().catch((error: unknown) => {
        console.error(error);
        show({ text: `${failed} ${error instanceof Error ? error.message : ''}`.trim(), tone: 'warn' });
      });
    };
    const remove = (id: MeetingId, title: string) =>
      told(async () => {
        const { problem, unsent, restore } = await deleteMeeting(services, id);
        const undo = told(restore, 'The meeting could not be brought back.');
        const lost = unsent === 1 ? '1 change' : `${unsent} changes`;
        const words = `Deleted ${title || 'Untitled meeting'}${unsent > 0 ? `, with ${lost} nobody else has yet` : ''}`;
        show({ text: problem ? `${words}. What it had taken over stays deferred: ${problem}` : words, undo });
      }, 'The meeting could not be deleted.')();
    return {
      startNow: told(async () => {
        const at = now();
        let item: ItemId | null = null;
        const id = await library.create((doc) => {
          createMeeting(doc, {
            title: `Meeting on ${formatDate(wallTime(at, ownZone).date, 'long')}`,
            timeZone: ownZone,
            createdAt: at,
          });
          item = startWithoutAgenda(doc, newId, { at, by: me.name, zone: ownZone });
        });
        if (item) onStarted(id, item);
      }, 'The meeting could not be started.'),
      newMeeting: told(async () => {
        const fields = { title: '', timeZone: ownZone, createdAt: now() };
        onMade(
          await library.create((doc) => {
            createMeeting(doc, fields);
            addEmptyDay(doc, newId, wallTime(fields.createdAt, ownZone).date);
          }),
        );
      }, 'The meeting could not be made.'),
      newFrom: (source) => onAsk({ kind: 'new-from', source }),
      showTemplates: onTemplates,
      importFile: told(async () => {
        const file = await host.openFile();
        if (file) onImport(file);
      }, 'The file could not be read.'),
      join: onJoin,
      openSample: told(async () => {
        const { createSample } = await import('./create-sample.ts');
        onMade(await createSample(services));
      }, 'The sample meeting could not be made.'),
      duplicate: (id) => onAsk({ kind: 'duplicate', id }),
      planNext: (id) =>
        told(async () => {
          const { planNextStored } = await import('../../session/series/plan-next.ts');
          onMade(await planNextStored(services, id));
        }, 'The next meeting could not be created.')(),
      saveAsTemplate: (id) =>
        told(async () => {
          const { readSource, saveTemplate } = await import('./make-meetings.ts');
          const source = await readSource(services, { kind: 'own', id });
          const template = await saveTemplate(services, source);
          const undo = told(() => library.remove(template), 'The template could not be taken back.');
          show({ text: `Saved as a template: ${source.title || 'Untitled meeting'}`, undo });
        }, 'The template could not be made.')(),
      adaptTemplate: (from) =>
        told(async () => {
          const { readSource, saveTemplate } = await import('./make-meetings.ts');
          onMade(await saveTemplate(services, await readSource(services, from)));
        }, 'The template could not be copied.')(),
      remove,
      restore: (id, title) =>
        told(async () => {
          await library.restore(id);
          show({ text: `Restored ${title}`, tone: 'ok' });
        }, 'The meeting could not be brought back.')(),
    };
  }, [services, show, onMade, onStarted, onAsk, onTemplates, onImport, onJoin]);
}
