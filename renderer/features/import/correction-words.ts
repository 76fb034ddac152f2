import { formatClock } from '../../../shared/domain/calendar/display.ts';
import { parseClock } from '../../../shared/domain/plan/plan-times.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { type Suggested, selectLines } from '../../../shared/import/corrections/corrections.ts';
import type { MadeCorrection, ReadFile } from './use-reading.ts';

const LONGEST_EXAMPLE = 40;
const MOST_NAMED_FILES = 10;

/** Which lines of the other files a correction reaches. */
export function elsewhere({ correction, inAllFiles }: MadeCorrection, others: readonly ReadFile[]): string {
  if (!inAllFiles) return '';
  const reached = others.flatMap(({ source: { name }, result }) => {
    const count = result.ok ? selectLines(correction, result.value.lines ?? []).length : 0;
    return count > 0 ? { name, count } : [];
  });
  const files = reached.slice(0, MOST_NAMED_FILES).map(({ name, count }) => `${name} (${count})`);
  if (reached.length > files.length)
    files.push(t('import.moreFiles', { count: reached.length - files.length }));
  const count = reached.reduce((sum, one) => sum + one.count, 0);
  return t('import.elsewhere', { count, files: formatList(files) });
}

export function describe({
  correction: { role, by, values, task, words: wording, accepted, dismissed },
  example,
  inAllFiles,
}: MadeCorrection): string {
  const text = excerpt(example);
  if (wording) return t('import.correction.reworded', { text });
  if (accepted) return `${suggestionLabel(accepted)}: ${t('import.quoted', { text })}`;
  if (dismissed) return t('import.correction.dismissed', { text });
  if (task)
    return t(task.place.kind !== 'action' ? 'import.correction.taskAdded' : 'import.correction.taskEdited', {
      text,
    });
  if (by === 'typed' && role === 'text') return t('import.correction.removed', { text });
  const words = t(`import.correction.${by}`, {
    role: t(`import.role.${by === 'typed' && role === 'action' ? 'others' : role}`),
    text,
    more: values.length - 1,
  });
  return inAllFiles ? t('import.correctionInAllFiles', { correction: words }) : words;
}

export function suggestionLabel({ kind, suggestion = '' }: Suggested): string {
  if (kind === 'look-alike') return t('import.mergePerson', { name: suggestion });
  if (kind === 'presenter') return t('import.setPresenter', { name: suggestion });
  if (kind === 'start') return t('import.startAt', { time: formatClock(parseClock(suggestion) ?? 0) });
  return t(suggestion === 'minutes' ? 'import.moveTo.minutes' : 'import.moveTo.preparation');
}

export function excerpt(text: string): string {
  return text.length > LONGEST_EXAMPLE ? `${text.slice(0, LONGEST_EXAMPLE).trimEnd()}…` : text;
}
