import { readAttendance } from '../../domain/attendance/attendance.ts';
import { sayIn } from '../../domain/voting/motion-words.ts';
import { quorumChanges, quorumWords } from '../../domain/voting/quorum.ts';
import { hasMinutes } from '../publish-options.ts';
import type { Context } from './context.ts';
import { momentWords } from './times.ts';

/** Whether there was a quorum at the start, and a line for each time that it changed. */
export function quorumLines(context: Context): readonly string[] {
  const { record, run, zone, options, language } = context;
  if (!record.meta.voting || !hasMinutes(options.what)) return [];
  const say = sayIn(language);
  return quorumChanges(record.meta.voting, record.people, readAttendance(record, run.stays)).map(
    (state, index) => {
      const since =
        index > 0 && state.from !== null && zone
          ? ` (${context.t('from', momentWords(state.from, zone, context))})`
          : '';
      return quorumWords(state, say) + since;
    },
  );
}
