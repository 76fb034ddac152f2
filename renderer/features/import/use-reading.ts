import { useEffect, useMemo, useState } from 'react';
import { equalBytes } from '../../../shared/base/equal-bytes.ts';
import { fail } from '../../../shared/base/result.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { message } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Correction } from '../../../shared/import/corrections/corrections.ts';
import { defaultTitles } from '../../../shared/import/default-titles.ts';
import { importAdvice, importFormatOf } from '../../../shared/import/import-formats.ts';
import { importProblem } from '../../../shared/import/import-problem.ts';
import type { DateOrder } from '../../../shared/import/recognise/dates/date-order.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import type { FileSelection } from '../../../shared/ipc/file-selection.ts';
import { type Services, useServices } from '../../session/services.tsx';
import type { ReadingAnswer, ReadingJob, ReadingResult } from './reading-worker.ts';

export interface ReadFile {
  readonly source: OpenedFile;
  readonly result: ReadingResult;
  /** A file of an archive or a folder that was not read. */
  readonly isSkipped?: boolean;
}

export interface MadeCorrection {
  readonly correction: Correction;
  /** The words that were selected, and their file. */
  readonly example: string;
  readonly source: OpenedFile;
  readonly inAllFiles: boolean;
  /** The same for those that are undone together: a rename removes one name and adds another. */
  readonly step?: object | undefined;
}

/** What the user said about the documents. */
export interface Answers {
  readonly order?: DateOrder;
  readonly dates: ReadonlyMap<OpenedFile, CalendarDate>;
  readonly encodings?: ReadonlyMap<OpenedFile, string> | undefined;
  readonly corrections: readonly MadeCorrection[];
  readonly attachesOriginals?: boolean;
  /** Choices in the list of several meetings. No file is read again for them. */
  readonly list?: {
    readonly series?: string;
    readonly takesAll?: boolean;
    readonly joinsKnown?: boolean;
    readonly choices?: Readonly<Record<string, boolean>>;
  };
}

export function correctionsOf({ corrections }: Answers, file: OpenedFile): readonly MadeCorrection[] {
  return corrections.filter(({ source, inAllFiles }) => inAllFiles || source === file);
}

export function isSameFile(a: OpenedFile, b: OpenedFile): boolean {
  return a === b || (a.name === b.name && equalBytes(a.bytes, b.bytes));
}

export interface Reading {
  /** `null` until all are read. While they are read again with new answers, the earlier results stay. */
  readonly files: readonly ReadFile[] | null;
  readonly isBusy: boolean;
  readonly done: number;
  readonly total: number;
}

type ReadOne = (file: OpenedFile, answers: Answers) => Promise<ReadingAnswer>;

/** Reads a file and those that came with it in a worker, which ends when the view is left. */
export function useReading(
  source: FileSelection,
  { order, dates, encodings, corrections }: Answers,
): Reading {
  const answers = useMemo(
    (): Answers => ({ ...(order && { order }), dates, encodings, corrections }),
    [order, dates, encodings, corrections],
  );
  const { now } = useServices();
  const [readOne, setReadOne] = useState<ReadOne>();
  const [read, setRead] = useState<{ files: readonly ReadFile[]; answers?: Answers } | null>(null);
  const [progress, setProgress] = useState({ done: 0, total: 1 });
  useEffect(() => {
    const worker = new Worker(new URL('./reading-worker.ts', import.meta.url), { type: 'module' });
    // Not a bad file: the error boundary shows it.
    worker.onerror = ({ message }) =>
      setRead(() => {
        throw new Error(message ? t('import.error.unexpected', { detail: message }) : t('common.notLoaded'));
      });
    setReadOne(() => createReader(worker, now));
    return () => worker.terminate();
  }, [now]);
  useEffect(() => {
    if (!readOne) return;
    let isCurrent = true;
    const readAll = async (): Promise<void> => {
      // The file in which the last correction was made is probably on screen, and does not wait for the others.
      const shown = answers.corrections.at(-1)?.source;
      const result = shown && (await readOne(shown, answers));
      if (result && 'ok' in result && isCurrent)
        setRead(
          (old) =>
            old && { files: old.files.map((one) => (one.source === shown ? { ...one, result } : one)) },
        );
      const queue = [source, ...(source.others ?? [])];
      const files: ReadFile[] = [];
      const answered = [
        ...answers.dates.keys(),
        ...(answers.encodings?.keys() ?? []),
        ...answers.corrections.map((made) => made.source),
      ];
      for (const [done, queued] of queue.entries()) {
        if (!isCurrent) return;
        // In a review that is taken up again, the answers refer to an earlier copy of the file.
        const file = answered.find((one) => isSameFile(one, queued)) ?? queued;
        if (!shown) setProgress({ done, total: queue.length });
        if (file.bytes.length === 0 && importFormatOf(file.name) === null) {
          const reason = importAdvice(file.name) ?? message('import.error.unknownFormat');
          files.push({ source: file, result: fail(importProblem('unsupported', reason)), isSkipped: true });
          continue;
        }
        const answer = await readOne(file, answers);
        if ('documents' in answer) {
          queue.push(...answer.documents);
          for (const { name, problem } of answer.skipped)
            files.push({ source: { name, bytes: new Uint8Array() }, result: fail(problem), isSkipped: true });
        } else files.push({ source: file, result: answer });
      }
      if (isCurrent) setRead({ files, answers });
    };
    void readAll();
    return () => {
      isCurrent = false;
    };
  }, [source, answers, readOne]);
  return { files: read?.files ?? null, isBusy: read?.answers !== answers, ...progress };
}

/** Asks the worker about one file at a time, and only when the answers for that file have changed. */
function createReader(worker: Worker, now: Services['now']): ReadOne {
  const known = new Map<OpenedFile, { key: number; asked: string; answer: Promise<ReadingAnswer> }>();
  let last: Promise<unknown> = Promise.resolve();
  return async (file, answers) => {
    const corrections = correctionsOf(answers, file).map(({ correction }) => correction);
    const options = {
      date: answers.dates.get(file),
      dateOrder: answers.order,
      encoding: answers.encodings?.get(file),
      corrections,
    };
    const asked = JSON.stringify(options);
    const before = known.get(file);
    if (before && (before.asked === asked || 'documents' in (await before.answer))) return before.answer;
    const key = before?.key ?? known.size;
    const job: ReadingJob = {
      key,
      source: { name: file.name, bytes: file.bytes },
      base: document.baseURI,
      now: now(),
      titles: defaultTitles(t),
      ...options,
    };
    const answer = last.then(
      () =>
        new Promise<ReadingAnswer>((resolve) => {
          worker.onmessage = ({ data }) => resolve(data);
          worker.postMessage(job);
        }),
    );
    last = answer;
    known.set(file, { key, asked, answer });
    return answer;
  };
}
