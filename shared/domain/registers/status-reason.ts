// Why an action item was deferred or cancelled is stored as a progress note such as "Deferred: no budget".
import { isLanguage, type Language } from '../language.ts';
import type { ActionLine } from './register-lines.ts';

type ExplainedStatus = 'deferred' | 'cancelled';

/** Stored text, so not in the catalogs: every language recognises all of these, and none may be reworded. */
const PREFIXES: Readonly<Record<ExplainedStatus, Readonly<Record<Language, string>>>> = {
  deferred: { en: 'Deferred: ', de: 'Vertagt: ', fr: 'Reportée : ', es: 'Aplazada: ' },
  cancelled: { en: 'Cancelled: ', de: 'Gestrichen: ', fr: 'Annulée : ', es: 'Cancelada: ' },
};

export function reasonNote(status: ExplainedStatus, reason: string, language: string): string {
  return PREFIXES[status][isLanguage(language) ? language : 'en'] + reason;
}

/** The status that still needs a reason, if any. */
export function missingReason({
  status,
  progress,
}: Pick<ActionLine, 'status' | 'progress'>): ExplainedStatus | null {
  if (status !== 'deferred' && status !== 'cancelled') return null;
  const prefixes = Object.values(PREFIXES[status]);
  return progress.some(({ text }) => prefixes.some((prefix) => text.startsWith(prefix))) ? null : status;
}
