import { fail, type Result } from '../base/result.ts';
import { inEnglish, type Message, message, UserError } from '../i18n/message.ts';

export type ImportProblemCode =
  | 'empty'
  | 'binary'
  | 'too-large'
  | 'too-complex'
  | 'no-meeting'
  | 'newer-version'
  | 'encrypted'
  | 'unsupported'
  | 'damaged';

/** Why nothing was imported. */
export interface ImportProblem {
  readonly code: ImportProblemCode;
  /** What is wrong and what to do next. */
  readonly reason: Message;
  /** `reason` in English. */
  readonly message: string;
}

export function importProblem(code: ImportProblemCode, reason: Message): ImportProblem {
  return { code, reason, message: inEnglish(reason) };
}

export function refuse(
  code: ImportProblemCode,
  ...reason: Parameters<typeof message>
): Result<never, ImportProblem> {
  return fail(importProblem(code, message(...reason)));
}

/** What a limit counts. `field` and `text` are the characters in one of them. */
export type LimitUnit =
  | 'attributes'
  | 'cells'
  | 'characters'
  | 'columns'
  | 'days'
  | 'elements'
  | 'entries'
  | 'field'
  | 'files'
  | 'items'
  | 'levels'
  | 'lines'
  | 'marks'
  | 'meetings'
  | 'paragraphs'
  | 'people'
  | 'tags'
  | 'text'
  | 'values';

export function overLimit(unit: LimitUnit, limit: number): ImportProblem {
  return importProblem('too-complex', message('import.error.overLimit', { unit, limit }));
}

export const NO_MEETING: ImportProblem = importProblem('no-meeting', message('import.error.noText'));

/** Thrown by a format reader that knows why it cannot go on. */
export class Refusal extends UserError implements ImportProblem {
  readonly code: ImportProblemCode;

  constructor(code: ImportProblemCode, reason: Message) {
    super(reason);
    this.code = code;
  }
}
