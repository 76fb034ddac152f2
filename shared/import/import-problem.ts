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

/** Why nothing was imported. `message` is one or two sentences for the user: what is wrong and what to do next. */
export interface ImportProblem {
  readonly code: ImportProblemCode;
  readonly message: string;
}

export const TOO_COMPLEX: ImportProblem = {
  code: 'too-complex',
  message:
    'This file is far longer, or nested far deeper, than the notes of a meeting. Copy only the agenda and the minutes into a new file and import that.',
};

export const NO_MEETING: ImportProblem = {
  code: 'no-meeting',
  message:
    'This file has no text to import. If it is a scan or a picture, import the document that it was made from.',
};

/** Thrown by a format reader that knows why it cannot go on. */
export class Refusal extends Error implements ImportProblem {
  readonly code: ImportProblemCode;

  constructor(code: ImportProblemCode, message: string) {
    super(message);
    this.code = code;
  }
}
