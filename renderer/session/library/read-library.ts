// The lists of the library as they are now, for code that does not follow them.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { Library } from '../../storage/library.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import type { AllRegisters } from '../../storage/lists/registers.ts';

/** Deleted meetings, series documents and task lists included. */
export function listMeetings(library: Pick<Library, 'watch'>): Promise<readonly MeetingSummary[]> {
  return first(library.watch);
}

export function readRegisters(library: Pick<Library, 'watchRegisters'>): Promise<AllRegisters> {
  return first(library.watchRegisters);
}

function first<T>(watch: (onChange: (value: T) => void) => Dispose): Promise<T> {
  return new Promise((resolve) => {
    const off = watch((value) => {
      resolve(value);
      off();
    });
  });
}
