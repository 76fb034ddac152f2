// The flags of `convert` that say how to read its input.

import { fail, ok, type Result } from '../../shared/base/result.ts';
import type { CalendarDate } from '../../shared/domain/time.ts';
import { inEnglish } from '../../shared/i18n/message.ts';
import {
  hasExtension,
  IMPORT_EXTENSIONS,
  importAdvice,
  importFormatOf,
} from '../../shared/import/import-formats.ts';
import type { ImportOptions } from '../../shared/import/recognise/read-record.ts';
import { isCalendarDate } from '../../shared/text/rich-text-attrs.ts';

export const INPUT_OPTIONS = { date: { type: 'string' }, 'date-order': { type: 'string' } } as const;

export type InputArguments = Pick<ImportOptions, 'date' | 'dateOrder'>;

export const INPUT_ENDINGS = IMPORT_EXTENSIONS.map((extension) => `.${extension}`).join(' ');

export function readInputArguments(
  path: string,
  values: { date?: string; 'date-order'?: string },
): Result<InputArguments, string> {
  if (importFormatOf(path) === null && (hasExtension(path) || path === '-')) {
    const advice = importAdvice(path);
    return fail(
      `${path}: ${advice ? inEnglish(advice) : `cannot read this kind of file. It must end in one of ${INPUT_ENDINGS}`}`,
    );
  }
  const { date, 'date-order': dateOrder } = values;
  if (date !== undefined && !isCalendarDate(date))
    return fail(`--date: '${date}' is not a date like 2027-03-09.`);
  if (dateOrder !== undefined && dateOrder !== 'dmy' && dateOrder !== 'mdy')
    return fail(`--date-order: '${dateOrder}' is not known. It takes dmy or mdy.`);
  return ok({ date: date as CalendarDate | undefined, dateOrder });
}
