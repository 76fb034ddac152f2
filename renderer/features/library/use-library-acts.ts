// The commands on the list of meetings. Each ends by opening a meeting, asking a question or offering Undo. Shared by Home,
// shortcuts and menus.

import { useMemo, useRef } from 'react';
import { createMeeting } from '../../../shared/doc/commands/meeting.ts';
import { addEmptyDay, startWithoutAgenda } from '../../../shared/doc/commands/quick-start.ts';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { deleteMeeting } from '../../session/library/delete-meeting.ts';
import { listedDay } from '../../session/library/meeting-times.ts';
import { listMeetings } from '../../session/library/read-library.ts';
import { useServices } from '../../session/services.tsx';
import { isSecondClick } from '../../ui/controls/second-click.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { useToasts } from '../../ui/overlays/toast.tsx';
import type { LibraryQuestion, TemplateSource } from './library-question.ts';
import type { MeetingSummary } from './meeting-summary.ts';

export interface LibraryActs {
  /** Creates a meeting and starts it. */
  readonly startNow: () => void;
  readonly newMeeting: () => void;
  /** Asks when it is to be. */
  readonly newFrom: (source: TemplateSource) => void;
  readonly showTemplates: () => void;
  readonly importFile: () => void;
  readonly join: () => void;
  readonly openWeeklySample: () => void;
  /** Opens the sample of three days. */
  readonly openSample: () => void;
  /** Asks when the copy is to be, and what it takes along. */
  readonly duplicate: (id: MeetingId) => void;
  /** Skips a meeting of a series, for everybody. */
  readonly skip: (meeting: MeetingSummary) => void;
  readonly saveAsTemplate: (id: MeetingId) => void;
  /** A copy of a template as one's own, open to be changed. */
  readonly adaptTemplate: (source: TemplateSource) => void;
  readonly remove: (id: MeetingId, title: string) => void;
  /** Brings back a deleted one; a series, with what was deleted with it. */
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
  const underWay = useRef(new Set<string>()).current;
  return useMemo(() => {
    const { library, host, now, ownZone, newId, me } = services;
    const told = (act: () => Promise<unknown>, failed: string) => () => {
      act().catch((error: unknown) => {
        console.error(error);
        show({ text: `${failed} ${errorText(error)}`.trim(), tone: 'warn' });
      });
    };
    /** For what makes a meeting or a template: a double click, or a second press before it is done, makes no second one. */
    const once = (name: string, act: () => Promise<void>, failed: string): (() => void) =>
      told(async () => {
        if (underWay.has(name) || isSecondClick()) return;
        underWay.add(name);
        await act().finally(() => underWay.delete(name));
      }, failed);
    const opensField = (name: string, act: () => Promise<void>, failed: string): (() => void) =>
      once(
        name,
        () => {
          const work = act();
          holdTyping({ work, changesView: true });
          return work;
        },
        failed,
      );
    const isInSeries = async (id: MeetingId): Promise<boolean> =>
      (await listMeetings(library)).some((each) => each.id === id && each.seriesId);
    const deleteNow = async (
      id: MeetingId,
      title: string,
      moveBack?: () => Promise<unknown>,
    ): Promise<void> => {
      if (await isInSeries(id)) {
        if (!(await (await import('../../session/series/keep-marks.ts')).keepMarks(services, id)))
          throw new UserError(message('library.failed.marksNeeded'));
        await (await import('../../session/series/follow-up.ts')).keepUpdates(services, id);
      }
      const unsent = await deleteMeeting(services, id);
      const undo = told(() => library.restore(id).then(moveBack), t('library.failed.restore'));
      show({ text: t('library.toast.deleted', { title, unsent }), undo });
    };
    const remove = (id: MeetingId, name: string) =>
      told(async () => {
        const title = name || t('common.untitledMeeting');
        const tasks = (await isInSeries(id)) && (await import('../../session/series/rescue-tasks.ts'));
        const count = tasks ? await tasks.countMovableTasks(services, id) : 0;
        if (!tasks || count === 0) return deleteNow(id, title);
        const answer = (movesTasks: boolean): void =>
          told(
            async () => deleteNow(id, title, movesTasks ? await tasks.rescueTasks(services, id) : undefined),
            t('library.failed.delete'),
          )();
        const hasClosedSession = await tasks.hasClosedSession(services, id);
        onAsk({ kind: 'delete', title, count, hasClosedSession, answer });
      }, t('library.failed.delete'))();
    return {
      startNow: opensField(
        'start',
        async () => {
          const at = now();
          let item: ItemId | null = null;
          const id = await library.create((doc) => {
            createMeeting(doc, {
              title: t('library.defaultTitle', { date: formatDate(wallTime(at, ownZone).date, 'long') }),
              timeZone: ownZone,
              createdAt: at,
            });
            item = startWithoutAgenda(doc, newId, {
              title: t('run.firstItem'),
              at,
              by: me.name,
              user: me.user,
              zone: ownZone,
            });
          });
          if (item) onStarted(id, item);
        },
        t('library.failed.start'),
      ),
      newMeeting: opensField(
        'new',
        async () => {
          const fields = { title: '', timeZone: ownZone, createdAt: now() };
          onMade(
            await library.create((doc) => {
              createMeeting(doc, fields);
              addEmptyDay(doc, newId, wallTime(fields.createdAt, ownZone).date);
            }),
          );
        },
        t('library.failed.create'),
      ),
      newFrom: (source) => {
        holdTyping();
        onAsk({ kind: 'new-from', source });
      },
      showTemplates: onTemplates,
      importFile: told(async () => {
        const file = await host.openFile();
        if (file) onImport(file);
      }, t('library.failed.read')),
      join: onJoin,
      openWeeklySample: once(
        'weekly-sample',
        async () => {
          const { createWeeklySample } = await import('./create-weekly-sample.ts');
          onMade(await createWeeklySample(services));
        },
        t('library.failed.create'),
      ),
      openSample: once(
        'sample',
        async () => {
          const { createSample } = await import('./create-sample.ts');
          onMade(await createSample(services));
        },
        t('library.failed.create'),
      ),
      duplicate: (id) => {
        holdTyping();
        onAsk({ kind: 'duplicate', id });
      },
      skip: (meeting) => {
        const { id, seriesId, occurrence } = meeting;
        if (!seriesId || !occurrence) return;
        const skip = async (isSkipped: boolean): Promise<void> =>
          (await import('../../session/series/edit-series.ts')).skipMeeting(
            services,
            seriesId,
            occurrence,
            isSkipped,
            id,
          );
        told(async () => {
          await skip(true);
          const text = t('plan.repeat.skipped', {
            date: listedDay(meeting, occurrence, services).date('short'),
          });
          show({ text, undo: told(() => skip(false), t('library.failed.restore')) });
        }, t('library.failed.skip'))();
      },
      saveAsTemplate: (id) =>
        once(
          id,
          async () => {
            const { readSource, saveTemplate } = await import('./make-meetings.ts');
            const source = await readSource(services, { kind: 'own', id });
            const template = await saveTemplate(services, source);
            const undo = told(() => library.remove(template), t('library.failed.deleteTemplate'));
            show({
              text: t('library.toast.templateSaved', { title: source.title || t('common.untitledMeeting') }),
              undo,
            });
          },
          t('library.failed.saveTemplate'),
        )(),
      adaptTemplate: (from) =>
        once(
          'adapt-template',
          async () => {
            const { readSource, saveTemplate } = await import('./make-meetings.ts');
            onMade(await saveTemplate(services, await readSource(services, from)));
          },
          t('library.failed.copyTemplate'),
        )(),
      remove,
      restore: (id, title) =>
        told(async () => {
          const { restoreWithTasks } = await import('../../session/series/rescue-tasks.ts');
          const { duplicates: count, undo } = await restoreWithTasks(services, id);
          show(
            count > 0
              ? {
                  text: t('library.toast.restoredTwice', { title, count }),
                  tone: 'warn',
                  undo: told(undo, t('library.failed.delete')),
                }
              : { text: t('library.toast.restored', { title }), tone: 'ok' },
          );
        }, t('library.failed.restore'))(),
    };
  }, [services, show, underWay, onMade, onStarted, onAsk, onTemplates, onImport, onJoin]);
}
