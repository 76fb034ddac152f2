import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { BuiltInTemplate } from '../../../shared/domain/plan/templates.ts';

/** What a meeting is made of: a template that Quorum brings along, or a meeting or template of this computer. */
export type TemplateSource =
  | { readonly kind: 'built-in'; readonly template: BuiltInTemplate }
  | { readonly kind: 'own'; readonly id: MeetingId };

/** What has to be known before a meeting can be made. */
export type MakeQuestion =
  | { readonly kind: 'new-from'; readonly source: TemplateSource }
  | { readonly kind: 'duplicate'; readonly id: MeetingId };

/** What is to become of the open tasks of a meeting that is being deleted. */
export interface DeleteQuestion {
  readonly kind: 'delete';
  readonly title: string;
  readonly count: number;
  readonly hasClosedSession: boolean;
  readonly answer: (movesTasks: boolean) => void;
}

export type LibraryQuestion = MakeQuestion | DeleteQuestion;
